package dev.holdfast.spec.conformance.machine;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.rollout.Gate;
import dev.holdfast.rollout.GateAnswer;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.rollout.RollOutPolicy;
import dev.holdfast.spec.conformance.Counterpart;
import dev.holdfast.wanted.Definition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The state machine in the terms of `GateAborts.tla`.
final class GateAbortsMachine implements Counterpart<Sender> {
  private static final List<String> NAMES = List.of("a", "new");
  private static final Definition EARLIER = WantedValues.definition("pair");
  private static final Definition LATER = WantedValues.definition("moved");

  /// Nothing contacts this address.
  private static final RollOutPolicy POLICY =
      new RollOutPolicy(List.of(100), Sender.TICK, Gate.http("http://127.0.0.1/"));

  @Override
  public Sender start() {
    Sender joined =
        Sender.EMPTY.withZone(Numbers.APEX).with(SourceCommands.join("", SourceCommands.SOURCE));
    Stream<DomainName> first = Stream.of(Numbers.APEX.wildcard(), Numbers.owner("a"));
    Sender staged =
        SourceCommands.withLivePlan(reporting(joined, Set.of()), 1, files(first, EARLIER))
            .with(new Command.SetRollOutPolicy(Numbers.APEX, Optional.of(POLICY)));
    return SourceCommands.withLivePlan(staged, 2, files(NAMES.stream().map(Numbers::owner), LATER));
  }

  private static List<Command.Desired> files(Stream<DomainName> owners, Definition definition) {
    return owners.map(it -> WantedValues.desired(it, definition)).toList();
  }

  private static Sender reporting(Sender store, Set<?> down) {
    return WantedValues.reporting(
        store, Stream.of(1, 2, 4).collect(Collectors.toMap(it -> it, it -> !down.contains(it))));
  }

  @Override
  public Sender after(Sender store, String action, List<Object> arguments) {
    GateAnswer failure = new GateAnswer(GateAnswer.Verdict.FAILED, "", store.now());
    return switch (action) {
      case "ChangeHealth" -> store;
      case "ReportBackends" -> reporting(store, (Set<?>) arguments.getFirst());
      case "ReportGate" ->
          store.trying(
              Sender.ROOT,
              new Command.ReportGate(Numbers.APEX, rollOut(store).stage().step(), failure));
      case "AbortRollOut" ->
          store.trying(Sender.ROOT, new Command.AbortRollOut(Numbers.APEX, rollOut(store).id()));
      default -> throw new IllegalArgumentException("GateAborts has no action " + action);
    };
  }

  private static RollOut rollOut(Sender store) {
    return store.state().zones().find(Numbers.APEX).orElseThrow().rollOut().orElseThrow();
  }

  @Override
  public Object compared(Sender store) {
    return Map.of(
        "isAborted", rollOut(store).isAborted(),
        "left",
            NAMES.stream()
                .filter(
                    it -> store.state().zones().at(Numbers.owner(it)).definition().equals(LATER))
                .collect(Collectors.toSet()));
  }
}
