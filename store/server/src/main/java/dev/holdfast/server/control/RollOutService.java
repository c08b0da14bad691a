package dev.holdfast.server.control;

import dev.holdfast.access.Area;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.Names;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.rollout.GateAnswer;
import dev.holdfast.rollout.RollOutPolicy;
import dev.holdfast.server.call.CallerInterceptor;
import dev.holdfast.server.change.Changes;
import dev.holdfast.server.read.Lookups;
import dev.holdfast.server.read.Pagination;
import dev.holdfast.server.read.ReadState;
import dev.holdfast.server.read.Reads;
import dev.holdfast.server.read.ResponseHeaders;
import dev.holdfast.server.translation.control.RollOutMessages;
import dev.holdfast.v1.AbortRollOutRequest;
import dev.holdfast.v1.AbortRollOutResponse;
import dev.holdfast.v1.ApproveStageRequest;
import dev.holdfast.v1.ApproveStageResponse;
import dev.holdfast.v1.GetRollOutRequest;
import dev.holdfast.v1.GetRollOutResponse;
import dev.holdfast.v1.ListRollOutsRequest;
import dev.holdfast.v1.ListRollOutsResponse;
import dev.holdfast.v1.ReadOptions;
import dev.holdfast.v1.ReportGateRequest;
import dev.holdfast.v1.ReportGateResponse;
import dev.holdfast.v1.ResumeRollOutRequest;
import dev.holdfast.v1.ResumeRollOutResponse;
import dev.holdfast.v1.RollOutServiceGrpc;
import dev.holdfast.v1.SetRollOutPolicyRequest;
import dev.holdfast.v1.SetRollOutPolicyResponse;
import dev.holdfast.zone.Zone;
import io.grpc.MethodDescriptor;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;

/// Sets the rollout policies of zones, and shows and steers their rollouts.
public final class RollOutService extends RollOutServiceGrpc.RollOutServiceImplBase {

  /// The methods that the leader carries out.
  public static final List<MethodDescriptor<?, ?>> CHANGING =
      List.of(
          RollOutServiceGrpc.getSetRollOutPolicyMethod(),
          RollOutServiceGrpc.getReportGateMethod(),
          RollOutServiceGrpc.getApproveStageMethod(),
          RollOutServiceGrpc.getAbortRollOutMethod(),
          RollOutServiceGrpc.getResumeRollOutMethod());

  private final Changes changes;
  private final Reads reads;
  private final ResponseHeaders headers;

  public RollOutService(Changes changes, Reads reads, ResponseHeaders headers) {
    this.changes = changes;
    this.reads = reads;
    this.headers = headers;
  }

  private static DomainName zone(String text) {
    return Names.read(Field.of("zone"), text);
  }

  @Override
  public void setRollOutPolicy(
      SetRollOutPolicyRequest request, StreamObserver<SetRollOutPolicyResponse> observer) {
    DomainName zone = zone(request.getZone());
    Optional<RollOutPolicy> policy =
        request.hasPolicy()
            ? Optional.of(RollOutMessages.policy(request.getPolicy()))
            : Optional.empty();
    changes.acknowledge(
        request,
        new Command.SetRollOutPolicy(zone, policy),
        observer,
        SetRollOutPolicyResponse.getDefaultInstance());
  }

  @Override
  public void getRollOut(GetRollOutRequest request, StreamObserver<GetRollOutResponse> observer) {
    DomainName name = zone(request.getZone());
    ReadState moment = reads.at(request.getRead());
    Zone zone = Lookups.zone(moment.state(), name);
    observer.onNext(
        GetRollOutResponse.newBuilder()
            .setHeader(headers.of(moment))
            .setZone(RollOutMessages.zone(moment.state(), zone, moment.now()))
            .build());
    observer.onCompleted();
  }

  @Override
  public void listRollOuts(
      ListRollOutsRequest request, StreamObserver<ListRollOutsResponse> observer) {
    Pagination page = Pagination.of(request);
    Optional<DomainName> after = page.afterAs(DomainName::of);
    ReadState moment = reads.at(request.getRead());
    State state = moment.state();
    String caller = CallerInterceptor.name();
    var zones = state.zones().byName();
    var filled =
        page.fill(
            after.map(last -> zones.tailMap(last, false)).orElse(zones).values().stream()
                .filter(Zone::isStaged)
                .filter(zone -> Permissions.mayRead(state, caller, Area.zone(zone.name())))
                .iterator(),
            zone -> zone.name().toString(),
            zone -> Optional.of(RollOutMessages.zone(state, zone, moment.now())));
    observer.onNext(
        ListRollOutsResponse.newBuilder()
            .setHeader(headers.of(moment))
            .addAllZones(filled.messages())
            .setNextPageToken(filled.nextToken())
            .build());
    observer.onCompleted();
  }

  @Override
  public void reportGate(ReportGateRequest request, StreamObserver<ReportGateResponse> observer) {
    DomainName zone = zone(request.getZone());
    Command command =
        new Command.ReportGate(
            zone,
            Field.of("step").number(request.getStep(), 0, Long.MAX_VALUE),
            answer(zone, request));
    var reported = changes.make(request, command, Outcome.class);
    var response = ReportGateResponse.newBuilder().setHeader(reported.header());
    if (reported.outcome() instanceof Outcome.RollOutMoved moved) {
      response.setResult(RollOutMessages.result(moved));
    }
    observer.onNext(response.build());
    observer.onCompleted();
  }

  /// An enactor of an earlier release does not see the bounds, and would pass every value but 0.
  private GateAnswer answer(DomainName zone, ReportGateRequest request) {
    GateAnswer answer = RollOutMessages.answer(request.getAnswer());
    boolean missesBounds =
        !request.getAnswer().getUsedBounds()
            && reads
                .at(ReadOptions.getDefaultInstance())
                .state()
                .zones()
                .find(zone)
                .flatMap(it -> it.settings().rollOutPolicy())
                .filter(it -> it.gate().hasBounds())
                .isPresent();
    return missesBounds
        ? new GateAnswer(
            GateAnswer.Verdict.UNCLEAR,
            "an enactor has ignored the bounds of the gate; upgrade it",
            answer.askedAt())
        : answer;
  }

  @Override
  public void approveStage(
      ApproveStageRequest request, StreamObserver<ApproveStageResponse> observer) {
    Command command = RollOutMessages.approve(request);
    var moved = changes.make(request, command, Outcome.RollOutMoved.class);
    observer.onNext(
        ApproveStageResponse.newBuilder()
            .setHeader(moved.header())
            .setResult(RollOutMessages.result(moved.outcome()))
            .build());
    observer.onCompleted();
  }

  @Override
  public void abortRollOut(
      AbortRollOutRequest request, StreamObserver<AbortRollOutResponse> observer) {
    Command command = RollOutMessages.abort(request);
    var moved = changes.make(request, command, Outcome.RollOutMoved.class);
    observer.onNext(
        AbortRollOutResponse.newBuilder()
            .setHeader(moved.header())
            .setResult(RollOutMessages.result(moved.outcome()))
            .build());
    observer.onCompleted();
  }

  @Override
  public void resumeRollOut(
      ResumeRollOutRequest request, StreamObserver<ResumeRollOutResponse> observer) {
    changes.acknowledge(
        request,
        RollOutMessages.resume(request),
        observer,
        ResumeRollOutResponse.getDefaultInstance());
  }
}
