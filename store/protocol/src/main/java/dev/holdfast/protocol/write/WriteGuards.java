package dev.holdfast.protocol.write;

import dev.holdfast.endpoint.Change;
import dev.holdfast.format.Feature;
import dev.holdfast.protocol.core.Draft;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.zone.ChangesByOwner;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.Zones;
import java.util.ArrayList;
import java.util.List;

/// `GuardsPass` for one command: the guards on endpoints ([GuardCheck]), the limit on a zone's
/// changes ([ChangeLimit]), the stages of a rollout ([StageLimit]), and the check of DS records
/// ([KnownDs]). Each method returns only the refusals that no override lifts.
final class WriteGuards {

  private final State state;
  private final Writer writer;
  private final OverrideUse overrides;
  private final ChangeLimit limit;
  private final StageLimit stages;
  private final CountedRemovals removals;
  private final RetirementLimit retirements;

  WriteGuards(State state, long generation, Writer writer, OverrideUse overrides) {
    this.state = state;
    this.writer = writer;
    this.overrides = overrides;
    this.limit = new ChangeLimit(state, writer, overrides);
    this.stages = new StageLimit(state, generation, writer);
    this.removals = new CountedRemovals(state);
    this.retirements = new RetirementLimit(state, writer);
  }

  /// Judges one endpoint of an independent command, after those that are in the draft. Only an
  /// endpoint that passes uses overrides and adds to the count of `velocity`.
  List<? extends Refusal> judgeAlone(Proposal proposal, Draft draft) {
    if (proposal.holds() && !proposal.kind().isGuarded()) {
      return List.of();
    }
    EndpointUpdate update = proposal.update();
    Draft.Trial trial = proposal.tryIn(draft);
    OverrideUse needed = overrides.fork();
    GuardCheck check =
        new GuardCheck(state, writer, trial.before(), trial.after(), needed, removals);
    List<Refusal.GuardBroken> broken =
        proposal.holds() ? new ArrayList<>() : check.refusals(ChangesByOwner.of(update));
    limit.refusal(update.zone(), proposal.kind(), needed).ifPresent(broken::add);
    stages.refusal(update, proposal.kind(), needed).ifPresent(broken::add);
    if (!broken.isEmpty()) {
      broken.replaceAll(refusal -> refusal.reportedAt(update.owner()));
      return broken;
    }
    List<Refusal> ofDs =
        KnownDs.refusals(state, trial.before(), trial.after(), List.of(update), needed);
    if (ofDs.isEmpty()) {
      overrides.adopt(needed);
      check.keepRemovals();
    }
    return ofDs;
  }

  /// Counts a write of the draft for the limit and the stage of its zone.
  void count(Proposal proposal) {
    limit.add(proposal);
    stages.add(proposal, overrides);
  }

  /// Judges all endpoints of an atomic command. An alias may thus lead to a name that the same
  /// command creates.
  List<Refusal> judgeTogether(Draft draft) {
    Zones after = draft.zones();
    GuardCheck check = new GuardCheck(state, writer, state.zones(), after, overrides, removals);
    List<Refusal> refusals = retirements.judge(draft, check.refusals(draft.changed()));
    retirements.covered().forEach(limit::addRetirement);
    refusals.addAll(
        KnownDs.refusals(state, state.zones(), after, draft.changed().all(), overrides));
    check.keepRemovals();
    return refusals;
  }

  /// Judges each zone by all writes that were counted in it.
  List<Refusal> judgeZones(Draft draft) {
    List<Refusal> refusals =
        state.has(Feature.WHOLE_PLAN_GUARD)
            ? limit.refusals(overrides)
            : OldWriteRules.judgeZones(state.zones(), draft.changed().all(), overrides);
    refusals.addAll(stages.refusals());
    return refusals;
  }

  /// The zones of an accepted draft, with the removals, budgets and stages that it has used.
  Zones recordedIn(Draft draft, Change change) {
    Zones changed =
        state.has(Feature.NET_REMOVALS)
            ? draft.zones()
            : OldWriteRules.withRemovals(
                state, draft.zones(), draft.changed().all(), draft.changed()::put);
    Zones charged =
        limit.spent(removals.writtenTo(retirements.spent(changed.with(draft.restated()))));
    if (state.has(Feature.ROUTINE_WRITES)) {
      charged =
          new Refunds(state, writer, limit, retirements, charged).after(draft.changed().all());
    }
    return stages.recorded(charged, change);
  }
}
