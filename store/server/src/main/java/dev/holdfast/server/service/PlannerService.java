package dev.holdfast.server.service;

import dev.holdfast.access.Area;
import dev.holdfast.access.Role;
import dev.holdfast.protocol.EndpointStatus;
import dev.holdfast.protocol.Permissions;
import dev.holdfast.protocol.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.call.CallerInterceptor;
import dev.holdfast.server.translation.Field;
import dev.holdfast.server.translation.Names;
import dev.holdfast.server.translation.PlannerMessages;
import dev.holdfast.v1.ForgetPlannerRequest;
import dev.holdfast.v1.ForgetPlannerResponse;
import dev.holdfast.v1.InspectEndpointsRequest;
import dev.holdfast.v1.InspectEndpointsResponse;
import dev.holdfast.v1.PlannerServiceGrpc;
import dev.holdfast.v1.ReportPlannerRequest;
import dev.holdfast.v1.ReportPlannerResponse;
import io.grpc.MethodDescriptor;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.function.Function;

/// What planners read and report.
final class PlannerService extends PlannerServiceGrpc.PlannerServiceImplBase {

  /// The methods that the leader carries out.
  static final List<MethodDescriptor<?, ?>> CHANGING =
      List.of(
          PlannerServiceGrpc.getReportPlannerMethod(), PlannerServiceGrpc.getForgetPlannerMethod());

  /// A response ends before the endpoint that would make it larger than this.
  private static final int RESPONSE_BYTES = 1 << 20;

  private final Changes changes;
  private final Reads reads;
  private final ResponseHeaders headers;

  PlannerService(Changes changes, Reads reads, ResponseHeaders headers) {
    this.changes = changes;
    this.reads = reads;
    this.headers = headers;
  }

  @Override
  public void inspectEndpoints(
      InspectEndpointsRequest request, StreamObserver<InspectEndpointsResponse> observer) {
    List<DomainName> owners = Names.readDistinct(Field.of("names"), request.getNamesList(), 1);
    ReadState moment = reads.at(request.getRead());
    Function<DomainName, EndpointStatus> statuses =
        EndpointStatus.reader(moment.state(), moment.now());
    boolean plansEverywhere = plans(moment.state(), Area.store());
    var response = InspectEndpointsResponse.newBuilder().setHeader(headers.of(moment));
    long bytes = 0;
    for (DomainName owner : owners) {
      var status =
          plansEverywhere || plans(moment.state(), new Area.Name(owner))
              ? PlannerMessages.status(statuses.apply(owner))
              : PlannerMessages.NOT_PERMITTED;
      bytes += status.getSerializedSize();
      if (bytes > RESPONSE_BYTES && response.getEndpointsCount() > 0) {
        break;
      }
      response.addEndpoints(status);
    }
    observer.onNext(response.build());
    observer.onCompleted();
  }

  private static boolean plans(State state, Area area) {
    return Permissions.judge(state, CallerInterceptor.name(), Role.PLANNER, area).isEmpty();
  }

  @Override
  public void reportPlanner(
      ReportPlannerRequest request, StreamObserver<ReportPlannerResponse> observer) {
    changes.acknowledge(
        request,
        PlannerMessages.report(request, CallerInterceptor.name()),
        observer,
        ReportPlannerResponse.getDefaultInstance());
  }

  @Override
  public void forgetPlanner(
      ForgetPlannerRequest request, StreamObserver<ForgetPlannerResponse> observer) {
    changes.acknowledge(
        request,
        PlannerMessages.forget(request),
        observer,
        ForgetPlannerResponse.getDefaultInstance());
  }
}
