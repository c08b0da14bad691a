package dev.holdfast.spec.conformance.machine;

import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.spec.conformance.Counterpart;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// The state machine in the terms of `CarriedValues.tla`.
final class CarriedValuesMachine implements Counterpart<Sender> {
  private static final int WRONG_COMMIT = 2;
  private static final DomainName NAME = Numbers.owner("a");
  private static final Map<String, String> OLD = Map.of("A", "old", "TXT", "old");
  private static final Map<String, String> WRONG = Map.of("A", "wrong", "TXT", "old");
  private static final Command CLEAN_UP = new Command.CleanUp(1, Sender.TICK, Optional.empty());

  @Override
  public Sender start() {
    Sender joined =
        Sender.EMPTY.withZone(Numbers.APEX).with(SourceCommands.join("", SourceCommands.SOURCE));
    return commit(SourceCommands.withLivePlan(joined, 1, UndoMachine.edits(OLD, List.of("a"))))
        .with(CLEAN_UP);
  }

  private static Sender commit(Sender store) {
    return SourceCommands.withSealedPlan(
        store,
        SourceCommands.headVersion(store.state()) + 1,
        UndoMachine.edits(WRONG, List.of("a")));
  }

  @Override
  public Sender after(Sender store, String action, List<Object> arguments) {
    return switch (action) {
      case "Commit" -> commit(store);
      case "CleanUp" -> store.with(CLEAN_UP);
      case "TimePasses" -> store.later(Duration.ofDays(7));
      case "EnactPlan" ->
          store.trying(
              Sender.ROOT,
              new Command.EnactPlan(
                  generation(store, (Integer) arguments.getFirst()),
                  new Command.Scope.All(),
                  Command.Mode.INDEPENDENT,
                  List.of()));
      case "RollBackPlan" ->
          store.trying(
              Sender.ROOT,
              UndoMachine.rollBack(
                  new Command.Selection.LiveFrom(generation(store, WRONG_COMMIT)),
                  Optional.empty()));
      default -> throw new IllegalArgumentException("CarriedValues has no action " + action);
    };
  }

  private static long generation(Sender store, int commit) {
    return store.state().plans().all().stream()
        .filter(it -> commitOf(it) == commit)
        .findFirst()
        .orElseThrow()
        .generation();
  }

  private static int commitOf(Plan plan) {
    return (int) plan.origin().files().digest();
  }

  @Override
  public Object compared(Sender store) {
    State state = store.state();
    return Map.of(
        "sealed",
            state.plans().sealedNewestFirst().stream()
                .map(CarriedValuesMachine::commitOf)
                .collect(Collectors.toSet()),
        "isLive", UndoMachine.entry(state.zones().contents(NAME)).equals(WRONG),
        "isRejected", !state.rejections().at(NAME).isEmpty());
  }
}
