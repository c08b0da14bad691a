package dev.holdfast.spec.conformance.machine;

import dev.holdfast.guard.GuardSettings;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.spec.conformance.Counterpart;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/// The state machine in the terms of `PartialReturns.tla`.
final class PartialReturnsMachine implements Counterpart<Sender> {
  private static final Map<String, String> OLD = Map.of("A", "old", "TXT", "old");
  private static final Map<String, String> NEW = Map.of("A", "new", "TXT", "new");
  private static final Map<Map<String, String>, String> VALUES =
      Map.of(OLD, "old", NEW, "new", Map.of("A", "old", "TXT", "new"), "mixed");

  /// The smallest share still allows one name.
  private static final GuardSettings GUARDS =
      new GuardSettings(
          OptionalInt.empty(),
          OptionalInt.empty(),
          Optional.empty(),
          OptionalInt.of(1),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty());

  private final List<String> names;
  private final Sender start;

  PartialReturnsMachine(Map<String, Object> constants) {
    names = Sender.members(constants.get("Names"), String.class);
    Sender store =
        Sender.EMPTY.withZone(Numbers.APEX).with(SourceCommands.join("", SourceCommands.SOURCE));
    store = SourceCommands.withLivePlan(store, 1, UndoMachine.edits(OLD, names));
    store = SourceCommands.withLivePlan(store, 2, UndoMachine.edits(NEW, names));
    start =
        SourceCommands.withSealedPlan(
            store.withGuards(Optional.empty(), GUARDS),
            3,
            UndoMachine.edits(Map.of("A", "new", "TXT", "old"), names));
  }

  @Override
  public Sender start() {
    return start;
  }

  @Override
  public Sender after(Sender store, String action, List<Object> arguments) {
    List<DomainName> owners = arguments.stream().map(it -> Numbers.owner((String) it)).toList();
    return switch (action) {
      case "RollBackPlan" -> rolledBackWhileFrozen(store);
      case "SealPlan" -> SourceCommands.withSealedPlan(store, 4, UndoMachine.edits(OLD, names));
      case "GiveBack" -> store.with(new Command.GiveBack(owners));
      case "EnactPlan" ->
          store.trying(
              Sender.ROOT,
              new Command.EnactPlan(
                  store.state().plans().sealedNewestFirst().getFirst().generation(),
                  new Command.Scope.Named(owners),
                  Command.Mode.INDEPENDENT,
                  List.of()));
      default -> throw new IllegalArgumentException("PartialReturns has no action " + action);
    };
  }

  private Sender rolledBackWhileFrozen(Sender store) {
    Command.Held all = new Command.Held.Endpoints(names.stream().map(Numbers::owner).toList());
    Command.Selection waiting = new Command.Selection.LiveFrom(start.state().lastGeneration());
    return store
        .with(new Command.Freeze(all))
        .with(new Command.RollBack(waiting, new Command.Destination.Previous(), List.of(), false))
        .with(new Command.Unfreeze(all));
  }

  @Override
  public Object compared(Sender store) {
    State state = store.state();
    return Map.of(
        "live",
        names.stream().collect(Collectors.toMap(name -> name, name -> value(state, name))),
        "rejected",
        names.stream()
            .filter(name -> !state.rejections().at(Numbers.owner(name)).isEmpty())
            .collect(Collectors.toSet()));
  }

  private static String value(State state, String name) {
    return VALUES.get(UndoMachine.entry(state.zones().contents(Numbers.owner(name))));
  }
}
