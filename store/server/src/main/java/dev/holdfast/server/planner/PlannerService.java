package dev.holdfast.server.planner;

import dev.holdfast.access.Area;
import dev.holdfast.access.Role;
import dev.holdfast.backend.Reporter;
import dev.holdfast.contract.Failure;
import dev.holdfast.format.Feature;
import dev.holdfast.mapping.EndpointStatusMessages;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.Names;
import dev.holdfast.mapping.PlannerMessages;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.reports.EndpointStatus;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.call.CallerInterceptor;
import dev.holdfast.server.change.Changes;
import dev.holdfast.server.drift.DriftScan;
import dev.holdfast.server.drift.WaitingNames;
import dev.holdfast.server.read.Pagination;
import dev.holdfast.server.read.ReadState;
import dev.holdfast.server.read.Reads;
import dev.holdfast.server.read.ResponseHeaders;
import dev.holdfast.server.refresh.Refresher;
import dev.holdfast.server.translation.health.BackendMessages;
import dev.holdfast.v1.DriftSummary;
import dev.holdfast.v1.FollowDefinitionsRequest;
import dev.holdfast.v1.FollowDefinitionsResponse;
import dev.holdfast.v1.ForgetPlannerRequest;
import dev.holdfast.v1.ForgetPlannerResponse;
import dev.holdfast.v1.InspectEndpointsRequest;
import dev.holdfast.v1.InspectEndpointsResponse;
import dev.holdfast.v1.ListDriftRequest;
import dev.holdfast.v1.ListDriftResponse;
import dev.holdfast.v1.PlannerServiceGrpc;
import dev.holdfast.v1.ReadOptions;
import dev.holdfast.v1.ReportPlannerRequest;
import dev.holdfast.v1.ReportPlannerResponse;
import io.grpc.MethodDescriptor;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The calls with which planners inspect endpoints and report their state, and the list of drift.
public final class PlannerService extends PlannerServiceGrpc.PlannerServiceImplBase {

  /// The methods that the leader carries out.
  public static final List<MethodDescriptor<?, ?>> CHANGING =
      List.of(
          PlannerServiceGrpc.getReportPlannerMethod(), PlannerServiceGrpc.getForgetPlannerMethod());

  /// A response ends before the endpoint that would make it larger than this.
  private static final int RESPONSE_BYTES = 1 << 20;

  private final DefinitionFeed feed = new DefinitionFeed();
  private final Changes changes;
  private final Reads reads;
  private final ResponseHeaders headers;
  private final WaitingNames waiting;
  private final Refresher refresher;

  public PlannerService(
      Changes changes,
      Reads reads,
      ResponseHeaders headers,
      WaitingNames waiting,
      Refresher refresher) {
    this.changes = changes;
    this.reads = reads;
    this.headers = headers;
    this.waiting = waiting;
    this.refresher = refresher;
  }

  @Override
  public void inspectEndpoints(
      InspectEndpointsRequest request, StreamObserver<InspectEndpointsResponse> observer) {
    List<DomainName> owners = Names.readDistinct(Field.of("names"), request.getNamesList(), 1);
    ReadState moment = reads.at(request.getRead());
    Function<DomainName, EndpointStatus> statuses =
        EndpointStatus.reader(moment.state(), moment.now());
    boolean plansEverywhere = plans(moment.state(), Area.store());
    var response =
        InspectEndpointsResponse.newBuilder()
            .setHeader(headers.of(moment))
            .setStoresSources(moment.state().has(Feature.SOURCES))
            .setStoresPools(moment.state().has(Feature.POOLS))
            .setStoresDefinitions(moment.state().has(Feature.DEFINITIONS));
    long bytes = 0;
    for (DomainName owner : owners) {
      var status =
          plansEverywhere || plans(moment.state(), new Area.Name(owner))
              ? EndpointStatusMessages.message(statuses.apply(owner), request.getWithDefinitions())
              : EndpointStatusMessages.NOT_PERMITTED;
      bytes += status.getSerializedSize();
      if (bytes > RESPONSE_BYTES && response.getEndpointsCount() > 0) {
        break;
      }
      response.addEndpoints(status);
    }
    observer.onNext(response.build());
    observer.onCompleted();
  }

  @Override
  public void followDefinitions(
      FollowDefinitionsRequest request, StreamObserver<FollowDefinitionsResponse> observer) {
    Reporter reporter =
        Reporter.of(BackendMessages.reporter(request.getPlanner(), CallerInterceptor.name()));
    ReadState moment = reads.at(ReadOptions.getDefaultInstance());
    DefinitionFeed.Page page =
        feed.read(
            moment.state(), CallerInterceptor.name(), reporter.planner(), request.getPosition());
    observer.onNext(page.message(request).setHeader(headers.of(moment)).build());
    observer.onCompleted();
  }

  private static boolean plans(State state, Area area) {
    return Permissions.judge(state, CallerInterceptor.name(), Role.PLANNER, area).isEmpty();
  }

  @Override
  public void listDrift(ListDriftRequest request, StreamObserver<ListDriftResponse> observer) {
    Optional<DomainName> zone =
        Optional.of(request.getZone())
            .filter(name -> !name.isEmpty())
            .map(name -> Names.read(Field.of("zone"), name));
    Optional<DomainName> owner =
        Optional.of(request.getName())
            .filter(name -> !name.isEmpty())
            .map(name -> Names.endpoint(Field.of("name"), name));
    if (owner.isPresent() && zone.filter(owner.get()::isWithin).isEmpty()) {
      throw Field.of("zone").invalid("must be the zone of " + owner.get());
    }
    Pagination page = Pagination.of(request);
    Optional<DriftScan.Key> after = page.afterAs(DriftScan.Key::parse);
    ReadState moment = reads.at(request.getRead());
    DriftScan scan =
        new DriftScan(waiting, refresher.currentConditions(), moment.state(), moment.now(), zone);
    var response = ListDriftResponse.newBuilder().setHeader(headers.of(moment));
    if (after.isEmpty()) {
      response
          .setSummary(scan.summary())
          .addAllPlanners(scan.planners())
          .addAllSources(scan.sources());
      if (response.getSummary().equals(DriftSummary.getDefaultInstance())) {
        zone.ifPresent(apex -> requireZone(moment.state(), apex));
      }
    }
    var filled =
        page.fill(
            owner.isPresent() ? scan.entriesOf(owner.get(), after) : scan.entries(after),
            entry -> entry.key().text(),
            entry -> Optional.of(scan.message(entry)));
    observer.onNext(
        response.addAllEntries(filled.messages()).setNextPageToken(filled.nextToken()).build());
    observer.onCompleted();
  }

  /// A misspelt zone must not look like one without drift.
  static void requireZone(State state, DomainName apex) {
    if (state.zones().find(apex).isEmpty()) {
      throw new Failure.NotFound(
              Rule.NO_SUCH_ZONE,
              "There is no zone %s, and no planner has files for it; list the zones to see which exist"
                  .formatted(apex))
          .toException();
    }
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
