package dev.holdfast.protocol.undo;

import dev.holdfast.access.Area;
import dev.holdfast.access.Role;
import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.endpoint.SetEdit;
import dev.holdfast.format.Feature;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.core.Fence;
import dev.holdfast.protocol.plans.PlanEdits;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.rejection.Rejection;
import dev.holdfast.rejection.Rejections;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.NameLookup;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds the values that one rollback rejects. A plan that brings a rejected value to its name is
/// refused, until the rejection ends. This class only collects the [Rejections]; `RejectedValues`
/// enforces and ends them in later writes.
///
/// ## State
///
/// A [Rejection] belongs to one record set of one name. It identifies the value, the plan that
/// brought it, and the rollback.
///
/// ## Rules
///
/// 1. At each restored name, the undone value is rejected if a plan wrote it. No automation repeats
///    a manual change, so the value of a put needs no rejection.
/// 2. The rollback of a whole plan also rejects that plan's values at the names which it has not
///    reached.
/// 3. In a zone with a running rollout, an undone value is rejected at every name for which a
///    sealed plan still has it waiting. That includes a name at which another write has overtaken
///    the newest plan from files, because the planner repeats that plan.
/// 4. Rules 2 and 3 apply only at names at which the principal is an operator.
/// 5. A name that has not been reached takes the rollback's generation, so that the plan stops
///    waiting there. If the newest waiting plan is a correction, the name keeps its generation,
///    because the correction would otherwise fail at the fence ([#restated]).
///
/// ## Example
///
/// In the golden script `undo-rollouts.txt`, plan 3 has wrong addresses for the names a, b, c and
/// d. The canary stage of its rollout has changed only a. An operator then rolls plan 3 back:
///
/// | name | before | after | rejected by |
/// |---|---|---|---|
/// | a | the wrong address is live | restored as generation 4 | rule 1 |
/// | b, c, d | the wrong address waits | same answer, generation 4 | rule 2 |
///
/// ## Why restoring is not enough
///
/// The wrong addresses are still in the plan files, so a planner would submit them again under a
/// newer generation. And the repair of the canary would let the gate pass, so the rest of plan 3
/// would reach all other names.
final class Rejecting {

  private record Value(RecordType type, Wanted wanted) {
    static Value of(Rejection rejection) {
      return new Value(rejection.type(), rejection.value());
    }
  }

  private final State state;
  private final Command.RollBack command;
  private final Optional<PlanEdits> plan;
  private final Change change;
  private final List<Plan.Sealed> sealed;
  private Rejections rejections;

  /// The undone values in each zone with a running rollout.
  private final SortedMap<DomainName, Set<Value>> inRollOuts = new TreeMap<>();

  private final SortedSet<DomainName> unreached = new TreeSet<>();

  Rejecting(
      State state,
      Command.RollBack command,
      Optional<PlanEdits> plan,
      SequencedMap<DomainName, Wanted> restored,
      Change change) {
    this.state = state;
    this.command = command;
    this.plan = plan;
    this.change = change;
    this.sealed = state.plans().sealedNewestFirst().stream().filter(Rejecting::isEdit).toList();
    this.rejections = state.rejections();
    restored.forEach((owner, earlier) -> rejectUndone(state.zones().at(owner), earlier));
    plan.filter(it -> isEdit(it.plan())).ifPresent(this::rejectRest);
    inRollOuts.forEach((apex, values) -> {
      Set<DomainName> inNewerFiles = new HashSet<>();
      sealed.forEach(waiting -> rejectInRollOut(apex, values, waiting, inNewerFiles));
    });
  }

  /// Planners of release 0.2.0 make plans for their failovers too.
  private static boolean isEdit(Plan plan) {
    return plan.origin().source() != PlanOrigin.Source.HEALTH;
  }

  /// Only a plan's value is rejected. No automation repeats a put or an undo.
  private void rejectUndone(NameState name, Wanted earlier) {
    Zone zone = name.zone().orElseThrow();
    for (RecordType type : name.wanted().differing(earlier)) {
      Optional<Plan> author =
          plan.map(PlanEdits::plan)
              .or(() ->
                  name.endpoint()
                      .flatMap(it -> SetEdit.last(it, type))
                      .flatMap(it -> state.plans().find(it.generation())))
              .filter(Rejecting::isEdit);
      if (author.isPresent()) {
        Rejection rejection = Rejection.of(type, name.wanted(), author.get().generation(), change);
        rejections = rejections.with(name.owner(), rejection);
        if (zone.rollOut().filter(RollOut::isRunning).isPresent()) {
          inRollOuts.computeIfAbsent(zone.name(), _ -> new HashSet<>()).add(Value.of(rejection));
        }
      }
    }
  }

  private void rejectRest(PlanEdits edits) {
    edits
        .names()
        .forEach(name -> rejectUnreached(name, edits.unreached(name), edits.plan(), _ -> true));
  }

  /// @param inNewerFiles the names of the newer plans from files. It gets those of `waiting` too
  private void rejectInRollOut(
      DomainName apex, Set<Value> undone, Plan.Sealed waiting, Set<DomainName> inNewerFiles) {
    // Cleanup may have taken the contents of a plan that a planner has repeated.
    boolean isRepeat = plan.filter(it -> PlanEdits.haveSameFiles(it.plan(), waiting)).isPresent();
    boolean mayBeRepeated =
        waiting.origin().followsFiles() && state.has(Feature.OVERTAKEN_IN_ROLL_OUTS);
    PlanEdits edits = PlanEdits.alone(state, waiting);
    NameLookup names = new NameLookup(state.zones());
    waiting.contents().endpoints().tailMap(apex, true).keySet().stream()
        .takeWhile(owner -> owner.isWithin(apex))
        .map(names::at)
        .filter(name -> name.zone().filter(it -> it.name().equals(apex)).isPresent())
        .forEach(name -> {
          boolean isNewest = mayBeRepeated && inNewerFiles.add(name.owner());
          if (isNewest || Fence.passes(waiting.generation(), name)) {
            rejectUnreached(
                name,
                edits.unreached(name),
                waiting,
                it -> isRepeat || undone.contains(Value.of(it)));
          }
        });
  }

  /// A caller holds back no change of a name at which it is no operator.
  private void rejectUnreached(
      NameState name,
      SortedMap<RecordType, Wanted> values,
      Plan author,
      Predicate<Rejection> isChosen) {
    values.forEach((type, wanted) -> {
      Rejection rejection = Rejection.of(type, wanted, author.generation(), change);
      if (command.covers(type)
          && isChosen.test(rejection)
          && Permissions.judge(state, change.author(), Role.OPERATOR, new Area.Name(name.owner()))
              .isEmpty()) {
        rejections = rejections.with(name.owner(), rejection);
        unreached.add(name.owner());
      }
    });
  }

  Rejections rejections() {
    return rejections;
  }

  /// The unreached names that take the rollback's generation and mark, so that no plan goes on
  /// waiting there. A correction that waits must not be overtaken.
  Stream<NameState> restated() {
    return unreached.stream()
        .map(state.zones()::at)
        .filter(name ->
            state.freezes().stoppingAll(name.zone().orElseThrow().name(), name.owner()).isEmpty())
        .filter(name ->
            next(name).filter(it -> !rejections.against(name.owner(), it).isEmpty()).isPresent());
  }

  /// What the newest waiting plan wants or, if a put has overtaken that, what its planner will
  /// repeat.
  private Optional<Wanted> next(NameState name) {
    return sealed.stream()
        .filter(it -> Fence.passes(it.generation(), name) && it.contents().covers(name.owner()))
        .findFirst()
        .map(it -> it.contents().wanted(name.owner()))
        .or(() ->
            name.provenance() instanceof Provenance.ByHand edit
                ? Optional.of(edit.wanted())
                : Optional.empty());
  }
}
