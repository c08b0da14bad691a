package dev.holdfast.server.plan;

import com.google.protobuf.ByteString;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.PlannerMessages;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.server.call.CallerInterceptor;
import dev.holdfast.server.change.Changes;
import dev.holdfast.server.control.ActionPreviews;
import dev.holdfast.server.drift.WaitingNames;
import dev.holdfast.server.effect.RollBackScope;
import dev.holdfast.server.read.Reads;
import dev.holdfast.server.read.ResponseHeaders;
import dev.holdfast.server.read.WatchStarter;
import dev.holdfast.server.translation.plan.PlanMessages;
import dev.holdfast.server.translation.plan.PlanRequests;
import dev.holdfast.server.translation.refusal.Refusals;
import dev.holdfast.v1.AbandonPlanRequest;
import dev.holdfast.v1.AbandonPlanResponse;
import dev.holdfast.v1.DiffPlanRequest;
import dev.holdfast.v1.DiffPlanResponse;
import dev.holdfast.v1.EnactPlanRequest;
import dev.holdfast.v1.EnactPlanResponse;
import dev.holdfast.v1.GetPlanRequest;
import dev.holdfast.v1.GetPlanResponse;
import dev.holdfast.v1.ListPlansRequest;
import dev.holdfast.v1.ListPlansResponse;
import dev.holdfast.v1.OpenPlanRequest;
import dev.holdfast.v1.OpenPlanResponse;
import dev.holdfast.v1.PlanServiceGrpc;
import dev.holdfast.v1.PreviewPlanRequest;
import dev.holdfast.v1.PreviewRollBackResponse;
import dev.holdfast.v1.RollBackRequest;
import dev.holdfast.v1.RollBackResponse;
import dev.holdfast.v1.SealPlanRequest;
import dev.holdfast.v1.SealPlanResponse;
import dev.holdfast.v1.StageRecordSetsRequest;
import dev.holdfast.v1.StageRecordSetsResponse;
import dev.holdfast.v1.WatchPlansRequest;
import dev.holdfast.v1.WatchPlansResponse;
import io.grpc.Context;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.function.Supplier;

/// The gRPC service that opens, stages, seals, reads, compares, enacts, rolls back and watches
/// plans.
public final class PlanService extends PlanServiceGrpc.PlanServiceImplBase {

  /// The methods that the leader carries out.
  public static final List<MethodDescriptor<?, ?>> CHANGING =
      List.of(
          PlanServiceGrpc.getOpenPlanMethod(),
          PlanServiceGrpc.getStageRecordSetsMethod(),
          PlanServiceGrpc.getSealPlanMethod(),
          PlanServiceGrpc.getEnactPlanMethod(),
          PlanServiceGrpc.getRollBackMethod(),
          PlanServiceGrpc.getAbandonPlanMethod());

  private final Changes changes;
  private final PlanReads reads;
  private final PlanDiffs diffs;
  private final ActionPreviews previews;
  private final WatchStarter watches;
  private final Collection<String> enactors;

  /// @param enactors gets the caller of each watch that follows rule changes, for as long as the
  ///   watch lasts
  public PlanService(
      Changes changes,
      Reads states,
      ResponseHeaders headers,
      WatchStarter watches,
      Collection<String> enactors,
      WaitingNames waiting) {
    this.enactors = enactors;
    this.changes = changes;
    this.reads = new PlanReads(states, headers, waiting);
    this.diffs = new PlanDiffs(states, headers, changes);
    this.previews = new ActionPreviews(changes, states, headers);
    this.watches = watches;
  }

  @Override
  public void openPlan(OpenPlanRequest request, StreamObserver<OpenPlanResponse> observer) {
    var opened = changes.make(request, PlannerMessages.open(request), Outcome.PlanOpened.class);
    observer.onNext(
        OpenPlanResponse.newBuilder()
            .setHeader(opened.header())
            .setGeneration(opened.outcome().generation())
            .setStatesDefinitions(
                opened
                    .after()
                    .plans()
                    .find(opened.outcome().generation())
                    .filter(plan -> plan.origin().statesDefinitions())
                    .isPresent())
            .build());
    observer.onCompleted();
  }

  @Override
  public StreamObserver<StageRecordSetsRequest> stageRecordSets(
      StreamObserver<StageRecordSetsResponse> observer) {
    return new ChunkStream(changes, (ServerCallStreamObserver<StageRecordSetsResponse>) observer);
  }

  @Override
  public void sealPlan(SealPlanRequest request, StreamObserver<SealPlanResponse> observer) {
    var sealed =
        changes.make(
            request,
            PlanRequests.seal(request, CallerInterceptor.name()),
            Outcome.PlanSealed.class);
    long generation = sealed.outcome().generation();
    SealPlanResponse.Builder response = SealPlanResponse.newBuilder().setHeader(sealed.header());
    sealed.after().plans().find(generation).map(PlanMessages::plan).ifPresent(response::setPlan);
    observer.onNext(response.build());
    observer.onCompleted();
  }

  @Override
  public void getPlan(GetPlanRequest request, StreamObserver<GetPlanResponse> observer) {
    observer.onNext(reads.plan(request));
    observer.onCompleted();
  }

  @Override
  public void listPlans(ListPlansRequest request, StreamObserver<ListPlansResponse> observer) {
    observer.onNext(reads.list(request));
    observer.onCompleted();
  }

  @Override
  public void diffPlan(DiffPlanRequest request, StreamObserver<DiffPlanResponse> observer) {
    observer.onNext(diffs.diff(request));
    observer.onCompleted();
  }

  @Override
  public StreamObserver<PreviewPlanRequest> previewPlan(StreamObserver<DiffPlanResponse> observer) {
    return diffs.preview(observer);
  }

  @Override
  public void enactPlan(EnactPlanRequest request, StreamObserver<EnactPlanResponse> observer) {
    Command.EnactPlan command = PlanRequests.enact(request);
    var enacted = changes.make(request, command, Outcome.PlanEnacted.class);
    Outcome.PlanEnacted outcome = enacted.outcome();
    observer.onNext(
        EnactPlanResponse.newBuilder()
            .setHeader(enacted.header())
            .setEnactedCount(outcome.enacted())
            .setAlreadyLiveCount(outcome.alreadyLive())
            .setRefusedCount(outcome.refused().stream().map(Refusals::endpoint).distinct().count())
            .addAllVerdicts(
                EndpointResults.of(
                    command, outcome, enacted.header().getRevision(), enacted.after()))
            .build());
    observer.onCompleted();
  }

  @Override
  public void rollBack(RollBackRequest request, StreamObserver<RollBackResponse> observer) {
    Command.RollBack command = PlanRequests.rollBack(request);
    var back = changes.make(request, command, Outcome.RolledBack.class);
    RollBackResponse.Builder response = RollBackResponse.newBuilder();
    RollBackScope.of(command, back.outcome(), back.after())
        .ifPresent(
            scope -> response.setScope(scope.message(back.after(), CallerInterceptor.name())));
    observer.onNext(
        response
            .setHeader(back.header())
            .setGeneration(back.outcome().generation())
            .setRolledBackCount(back.outcome().endpoints())
            .setFrozen(back.outcome().frozen())
            .build());
    observer.onCompleted();
  }

  @Override
  public void previewRollBack(
      RollBackRequest request, StreamObserver<PreviewRollBackResponse> observer) {
    observer.onNext(previews.of(request));
    observer.onCompleted();
  }

  @Override
  public void abandonPlan(
      AbandonPlanRequest request, StreamObserver<AbandonPlanResponse> observer) {
    changes.acknowledge(
        request, PlanRequests.abandon(request), observer, AbandonPlanResponse.getDefaultInstance());
  }

  @Override
  public void watchPlans(WatchPlansRequest request, StreamObserver<WatchPlansResponse> observer) {
    watches.start(
        "WatchPlans",
        WatchStarter.Beginning.of(
            request.hasAfterRevision(), request.getAfterRevision(), request.getCurrentFirst()),
        request.getRead(),
        PlanEventMessages.of(request),
        observer);
    if (request.getWithRuleChanges()) {
      String caller = CallerInterceptor.name();
      enactors.add(caller);
      Context.current().addListener(_ -> enactors.remove(caller), Runnable::run);
    }
  }

  /// Receives one stream of chunks. Only a few chunks are on their way through the log at a time,
  /// so a stream of any length takes little memory. If a chunk fails, the following ones fail too,
  /// so a plan never has a gap. The refusal of a chunk reports how much is staged.
  private static final class ChunkStream implements StreamObserver<StageRecordSetsRequest> {

    private static final int UNDER_WAY = 3;

    private final Changes changes;
    private final ServerCallStreamObserver<StageRecordSetsResponse> response;
    private final Queue<Supplier<Changes.Accepted<Outcome.RecordSetsStaged>>> underWay =
        new ArrayDeque<>(UNDER_WAY);
    private OptionalLong plan = OptionalLong.empty();

    ChunkStream(Changes changes, ServerCallStreamObserver<StageRecordSetsResponse> response) {
      this.changes = changes;
      this.response = response;
      response.disableAutoRequest();
      response.request(1);
    }

    @Override
    public void onNext(StageRecordSetsRequest chunk) {
      Command.StageRecordSets command = PlanRequests.stage(chunk);
      plan.ifPresent(earlier -> checkSamePlan(earlier, command));
      plan = OptionalLong.of(command.generation());
      if (underWay.size() == UNDER_WAY) {
        var _ = underWay.remove().get();
      }
      underWay.add(changes.begin(command, Outcome.RecordSetsStaged.class));
      response.request(1);
    }

    private static void checkSamePlan(long generation, Command.StageRecordSets command) {
      if (command.generation() != generation) {
        throw Field.of("generation")
            .invalid(
                "is %d in a stream of chunks of plan %d; begin a stream for each plan"
                    .formatted(command.generation(), generation));
      }
    }

    @Override
    public void onError(Throwable gone) {
      // The caller has cancelled. What was staged stays, and the next stream continues from there.
    }

    @Override
    public void onCompleted() {
      if (underWay.isEmpty()) {
        throw Field.of("").invalid("The stream held no chunk; send at least one");
      }
      while (underWay.size() > 1) {
        var _ = underWay.remove().get();
      }
      Changes.Accepted<Outcome.RecordSetsStaged> last = underWay.remove().get();
      Outcome.RecordSetsStaged outcome = last.outcome();
      response.onNext(
          StageRecordSetsResponse.newBuilder()
              .setHeader(last.header())
              .setStagedEndpointCount(outcome.endpoints())
              .setStagedRecordSetCount(outcome.recordSets())
              .setStagedDigest(ByteString.copyFrom(outcome.digest().toBytes()))
              .setNextChunkIndex(outcome.chunks())
              .build());
      response.onCompleted();
    }
  }
}
