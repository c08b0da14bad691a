package dev.holdfast.spec.conformance.machine;

import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.RecordType;
import dev.holdfast.spec.conformance.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.pcollections.HashTreePSet;
import org.pcollections.PSet;

/// Operators change the addresses of some names manually, and the files change all TXT records. The
/// planner's plan waits, so a person submits the same files. Unlike the planner's plan, that repeat
/// would overwrite the manual changes. After the rollback of its addresses, it overwrites none.
final class ManualRepeatsScenario implements Scenario<ManualRepeatsScenario.World> {
  private static final List<String> NAMES = List.of("a", "b", "c");
  private static final Map<String, String> OLD = Map.of("A", "old", "TXT", "old");
  private static final Map<String, String> NEW = Map.of("A", "old", "TXT", "new");
  private static final Map<String, String> PUT = Map.of("A", "put", "TXT", "old");
  private static final PlanOrigin BY_HAND =
      new PlanOrigin(
          PlanOrigin.Source.OTHER, "", FilesVersion.UNKNOWN, false, true, Optional.empty());

  /// @param manual the names whose addresses an operator has ever changed
  record World(Sender store, PSet<String> manual, boolean isSubmitted) {}

  /// The names that have a manual change, the repeat's records, and a rejection.
  private record View(PSet<String> put, PSet<String> enacted, PSet<String> rejected) {}

  @Override
  public World start() {
    Sender joined =
        Sender.EMPTY.withZone(Numbers.APEX).with(SourceCommands.join("", SourceCommands.SOURCE));
    Sender live = SourceCommands.withLivePlan(joined, 1, UndoMachine.edits(OLD, NAMES));
    return new World(live, HashTreePSet.empty(), false);
  }

  @Override
  public List<Step<World>> steps(World world) {
    return world.isSubmitted() ? afterSubmit(world) : beforeSubmit(world);
  }

  private static List<Step<World>> beforeSubmit(World world) {
    View view = view(world);
    List<Command.Desired> files = UndoMachine.edits(NEW, NAMES);
    Sender submitted =
        SourceCommands.withSealedPlan(world.store(), 2, files).withSealedPlan(BY_HAND, files);
    List<Step<World>> steps = new ArrayList<>();
    steps.add(step("submit", new World(submitted, world.manual(), true), view));
    for (String name : NAMES.stream().filter(it -> !world.manual().contains(it)).toList()) {
      PSet<String> manual = world.manual().plus(name);
      World next = new World(world.store().with(UndoMachine.put(name, "A")), manual, false);
      steps.add(step("put " + name, next, new View(manual, view.enacted(), view.rejected())));
    }
    return steps;
  }

  private static List<Step<World>> afterSubmit(World world) {
    View view = view(world);
    long repeat = world.store().state().plans().sealedNewestFirst().getFirst().generation();
    List<Step<World>> steps = new ArrayList<>();
    if (!view.put().isEmpty() && view.enacted().isEmpty() && view.rejected().isEmpty()) {
      Sender store = world.store().rollingBack(repeat, Optional.of(RecordType.A));
      View rejected = new View(view.put(), view.enacted(), view.put());
      steps.add(step("roll back", new World(store, world.manual(), true), rejected));
    }
    for (String name : NAMES.stream().filter(it -> !view.enacted().contains(it)).toList()) {
      Sender store = world.store().enacting(repeat, Numbers.owner(name));
      View expected =
          view.rejected().contains(name)
              ? view
              : new View(view.put().minus(name), view.enacted().plus(name), view.rejected());
      steps.add(step("enact at " + name, new World(store, world.manual(), true), expected));
    }
    return steps;
  }

  private static Step<World> step(String name, World next, View expected) {
    return new Step<>(name, next, view(next).equals(expected));
  }

  @Override
  public Object key(World world) {
    return List.of(view(world), world.manual(), world.isSubmitted());
  }

  private static View view(World world) {
    return new View(
        UndoMachine.having(world.store(), NAMES, PUT),
        UndoMachine.having(world.store(), NAMES, NEW),
        UndoMachine.withRejections(world.store(), NAMES));
  }
}
