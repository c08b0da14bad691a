package dev.holdfast.server.backend;

import dev.holdfast.backend.PlannerReport;
import dev.holdfast.backend.Reporter;
import dev.holdfast.contract.Failure;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.Names;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.State;
import dev.holdfast.server.call.CallerInterceptor;
import dev.holdfast.server.change.Changes;
import dev.holdfast.server.read.Pagination;
import dev.holdfast.server.read.ReadState;
import dev.holdfast.server.read.Reads;
import dev.holdfast.server.read.ResponseHeaders;
import dev.holdfast.server.translation.health.BackendMessages;
import dev.holdfast.v1.Backend;
import dev.holdfast.v1.BackendChange;
import dev.holdfast.v1.BackendServiceGrpc;
import dev.holdfast.v1.GetAgreedHealthRequest;
import dev.holdfast.v1.GetAgreedHealthResponse;
import dev.holdfast.v1.ListBackendsRequest;
import dev.holdfast.v1.ListBackendsResponse;
import dev.holdfast.v1.ReportBackendsRequest;
import dev.holdfast.v1.ReportBackendsResponse;
import dev.holdfast.v1.UpdateBackendsRequest;
import dev.holdfast.v1.UpdateBackendsResponse;
import io.grpc.MethodDescriptor;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Receives the planners' reports on the health of backends, and lists the health states.
public final class BackendService extends BackendServiceGrpc.BackendServiceImplBase {

  /// The methods that the leader carries out.
  public static final List<MethodDescriptor<?, ?>> CHANGING =
      List.of(
          BackendServiceGrpc.getReportBackendsMethod(),
          BackendServiceGrpc.getUpdateBackendsMethod());

  private static final int PLANNERS_OF_CALLER = (int) Limit.PLANNERS.usual() / 2;

  private final Changes changes;
  private final Reads reads;
  private final ResponseHeaders headers;
  private final BackendHistory history;
  private final DefinedPools.Cache pools = new DefinedPools.Cache();

  public BackendService(
      Changes changes, Reads reads, ResponseHeaders headers, BackendHistory history) {
    this.changes = changes;
    this.reads = reads;
    this.headers = headers;
    this.history = history;
  }

  @Override
  public void reportBackends(
      ReportBackendsRequest request, StreamObserver<ReportBackendsResponse> observer) {
    Command.ReportBackends command = BackendMessages.command(request, CallerInterceptor.name());
    requireShare(command);
    var reported = changes.make(request, command, Outcome.BackendsReported.class);
    observer.onNext(
        BackendMessages.response(reported.after(), command.planner())
            .setHeader(reported.header())
            .build());
    observer.onCompleted();
  }

  @Override
  public void updateBackends(
      UpdateBackendsRequest request, StreamObserver<UpdateBackendsResponse> observer) {
    Command.ReportBackends command = BackendMessages.command(request, CallerInterceptor.name());
    var position = ChangedChecks.Position.parse(request.getPosition());
    requireShare(command);
    var reported = changes.make(request, command, Outcome.BackendsReported.class);
    State after = reported.after();
    observer.onNext(
        UpdateBackendsResponse.newBuilder()
            .setHeader(reported.header())
            .setAgreed(
                history.changedChecks().read(after, after.clock(), command.planner(), position))
            .build());
    observer.onCompleted();
  }

  @Override
  public void getAgreedHealth(
      GetAgreedHealthRequest request, StreamObserver<GetAgreedHealthResponse> observer) {
    String reporter = BackendMessages.reporter(request.getPlanner(), CallerInterceptor.name());
    var position = ChangedChecks.Position.parse(request.getPosition());
    ReadState moment = reads.at(request.getRead());
    var response = GetAgreedHealthResponse.newBuilder().setHeader(headers.of(moment));
    if (request.getVotesOnly()) {
      response.setVotes(
          OwnVotes.page(moment.state().verdicts(), reporter, request.getVotesAfter()));
    } else {
      response.setAgreed(
          history.changedChecks().read(moment.state(), moment.now(), reporter, position));
    }
    observer.onNext(response.build());
    observer.onCompleted();
  }

  /// Limits one caller to half of the planners, so that it leaves capacity for other callers.
  private void requireShare(Command.ReportBackends command) {
    String reporter = command.planner();
    var reports = changes.reports();
    String caller = Reporter.of(reporter).caller();
    long others =
        reports.byPlanner().keySet().stream()
            .filter(key -> !key.equals(reporter) && Reporter.of(key).caller().equals(caller))
            .count();
    if (!caller.isEmpty() && !command.backends().isEmpty() && others >= PLANNERS_OF_CALLER) {
      throw new Failure.OverLimit(
              "planners of " + caller,
              PLANNERS_OF_CALLER + " at a time",
              others + 1 + " with this",
              Optional.of(PlannerReport.VALID_FOR))
          .toException();
    }
  }

  @Override
  public void listBackends(
      ListBackendsRequest request, StreamObserver<ListBackendsResponse> observer) {
    Pagination page = Pagination.of(request);
    ReadState moment = reads.at(request.getRead());
    BackendList list = new BackendList(moment);
    var backends = select(list, request);
    var filled =
        page.fill(
            list.checksAfter(page.after().orElse("")),
            check -> check,
            check ->
                backends
                    .apply(check)
                    .map(backend ->
                        backend
                            .addAllChanges(
                                history.of(check).stream().map(BackendService::message).toList())
                            .build()));
    observer.onNext(
        ListBackendsResponse.newBuilder()
            .setHeader(headers.of(moment))
            .addAllBackends(filled.messages())
            .setNextPageToken(filled.nextToken())
            .build());
    observer.onCompleted();
  }

  private Function<String, Optional<Backend.Builder>> select(
      BackendList list, ListBackendsRequest request) {
    if (request.getName().isEmpty()) {
      return request.getZone().isEmpty()
          ? list.ofStore(pools)
          : list.ofZone(Names.read(Field.of("zone"), request.getZone()));
    }
    if (!request.getZone().isEmpty()) {
      throw Field.of("name").invalid("is given beside zone; give one of them");
    }
    return list.ofName(
        Names.endpoint(Field.of("name"), request.getName()), CallerInterceptor.name());
  }

  private static BackendChange message(BackendHistory.Change change) {
    return BackendChange.newBuilder()
        .setAt(TimeMessages.message(change.at()))
        .setDown(change.down())
        .build();
  }
}
