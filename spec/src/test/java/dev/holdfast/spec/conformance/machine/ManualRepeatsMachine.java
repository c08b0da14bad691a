package dev.holdfast.spec.conformance.machine;

import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.spec.conformance.Counterpart;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The state machine in the terms of `ManualRepeats.tla`.
final class ManualRepeatsMachine implements Counterpart<Sender> {
  private static final Map<String, String> OLD = Map.of("A", "old", "TXT", "old");
  private static final Map<String, String> NEW = Map.of("A", "old", "TXT", "new");
  private static final Map<String, String> PUT = Map.of("A", "put", "TXT", "old");
  private static final PlanOrigin BY_HAND =
      new PlanOrigin(
          PlanOrigin.Source.OTHER, "", FilesVersion.UNKNOWN, false, true, Optional.empty());

  private final List<String> names;

  ManualRepeatsMachine(Map<String, Object> constants) {
    names = Sender.members(constants.get("Names"), String.class);
  }

  @Override
  public Sender start() {
    Sender joined =
        Sender.EMPTY.withZone(Numbers.APEX).with(SourceCommands.join("", SourceCommands.SOURCE));
    return SourceCommands.withLivePlan(joined, 1, UndoMachine.edits(OLD, names));
  }

  @Override
  public Sender after(Sender store, String action, List<Object> arguments) {
    List<DomainName> owners = arguments.stream().map(it -> Numbers.owner((String) it)).toList();
    long newest = store.state().plans().sealedNewestFirst().getFirst().generation();
    List<Command.Desired> files = UndoMachine.edits(NEW, names);
    return switch (action) {
      case "Put" -> store.with(UndoMachine.put(arguments.getFirst(), "A"));
      case "Submit" ->
          SourceCommands.withSealedPlan(store, 2, files).withSealedPlan(BY_HAND, files);
      case "RollBackPlan" ->
          store.trying(
              Sender.ROOT,
              UndoMachine.rollBack(
                  new Command.Selection.LiveFrom(newest), Optional.of(RecordType.A)));
      case "EnactPlan" ->
          store.trying(
              Sender.ROOT,
              new Command.EnactPlan(
                  newest, new Command.Scope.Named(owners), Command.Mode.INDEPENDENT, List.of()));
      default -> throw new IllegalArgumentException("ManualRepeats has no action " + action);
    };
  }

  @Override
  public Object compared(Sender store) {
    State state = store.state();
    return Map.of(
        "put", namesWhere(it -> UndoMachine.entry(state.zones().contents(it)).equals(PUT)),
        "enacted", namesWhere(it -> UndoMachine.entry(state.zones().contents(it)).equals(NEW)),
        "rejected", namesWhere(it -> !state.rejections().at(it).isEmpty()));
  }

  private Set<String> namesWhere(Predicate<DomainName> condition) {
    return names.stream()
        .filter(it -> condition.test(Numbers.owner(it)))
        .collect(Collectors.toSet());
  }
}
