package dev.holdfast.client;

import dev.holdfast.v1.FollowDefinitionsRequest;
import dev.holdfast.v1.FollowDefinitionsResponse;
import dev.holdfast.v1.ForgetPlannerRequest;
import dev.holdfast.v1.ForgetPlannerResponse;
import dev.holdfast.v1.InspectEndpointsRequest;
import dev.holdfast.v1.InspectEndpointsResponse;
import dev.holdfast.v1.ListDriftRequest;
import dev.holdfast.v1.ListDriftResponse;
import dev.holdfast.v1.PlannerServiceGrpc;
import dev.holdfast.v1.ReportPlannerRequest;
import dev.holdfast.v1.ReportPlannerResponse;

/// Calls of the planner service.
public final class PlannerClient {

  private final Calls calls;

  PlannerClient(Calls calls) {
    this.calls = calls;
  }

  /// The status of the names, or of as many of the first ones as fit into one response.
  public InspectEndpointsResponse inspect(InspectEndpointsRequest request) {
    return calls.read(PlannerServiceGrpc.getInspectEndpointsMethod(), request);
  }

  public ReportPlannerResponse report(ReportPlannerRequest request) {
    return calls.change(PlannerServiceGrpc.getReportPlannerMethod(), request);
  }

  /// One page of the drift. The first page also has the summary and the planners.
  public ListDriftResponse drift(ListDriftRequest request) {
    return calls.read(PlannerServiceGrpc.getListDriftMethod(), request);
  }

  public ForgetPlannerResponse forget(ForgetPlannerRequest request) {
    return calls.change(PlannerServiceGrpc.getForgetPlannerMethod(), request);
  }

  /// The next part of the routing policies whose backends planners have to check.
  public FollowDefinitionsResponse definitions(FollowDefinitionsRequest request) {
    return calls.read(PlannerServiceGrpc.getFollowDefinitionsMethod(), request);
  }
}
