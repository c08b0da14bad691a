package dev.holdfast.server.plan;

import dev.holdfast.contract.Limits;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.plans.PlanPreview;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.change.Changes;
import dev.holdfast.server.change.Warnings;
import dev.holdfast.server.read.Pagination;
import dev.holdfast.server.read.ReadState;
import dev.holdfast.server.read.Reads;
import dev.holdfast.server.read.ResponseHeaders;
import dev.holdfast.server.translation.plan.PlanRequests;
import dev.holdfast.server.translation.refusal.Refusals;
import dev.holdfast.v1.DiffPlanRequest;
import dev.holdfast.v1.DiffPlanResponse;
import dev.holdfast.v1.EndpointDiff;
import dev.holdfast.v1.PreviewPlanRequest;
import dev.holdfast.v1.Verdict;
import io.grpc.stub.StreamObserver;
import java.lang.ref.SoftReference;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Shows what enacting a plan would do. The state machine enacts the plan on the current state, and
/// the new state is discarded.
final class PlanDiffs {

  private final Reads reads;
  private final ResponseHeaders headers;
  private final Changes changes;

  /// The last diff with several pages, so that further pages need no new trial of the whole plan.
  /// The reference is soft, because the diff holds a whole state.
  private volatile SoftReference<PlanDiff> last = new SoftReference<>(null);

  PlanDiffs(Reads reads, ResponseHeaders headers, Changes changes) {
    this.reads = reads;
    this.headers = headers;
    this.changes = changes;
  }

  StreamObserver<PreviewPlanRequest> preview(StreamObserver<DiffPlanResponse> observer) {
    return PreviewStream.start(reads, headers, changes.reviews(), observer);
  }

  DiffPlanResponse diff(DiffPlanRequest request) {
    Command.EnactPlan command = PlanRequests.judge(request);
    Pagination page = Pagination.of(request);
    Optional<DomainName> after = page.afterAs(DomainName::ofEndpoint);
    ReadState moment = reads.at(request.getRead());
    PlanDiff judged = judged(moment, command, after.isPresent());
    PlanPreview preview = judged.preview();
    var endpoints = judged.endpoints();
    var rest = after.isPresent() ? endpoints.tailMap(after.get(), false) : endpoints;
    var filled =
        page.fill(
            rest.entrySet().iterator(),
            entry -> entry.getKey().toString(),
            entry ->
                Optional.of(judged.at(entry.getKey()))
                    .filter(diff -> !request.getChangesOnly() || changesOrIsRefused(diff)));
    if (!filled.nextToken().isEmpty()) {
      last = new SoftReference<>(judged);
    }
    Warnings warnings =
        after.isEmpty() ? judged.warnings(changes.reviews(), Set.of()) : new Warnings();
    DiffPlanResponse.Builder response =
        request.getWithOverride() && after.isEmpty()
            ? OverrideSearch.of(judged, moment.now()).toBuilder()
            : DiffPlanResponse.newBuilder();
    var ofWholeChange =
        preview.refusalsOfWholeChange().stream().limit(Limits.NAMES_PER_CALL).toList();
    return response
        .setHeader(warnings.addedTo(headers.of(moment)))
        .addAllEndpoints(filled.messages())
        .setWouldEnactCount(endpoints.size() - preview.alreadyLiveCount() - preview.refusedCount())
        .setAlreadyLiveCount(preview.alreadyLiveCount())
        .setWouldRefuseCount(preview.refusedCount())
        .addAllChangeRefusals(
            ofWholeChange.stream()
                .map(refusal -> Refusals.previewed(refusal, ofWholeChange, command, moment.state()))
                .toList())
        .setReviewDigest(judged.digest())
        .setNextPageToken(filled.nextToken())
        .build();
  }

  private static boolean changesOrIsRefused(EndpointDiff diff) {
    return diff.getChangesContent()
        || diff.getChangesPools()
        || !diff.getRejected().isEmpty()
        || diff.getOutcome() == Verdict.Outcome.OUTCOME_REFUSED;
  }

  /// A first page is always judged anew: budgets and overrides end with time, in the same state.
  private PlanDiff judged(ReadState moment, Command.EnactPlan command, boolean isFurtherPage) {
    PlanDiff judged = isFurtherPage ? last.get() : null;
    return judged == null || judged.state() != moment.state() || !judged.command().equals(command)
        ? judge(moment, command)
        : judged;
  }

  private PlanDiff judge(ReadState moment, Command.EnactPlan command) {
    State state = moment.state();
    Plan plan = PlanReads.find(state, command.generation());
    List<Refusal> ofRequest = PlanPreview.refusalsOfRequest(state, command, moment.now());
    if (!ofRequest.isEmpty()) {
      throw Refusals.failure(new Outcome.Refused(ofRequest), command, state, headers.of(moment))
          .toException();
    }
    return PlanDiff.of(moment, command, (Plan.Sealed) plan);
  }
}
