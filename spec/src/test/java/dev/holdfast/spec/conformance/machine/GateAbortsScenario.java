package dev.holdfast.spec.conformance.machine;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.rollout.Gate;
import dev.holdfast.rollout.GateAnswer;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.rollout.RollOutPolicy;
import dev.holdfast.spec.conformance.Scenario;
import dev.holdfast.wanted.Definition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A rollout has moved the name `a` from the backends 1 and 2 to backend 4. It has also added the
/// name `new` with backend 4, below a wildcard that has the backends 1 and 2. Any backends die and
/// recover. A failing gate sends no client from a working backend to dead ones, and restores both
/// names in every other case. An operator can always restore them.
final class GateAbortsScenario implements Scenario<GateAbortsScenario.World> {
  private static final List<String> NAMES = List.of("a", "new");
  private static final Definition EARLIER = WantedValues.definition("pair");
  private static final Definition LATER = WantedValues.definition("moved");
  private static final List<Set<Integer>> OUTAGES =
      List.of(
          Set.of(),
          Set.of(1),
          Set.of(2),
          Set.of(4),
          Set.of(1, 2),
          Set.of(1, 4),
          Set.of(2, 4),
          Set.of(1, 2, 4));

  /// Nothing contacts this address.
  private static final RollOutPolicy POLICY =
      new RollOutPolicy(List.of(100), Sender.TICK, Gate.http("http://127.0.0.1/"));

  /// @param down the backends that the planners have last found dead
  record World(Sender store, Set<Integer> down) {}

  /// @param left the names that have the change of the rollout
  private record View(boolean isAborted, List<String> left) {}

  @Override
  public World start() {
    Sender joined =
        Sender.EMPTY.withZone(Numbers.APEX).with(SourceCommands.join("", SourceCommands.SOURCE));
    Stream<DomainName> first = Stream.of(Numbers.APEX.wildcard(), Numbers.owner("a"));
    Sender staged =
        SourceCommands.withLivePlan(reporting(joined, Set.of()), 1, files(first, EARLIER))
            .with(new Command.SetRollOutPolicy(Numbers.APEX, Optional.of(POLICY)));
    return new World(
        SourceCommands.withLivePlan(staged, 2, files(NAMES.stream().map(Numbers::owner), LATER)),
        Set.of());
  }

  private static List<Command.Desired> files(Stream<DomainName> owners, Definition definition) {
    return owners.map(it -> WantedValues.desired(it, definition)).toList();
  }

  private static Sender reporting(Sender store, Set<Integer> down) {
    return WantedValues.reporting(
        store, Stream.of(1, 2, 4).collect(Collectors.toMap(it -> it, it -> !down.contains(it))));
  }

  @Override
  public List<Step<World>> steps(World world) {
    Sender store = world.store();
    View view = view(store);
    List<Step<World>> steps = new ArrayList<>();
    for (Set<Integer> down : OUTAGES) {
      steps.add(step("report %s down".formatted(down), reporting(store, down), down, view));
    }

    GateAnswer failure = new GateAnswer(GateAnswer.Verdict.FAILED, "", store.now());
    Command gate = new Command.ReportGate(Numbers.APEX, rollOut(store).stage().step(), failure);
    boolean worksOnlyNow = world.down().equals(Set.of(1, 2));
    View afterGate = view.isAborted() ? view : new View(true, worksOnlyNow ? NAMES : List.of());
    steps.add(step("fail the gate", store.trying(Sender.ROOT, gate), world.down(), afterGate));

    Command abort = new Command.AbortRollOut(Numbers.APEX, rollOut(store).id());
    steps.add(
        step("abort", store.trying(Sender.ROOT, abort), world.down(), new View(true, List.of())));
    return steps;
  }

  private static Step<World> step(String name, Sender next, Set<Integer> down, View expected) {
    return new Step<>(name, new World(next, down), view(next).equals(expected));
  }

  @Override
  public Object key(World world) {
    return List.of(view(world.store()), world.down());
  }

  private static View view(Sender store) {
    return new View(
        rollOut(store).isAborted(),
        NAMES.stream()
            .filter(it -> store.state().zones().at(Numbers.owner(it)).definition().equals(LATER))
            .toList());
  }

  private static RollOut rollOut(Sender store) {
    return store.state().zones().find(Numbers.APEX).orElseThrow().rollOut().orElseThrow();
  }
}
