package dev.holdfast.spec.conformance.machine;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.spec.conformance.Counterpart;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The state machine in the terms of `AddedNames.tla`. Both plans also wait at one other name, so
/// that a rollback always has something to reject.
final class AddedNamesMachine implements Counterpart<Sender> {
  private static final int WRONG_PLAN = 2;

  private final List<String> names;

  AddedNamesMachine(Map<String, Object> constants) {
    names = Sender.members(constants.get("Names"), String.class);
  }

  @Override
  public Sender start() {
    Sender joined =
        Sender.EMPTY.withZone(Numbers.APEX).with(SourceCommands.join("", SourceCommands.SOURCE));
    Sender covered = SourceCommands.withLivePlan(joined, 1, List.of(address("*", 1)));
    Sender wrong = SourceCommands.withSealedPlan(covered, WRONG_PLAN, entries(1));
    return SourceCommands.withSealedPlan(wrong, WRONG_PLAN + 1, entries(2));
  }

  private List<Command.Desired> entries(int otherAddress) {
    return Stream.concat(
            names.stream().map(it -> address(it, 3)), Stream.of(address("other", otherAddress)))
        .toList();
  }

  private static Command.Desired address(String name, int number) {
    return new Command.Desired(Numbers.owner(name), Sender.contents(List.of(number)));
  }

  @Override
  public Sender after(Sender store, String action, List<Object> arguments) {
    return store.trying(
        Sender.ROOT,
        switch (action) {
          case "EnactPlan" ->
              new Command.EnactPlan(
                  Numbers.generation((Integer) arguments.getFirst()),
                  new Command.Scope.Named(List.of(Numbers.owner((String) arguments.getLast()))),
                  Command.Mode.INDEPENDENT,
                  List.of());
          case "Put" -> put((String) arguments.getFirst(), arguments.getLast());
          case "RollBackPlan" ->
              UndoMachine.rollBack(
                  new Command.Selection.LiveFrom(Numbers.generation(WRONG_PLAN)), Optional.empty());
          default -> throw new IllegalArgumentException("AddedNames has no action " + action);
        });
  }

  private static Command put(String name, Object type) {
    if (type.equals("TXT")) {
      return UndoMachine.put(name, type);
    }
    RecordSet addresses = RecordSet.of(RecordType.AAAA, Sender.TTL_SECONDS, Rdata.of(new byte[16]));
    return new Command.PutRecordSets(
        List.of(new Command.Put(Numbers.owner(name), addresses)), List.of(), List.of());
  }

  @Override
  public Object compared(Sender store) {
    return Map.of(
        "sets", names.stream().collect(Collectors.toMap(it -> it, it -> types(store, it))));
  }

  private static Set<String> types(Sender store, String name) {
    return store.state().zones().contents(Numbers.owner(name)).asList().stream()
        .map(it -> it.type().toString())
        .collect(Collectors.toSet());
  }
}
