package dev.holdfast.spec.conformance.machine;

import dev.holdfast.endpoint.Provenance;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.spec.conformance.Counterpart;
import dev.holdfast.zone.NameState;
import java.util.List;
import java.util.Map;

/// The state machine in the terms of `Returns.tla`.
final class ReturnsMachine implements Counterpart<ReturnsMachine.World> {
  private static final DomainName NAME = DomainName.of("a." + Numbers.APEX);

  /// @param entry of the name in the head
  record World(Sender store, int entry) {
    World with(Sender next) {
      return new World(next, entry);
    }
  }

  @Override
  public World start() {
    return plan(
        Sender.EMPTY.withZone(Numbers.APEX).with(SourceCommands.join("", SourceCommands.SOURCE)),
        1,
        1);
  }

  private static World plan(Sender store, int version, int entry) {
    Command.Desired edit = new Command.Desired(NAME, Sender.contents(List.of(entry)));
    return new World(SourceCommands.withLivePlan(store, version, List.of(edit)), entry);
  }

  @Override
  public World after(World before, String action, List<Object> arguments) {
    Sender store = before.store();
    int head = SourceCommands.headVersion(store.state());
    return switch (action) {
      case "PlanNewer" -> plan(store, head + 1, (Integer) arguments.getFirst());
      case "Repair" -> plan(store, head, before.entry());
      case "Put" ->
          before.with(store.putting(List.of(NAME), List.of((Integer) arguments.getFirst())));
      case "RollBack" -> before.with(store.with(SourceCommands.rollBack(NAME)));
      case "GiveBack" -> before.with(store.with(new Command.GiveBack(List.of(NAME))));
      default -> throw new IllegalArgumentException("the store has no action " + action);
    };
  }

  @Override
  public Object compared(World world) {
    NameState name = world.store().state().zones().at(NAME);
    return Map.of(
        "live", world.store().addressesAt(NAME).iterator().next(),
        "isUndo", name.endpoint().orElseThrow().lastEdit().change().isUndo(),
        "isByHand", name.provenance() instanceof Provenance.ByHand);
  }
}
