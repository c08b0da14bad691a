package dev.holdfast.spec.conformance.machine;

import dev.holdfast.guard.GuardSettings;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.spec.conformance.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.pcollections.HashTreePSet;
import org.pcollections.PSet;

/// An edit has changed two record sets of each name, and the files take it back. Such a return
/// passes the zone's guards. But where one of the old values is rejected, a name would get a
/// mixture that it has never had. The guard counts those names, and here it allows only one.
final class PartialReturnsScenario implements Scenario<PartialReturnsScenario.World> {
  private static final List<String> NAMES = List.of("a", "b", "c", "d");
  private static final Map<String, String> OLD = Map.of("A", "old", "TXT", "old");
  private static final Map<String, String> NEW = Map.of("A", "new", "TXT", "new");
  private static final Map<String, String> MIXED = Map.of("A", "old", "TXT", "new");

  /// The plan that waits at the start. It makes only the TXT records old again.
  private static final int WAITING = 3;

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

  /// @param isSealed whether the plan of the return is sealed
  record World(Sender store, boolean isSealed) {}

  /// The names that have the new records, the old ones, a mixture, and a rejection.
  private record View(
      PSet<String> edited, PSet<String> returned, PSet<String> mixed, PSet<String> rejected) {
    View rejecting(PSet<String> names) {
      return new View(edited, returned, mixed, names);
    }

    View enacting(String name) {
      if (!rejected.contains(name)) {
        return new View(edited.minus(name), returned.plus(name), mixed, rejected);
      }
      return rejected.size() == 1
          ? new View(edited.minus(name), returned, mixed.plus(name), rejected)
          : this;
    }
  }

  @Override
  public World start() {
    Sender store =
        Sender.EMPTY.withZone(Numbers.APEX).with(SourceCommands.join("", SourceCommands.SOURCE));
    store = SourceCommands.withLivePlan(store, 1, UndoMachine.edits(OLD, NAMES));
    store = SourceCommands.withLivePlan(store, 2, UndoMachine.edits(NEW, NAMES));
    List<Command.Desired> files = UndoMachine.edits(Map.of("A", "new", "TXT", "old"), NAMES);
    return new World(
        SourceCommands.withSealedPlan(store.withGuards(Optional.empty(), GUARDS), WAITING, files),
        false);
  }

  @Override
  public List<Step<World>> steps(World world) {
    Sender store = world.store();
    View view = view(world);
    List<Step<World>> steps = new ArrayList<>();
    if (view.edited().containsAll(NAMES) && view.rejected().isEmpty()) {
      World next = new World(rolledBackWhileFrozen(store), world.isSealed());
      steps.add(step("roll back", next, view.rejecting(HashTreePSet.from(NAMES))));
    }
    if (!world.isSealed()) {
      Sender sealed =
          SourceCommands.withSealedPlan(store, WAITING + 1, UndoMachine.edits(OLD, NAMES));
      steps.add(step("seal the return", new World(sealed, true), view));
    }
    long newest = store.state().plans().sealedNewestFirst().getFirst().generation();
    for (String name : NAMES.stream().filter(view.edited()::contains).toList()) {
      if (view.rejected().contains(name)) {
        Sender given = store.with(new Command.GiveBack(List.of(Numbers.owner(name))));
        View expected = view.rejecting(view.rejected().minus(name));
        steps.add(step("give back " + name, new World(given, world.isSealed()), expected));
      }
      if (world.isSealed()) {
        World next = new World(store.enacting(newest, Numbers.owner(name)), true);
        steps.add(step("enact at " + name, next, view.enacting(name)));
      }
    }
    return steps;
  }

  /// A frozen name gets a rejection, but no mark.
  private static Sender rolledBackWhileFrozen(Sender store) {
    Command.Held all = new Command.Held.Endpoints(NAMES.stream().map(Numbers::owner).toList());
    return store
        .with(new Command.Freeze(all))
        .rollingBack(Numbers.generation(WAITING), Optional.empty())
        .with(new Command.Unfreeze(all));
  }

  private static Step<World> step(String name, World next, View expected) {
    return new Step<>(name, next, view(next).equals(expected) && expected.mixed().size() <= 1);
  }

  @Override
  public Object key(World world) {
    return List.of(view(world), world.isSealed());
  }

  private static View view(World world) {
    return new View(
        UndoMachine.having(world.store(), NAMES, NEW),
        UndoMachine.having(world.store(), NAMES, OLD),
        UndoMachine.having(world.store(), NAMES, MIXED),
        UndoMachine.withRejections(world.store(), NAMES));
  }
}
