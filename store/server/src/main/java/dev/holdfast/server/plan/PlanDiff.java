package dev.holdfast.server.plan;

import com.google.protobuf.ByteString;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.mapping.EndpointMessages;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.plans.PlanPreview;
import dev.holdfast.protocol.plans.ReviewDigest;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.PlannedChange;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.server.change.Reviews;
import dev.holdfast.server.change.Warnings;
import dev.holdfast.server.read.Lookups;
import dev.holdfast.server.read.ReadState;
import dev.holdfast.server.reason.ReasonText;
import dev.holdfast.server.translation.refusal.Redaction;
import dev.holdfast.server.translation.refusal.Refusals;
import dev.holdfast.v1.EndpointDiff;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.Verdict;
import dev.holdfast.wanted.Intent;
import dev.holdfast.zone.NameState;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// A [PlanPreview] in the terms of the API.
///
/// @param endpoints the selected endpoints, with their contents in the plan
/// @param digest the [ReviewDigest] with which a caller can enact exactly this diff
record PlanDiff(
    State state,
    Command.EnactPlan command,
    PlanPreview preview,
    SortedTable<DomainName, RecordSets> endpoints,
    ByteString digest) {

  static PlanDiff of(ReadState moment, Command.EnactPlan command, Plan.Sealed plan) {
    State state = moment.state();
    return new PlanDiff(
        state,
        command,
        PlanPreview.of(state, command, moment.now()),
        chosen(plan, command.scope()),
        ByteString.copyFrom(ReviewDigest.digest(state, plan, command.scope()).toBytes()));
  }

  private static SortedTable<DomainName, RecordSets> chosen(Plan.Sealed plan, Command.Scope scope) {
    return switch (scope) {
      case Command.Scope.All() -> plan.contents().endpoints();
      case Command.Scope.Named(var endpoints) -> {
        SortedMap<DomainName, RecordSets> chosen = new TreeMap<>();
        endpoints.forEach(owner -> chosen.put(owner, plan.contents().endpoints().get(owner)));
        yield SortedTable.copyOf(chosen);
      }
    };
  }

  EndpointDiff at(DomainName owner) {
    PlanPreview.Verdict verdict = preview.at(owner);
    PlannedChange change = preview.changeAt(owner);

    RecordSets shown =
        Redaction.previewed(
            change.after(), state.zones().at(owner), state.zones(), Lookups.readable(state));
    EndpointDiff.Builder diff =
        EndpointDiff.newBuilder()
            .setName(owner.toString())
            .setPlanned(
                EndpointMessages.plannedWithNames(
                    owner, shown, Intent.of(change.after().definition())))
            .setOutcome(outcome(verdict))
            .setRejected(rejected(owner))
            .setChangesContent(change.changesRecords())
            .setChangesPools(
                change.widensPools() && !(verdict instanceof PlanPreview.Verdict.Overtaken));
    live(owner).ifPresent(diff::setLive);
    for (Refusal refusal : verdict.refusals()) {
      diff.addRefusals(message(refusal, verdict.refusals()));
    }
    return diff.build();
  }

  /// A preview of files has no digest, because it cannot be enacted.
  dev.holdfast.v1.Refusal message(Refusal refusal, List<Refusal> shown) {
    return digest.isEmpty()
        ? Refusals.previewedInFiles(refusal, shown, command, state)
        : Refusals.previewed(refusal, shown, command, state);
  }

  /// A plan that follows files is not refused for such values, so its verdict does not show them.
  private String rejected(DomainName owner) {
    return !state.rejections().at(owner).isEmpty()
            && state.plans().find(command.generation()).orElse(null) instanceof Plan.Sealed plan
        ? ReasonText.rejected(state.rejections().against(owner, plan.contents().wanted(owner)))
        : "";
  }

  /// A name that no plan of the previewed files could have.
  EndpointDiff leftOut(Command.Desired desired, Refusal refusal) {
    EndpointDiff.Builder diff =
        EndpointDiff.newBuilder()
            .setName(desired.owner().toString())
            .setPlanned(
                EndpointMessages.plannedWithNames(
                    desired.owner(), desired.contents(), desired.intent().orElse(Intent.NONE)))
            .setOutcome(Verdict.Outcome.OUTCOME_REFUSED)
            .setChangesContent(true)
            .addRefusals(Refusals.previewed(refusal, command, state));
    live(desired.owner()).ifPresent(diff::setLive);
    return diff.build();
  }

  /// Leaves out the placeholder of a name that has failed closed, because no plan states it.
  private Optional<LiveEndpoint> live(DomainName owner) {
    NameState name = state.zones().at(owner);
    return name.endpoint()
        .map(it ->
            EndpointMessages.live(
                name.zone().orElseThrow().name(), owner, it.live(), name.wanted()::has))
        .map(live -> EndpointMessages.with(live, name.definition()));
  }

  private static Verdict.Outcome outcome(PlanPreview.Verdict verdict) {
    return switch (verdict) {
      case PlanPreview.Verdict.Unchanged(boolean isAlreadyLive) ->
          isAlreadyLive ? Verdict.Outcome.OUTCOME_ALREADY_LIVE : Verdict.Outcome.OUTCOME_ENACTED;
      case PlanPreview.Verdict.WouldChange _ -> Verdict.Outcome.OUTCOME_ENACTED;
      case PlanPreview.Verdict.Overtaken _, PlanPreview.Verdict.Refused _ ->
          Verdict.Outcome.OUTCOME_REFUSED;
    };
  }

  Warnings warnings(Reviews reviews, Set<DomainName> retired) {
    return reviews.ofPlan(state, command, preview, endpoints, retired);
  }
}
