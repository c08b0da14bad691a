package dev.holdfast.server.change;

import dev.holdfast.collection.SortedTable;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.traits.Traits;
import dev.holdfast.protocol.traits.Work;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import java.util.stream.Stream;

/// A record set that a command asks to be live, for warnings about it.
record WrittenSet(DomainName owner, RecordSet set) {

  static Stream<WrittenSet> of(Command command, State after) {
    return switch (Traits.of(command, after).work()) {
      case Work.Direct direct ->
          direct.puts().map(put -> new WrittenSet(put.owner(), put.recordSet()));
      case Work.Enacting plan -> planned(after, plan.generation(), plan.scope());
      case Work _ -> Stream.empty();
    };
  }

  private static Stream<WrittenSet> planned(State state, long generation, Command.Scope scope) {
    SortedTable<DomainName, RecordSets> plan =
        state.plans().find(generation).orElse(null) instanceof Plan.Sealed sealed
            ? sealed.contents().endpoints()
            : SortedTable.empty();
    return switch (scope) {
      case Command.Scope.All() ->
          plan.entrySet().stream().flatMap(one -> sets(one.getKey(), one.getValue()));
      case Command.Scope.Named(var endpoints) ->
          endpoints.stream()
              .filter(plan::containsKey)
              .flatMap(owner -> sets(owner, plan.get(owner)));
    };
  }

  static Stream<WrittenSet> sets(DomainName owner, RecordSets contents) {
    return contents.asList().stream().map(set -> new WrittenSet(owner, set));
  }
}
