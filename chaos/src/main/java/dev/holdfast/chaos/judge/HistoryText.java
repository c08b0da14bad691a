package dev.holdfast.chaos.judge;

import dev.holdfast.chaos.history.Endpoint;
import dev.holdfast.chaos.history.RequestedChange;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.endpoint.Live;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Converts values of the protocol to those of a history.
public final class HistoryText {

  private HistoryText() {}

  static SortedMap<String, String> sets(RecordSets contents) {
    SortedMap<String, String> sets = new TreeMap<>();
    contents.forEach(set -> sets.put(TypeText.print(set.type()), set(set)));
    return sets;
  }

  private static String set(RecordSet set) {
    Stream<String> values =
        IntStream.range(0, set.rdata().size())
            .mapToObj(i -> {
              String value = RdataText.print(set.type(), set.rdata().get(i));
              return set.isWeighted() ? "%s*%d".formatted(value, set.weights().get(i)) : value;
            });
    return "%d %s".formatted(set.ttlSeconds(), String.join(" ", values.sorted().toList()));
  }

  public static Endpoint endpoint(DomainName owner, Live live) {
    return new Endpoint(
        owner.toString(), live.generation(), live.change().revision(), sets(live.contents()));
  }

  /// The response to a read of `name` in this state.
  static Endpoint read(State state, String name) {
    DomainName owner = DomainName.of(name);
    return state
        .zones()
        .enclosing(owner)
        .flatMap(zone -> zone.endpoint(owner))
        .map(found -> endpoint(owner, found.live()))
        .orElseGet(() -> new Endpoint(name, 0, 0, Collections.emptySortedMap()));
  }

  /// The changes that a command requests, in the form in which a history records them.
  static List<RequestedChange> requestedChanges(Command command) {
    return switch (command) {
      case Command.PutRecordSets put -> {
        List<RequestedChange> requestedChanges = expectations(put.expectations());
        put.puts()
            .forEach(one ->
                requestedChanges.add(
                    new RequestedChange.Put(
                        one.owner().toString(),
                        TypeText.print(one.recordSet().type()),
                        set(one.recordSet()))));
        yield requestedChanges;
      }
      case Command.DeleteRecordSets delete -> {
        List<RequestedChange> requestedChanges = expectations(delete.expectations());
        delete
            .deletions()
            .forEach(one ->
                requestedChanges.add(
                    new RequestedChange.Delete(
                        one.owner().toString(), one.type().map(HistoryText::type).orElse(""))));
        yield requestedChanges;
      }
      case Command.EnactPlan enact ->
          List.of(
              switch (enact.scope()) {
                case Command.Scope.All() ->
                    new RequestedChange.Enact(enact.generation(), List.of());
                case Command.Scope.Named(var endpoints) ->
                    new RequestedChange.Enact(
                        enact.generation(), endpoints.stream().map(DomainName::toString).toList());
              });
      case Command _ -> List.of();
    };
  }

  private static String type(RecordType type) {
    return TypeText.print(type);
  }

  private static List<RequestedChange> expectations(List<Command.Expectation> expectations) {
    List<RequestedChange> requestedChanges = new ArrayList<>();
    for (Command.Expectation expectation : expectations) {
      String name = expectation.owner().toString();
      requestedChanges.add(
          switch (expectation.precondition()) {
            case Command.Precondition.Absent() -> new RequestedChange.ExpectPresent(name, false);
            case Command.Precondition.Present() -> new RequestedChange.ExpectPresent(name, true);
            case Command.Precondition.AtGeneration(long generation) ->
                new RequestedChange.ExpectGeneration(name, generation);
          });
    }
    return requestedChanges;
  }
}
