package dev.holdfast.client;

import dev.holdfast.contract.Limits;
import dev.holdfast.v1.AbortRollOutRequest;
import dev.holdfast.v1.AbortRollOutResponse;
import dev.holdfast.v1.ApproveStageRequest;
import dev.holdfast.v1.ApproveStageResponse;
import dev.holdfast.v1.GetRollOutRequest;
import dev.holdfast.v1.GetRollOutResponse;
import dev.holdfast.v1.ListRollOutsRequest;
import dev.holdfast.v1.ListRollOutsResponse;
import dev.holdfast.v1.PageRequest;
import dev.holdfast.v1.ReportGateRequest;
import dev.holdfast.v1.ReportGateResponse;
import dev.holdfast.v1.ResumeRollOutRequest;
import dev.holdfast.v1.ResumeRollOutResponse;
import dev.holdfast.v1.RollOutServiceGrpc;
import dev.holdfast.v1.SetRollOutPolicyRequest;
import dev.holdfast.v1.SetRollOutPolicyResponse;
import dev.holdfast.v1.ZoneRollOut;
import java.util.stream.Stream;

/// Calls of the rollout service.
public final class RollOutClient {

  private final Calls calls;

  RollOutClient(Calls calls) {
    this.calls = calls;
  }

  public SetRollOutPolicyResponse setPolicy(SetRollOutPolicyRequest request) {
    return calls.change(RollOutServiceGrpc.getSetRollOutPolicyMethod(), request);
  }

  public GetRollOutResponse get(GetRollOutRequest request) {
    return calls.read(RollOutServiceGrpc.getGetRollOutMethod(), request);
  }

  /// The zones with a policy that the principal may read, fetched page by page.
  public Stream<ZoneRollOut> list(ListRollOutsRequest request) {
    return Paging.stream(
        token ->
            calls.read(
                RollOutServiceGrpc.getListRollOutsMethod(),
                request.toBuilder()
                    .setPage(
                        PageRequest.newBuilder()
                            .setPageSize(Limits.PAGE_SIZE_MAX)
                            .setPageToken(token))
                    .build()),
        ListRollOutsResponse::getZonesList,
        ListRollOutsResponse::getNextPageToken);
  }

  public ReportGateResponse reportGate(ReportGateRequest request) {
    return calls.change(RollOutServiceGrpc.getReportGateMethod(), request);
  }

  public ApproveStageResponse approve(ApproveStageRequest request) {
    return calls.change(RollOutServiceGrpc.getApproveStageMethod(), request);
  }

  public AbortRollOutResponse abort(AbortRollOutRequest request) {
    return calls.change(RollOutServiceGrpc.getAbortRollOutMethod(), request);
  }

  public ResumeRollOutResponse resume(ResumeRollOutRequest request) {
    return calls.change(RollOutServiceGrpc.getResumeRollOutMethod(), request);
  }
}
