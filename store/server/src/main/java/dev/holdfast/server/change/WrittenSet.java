package dev.holdfast.server.change;

import dev.holdfast.collection.SortedTable;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import java.util.List;
import java.util.stream.Stream;

/// A record set that a command asks to be live, for warnings about it.
record WrittenSet(DomainName owner, RecordSet set) {

  static Stream<WrittenSet> of(Command command, State after) {
    return switch (command) {
      case Command.PutRecordSets put -> puts(put.puts());
      case Command.Transact transact ->
          Stream.concat(puts(transact.then().puts()), puts(transact.otherwise().puts()));
      case Command.EnactPlan enact -> planned(after, enact.generation(), enact.scope());
      case Command.ImportZone load -> planned(after, load.generation(), new Command.Scope.All());
      case Command.OpenPlan _,
          Command.StageRecordSets _,
          Command.SealPlan _,
          Command.RollBack _,
          Command.DeleteRecordSets _,
          Command.CleanUp _,
          Command.AbandonPlan _,
          Command.Drain _,
          Command.Refresh _,
          Command.ReportOrphans _,
          Command.Retire _,
          Command.ReportGate _,
          Command.AbortRollOut _,
          Command.CreateZone _,
          Command.DeleteZone _,
          Command.ChangeKeys _,
          Command.Bookkeeping _ ->
          Stream.empty();
    };
  }

  private static Stream<WrittenSet> puts(List<Command.Put> puts) {
    return puts.stream().map(put -> new WrittenSet(put.owner(), put.recordSet()));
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
