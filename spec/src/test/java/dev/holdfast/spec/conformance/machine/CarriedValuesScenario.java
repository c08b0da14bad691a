package dev.holdfast.spec.conformance.machine;

import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.spec.conformance.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.pcollections.HashTreePSet;
import org.pcollections.PSet;

/// Commit 2 has a wrong address for a name, at which its plan waits. The plans of later commits
/// repeat that address. If an operator rolls commit 2 back within a week, the address never goes
/// live, however often cleanup has run. Cleanup keeps at most one plan beside the newest, and none
/// for longer than a week.
final class CarriedValuesScenario implements Scenario<CarriedValuesScenario.World> {
  private static final int WRONG_COMMIT = 2;
  private static final int MAX_COMMIT = 5;
  private static final DomainName NAME = Numbers.owner("a");
  private static final Map<String, String> OLD = Map.of("A", "old", "TXT", "old");
  private static final Map<String, String> WRONG = Map.of("A", "wrong", "TXT", "old");
  private static final Command CLEAN_UP = new Command.CleanUp(1, Sender.TICK, Optional.empty());

  /// @param old the newest commit whose plan is older than a week, or 0
  record World(Sender store, int old, boolean isRolledBack) {
    World with(Sender next) {
      return new World(next, old, isRolledBack);
    }

    int commit() {
      return SourceCommands.headVersion(store.state());
    }
  }

  /// @param sealed the commits whose plans still have their contents
  private record View(PSet<Integer> sealed, boolean isLive, boolean isRejected) {
    boolean isToCome() {
      return !isLive && !isRejected;
    }
  }

  @Override
  public World start() {
    Sender joined =
        Sender.EMPTY.withZone(Numbers.APEX).with(SourceCommands.join("", SourceCommands.SOURCE));
    Sender live = SourceCommands.withLivePlan(joined, 1, UndoMachine.edits(OLD, List.of("a")));
    return new World(committing(live, WRONG_COMMIT).with(CLEAN_UP), 0, false);
  }

  private static Sender committing(Sender store, int commit) {
    return SourceCommands.withSealedPlan(store, commit, UndoMachine.edits(WRONG, List.of("a")));
  }

  @Override
  public List<Step<World>> steps(World world) {
    View view = view(world);
    int commit = world.commit();
    List<Step<World>> steps = new ArrayList<>(List.of(cleanUp(world, view)));
    if (view.isToCome() && commit < MAX_COMMIT) {
      World next = world.with(committing(world.store(), commit + 1));
      steps.add(step("commit", next, new View(view.sealed().plus(commit + 1), false, false)));
    }
    if (world.old() < commit) {
      Sender later = world.store().later(Duration.ofDays(7));
      steps.add(step("wait a week", new World(later, commit, world.isRolledBack()), view));
    }
    if (!view.isLive() && !world.isRolledBack()) {
      steps.add(rollBack(world, view));
    }
    for (int plan = WRONG_COMMIT; plan <= commit; plan++) {
      World next = world.with(world.store().enacting(generation(world, plan), NAME));
      boolean isLive = view.isLive() || (view.isToCome() && view.sealed().contains(plan));
      steps.add(step("enact " + plan, next, new View(view.sealed(), isLive, view.isRejected())));
    }
    return steps;
  }

  private static Step<World> cleanUp(World world, View view) {
    int first = Collections.min(view.sealed());
    PSet<Integer> newest = HashTreePSet.singleton(world.commit());
    PSet<Integer> kept = view.isToCome() && first > world.old() ? newest.plus(first) : newest;
    return step(
        "clean up",
        world.with(world.store().with(CLEAN_UP)),
        new View(kept, view.isLive(), view.isRejected()));
  }

  /// After a week, a rollback rejects the address only if cleanup has not yet deleted its plan.
  private static Step<World> rollBack(World world, View view) {
    Sender store = world.store().rollingBack(generation(world, WRONG_COMMIT), Optional.empty());
    boolean rejects = world.old() < WRONG_COMMIT || view.sealed().contains(WRONG_COMMIT);
    return step(
        "roll back", new World(store, world.old(), true), new View(view.sealed(), false, rejects));
  }

  private static Step<World> step(String name, World next, View expected) {
    return new Step<>(name, next, view(next).equals(expected));
  }

  @Override
  public Object key(World world) {
    return List.of(view(world), world.old(), world.isRolledBack());
  }

  private static View view(World world) {
    State state = world.store().state();
    return new View(
        HashTreePSet.from(
            state.plans().sealedNewestFirst().stream()
                .map(CarriedValuesScenario::commitOf)
                .toList()),
        UndoMachine.entry(state.zones().contents(NAME)).equals(WRONG),
        !state.rejections().at(NAME).isEmpty());
  }

  private static long generation(World world, int commit) {
    return world.store().state().plans().all().stream()
        .filter(it -> commitOf(it) == commit)
        .findFirst()
        .orElseThrow()
        .generation();
  }

  private static int commitOf(Plan plan) {
    return (int) plan.origin().files().digest();
  }
}
