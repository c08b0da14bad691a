package dev.holdfast.server.planner;

import dev.holdfast.contract.Limits;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.Names;
import dev.holdfast.mapping.PlannerMessages;
import dev.holdfast.protocol.reports.LiveNames;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.call.CallerInterceptor;
import dev.holdfast.server.change.Changes;
import dev.holdfast.server.read.Lookups;
import dev.holdfast.server.read.Pagination;
import dev.holdfast.server.read.ReadState;
import dev.holdfast.server.read.Reads;
import dev.holdfast.server.read.ResponseHeaders;
import dev.holdfast.server.translation.plan.RetirementMessages;
import dev.holdfast.v1.ListLiveNamesRequest;
import dev.holdfast.v1.ListLiveNamesResponse;
import dev.holdfast.v1.ListRetirementsRequest;
import dev.holdfast.v1.ListRetirementsResponse;
import dev.holdfast.v1.ReportOrphansRequest;
import dev.holdfast.v1.ReportOrphansResponse;
import dev.holdfast.v1.RetirementPermission;
import dev.holdfast.v1.RetirementServiceGrpc;
import dev.holdfast.v1.SetRetirementRequest;
import dev.holdfast.v1.SetRetirementResponse;
import dev.holdfast.zone.Zone;
import io.grpc.MethodDescriptor;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Sets and lists the standing permissions to retire names, and takes the planners' orphans.
public final class RetirementService extends RetirementServiceGrpc.RetirementServiceImplBase {

  /// The methods that the leader carries out.
  public static final List<MethodDescriptor<?, ?>> CHANGING =
      List.of(
          RetirementServiceGrpc.getSetRetirementMethod(),
          RetirementServiceGrpc.getReportOrphansMethod());

  private final Changes changes;
  private final Reads reads;
  private final ResponseHeaders headers;

  public RetirementService(Changes changes, Reads reads, ResponseHeaders headers) {
    this.changes = changes;
    this.reads = reads;
    this.headers = headers;
  }

  @Override
  public void setRetirement(
      SetRetirementRequest request, StreamObserver<SetRetirementResponse> observer) {
    Command command =
        new Command.SetRetirement(
            Names.read(Field.of("suffix"), request.getSuffix()),
            request.hasTerms()
                ? Optional.of(RetirementMessages.terms(request.getTerms()))
                : Optional.empty());
    changes.acknowledge(request, command, observer, SetRetirementResponse.getDefaultInstance());
  }

  @Override
  public void listRetirements(
      ListRetirementsRequest request, StreamObserver<ListRetirementsResponse> observer) {
    Pagination page = Pagination.of(request);
    Optional<DomainName> after = page.afterAs(DomainName::of);
    ReadState moment = reads.at(request.getRead());
    Predicate<DomainName> isReadable = Lookups.readable(moment.state());
    NavigableMap<DomainName, RetirementPermission> all = new TreeMap<>();
    for (Zone zone : moment.state().zones().all()) {
      zone.settings().retirements().stream()
          .filter(it -> isReadable.test(it.suffix()))
          .forEach(it ->
              all.put(it.suffix(), RetirementMessages.permission(zone.name(), it, moment.now())));
    }
    var filled =
        page.fill(
            after.map(last -> all.tailMap(last, false)).orElse(all).values().iterator(),
            RetirementPermission::getSuffix,
            Optional::of);
    observer.onNext(
        ListRetirementsResponse.newBuilder()
            .setHeader(headers.of(moment))
            .addAllPermissions(filled.messages())
            .setNextPageToken(filled.nextToken())
            .build());
    observer.onCompleted();
  }

  @Override
  public void listLiveNames(
      ListLiveNamesRequest request, StreamObserver<ListLiveNamesResponse> observer) {
    DomainName zone = Names.read(Field.of("zone"), request.getZone());
    Optional<DomainName> after =
        Optional.of(request.getAfter())
            .filter(it -> !it.isEmpty())
            .map(it -> Names.read(Field.of("after"), it));
    ReadState moment = reads.at(request.getRead());
    LiveNames names =
        LiveNames.read(
            moment.state(), zone, after, Limits.NAMES_PER_CALL, Lookups.readable(moment.state()));
    observer.onNext(
        ListLiveNamesResponse.newBuilder()
            .setHeader(headers.of(moment))
            .addAllPlanned(texts(names.planned()))
            .addAllSubmitted(texts(names.submitted()))
            .addAllOthers(texts(names.others()))
            .addAllOnParentSide(texts(names.onParentSide()))
            .setHasOrphans(names.hasOrphans())
            .setLast(names.last().map(DomainName::toString).orElse(""))
            .build());
    observer.onCompleted();
  }

  @Override
  public void reportOrphans(
      ReportOrphansRequest request, StreamObserver<ReportOrphansResponse> observer) {
    Command command =
        new Command.ReportOrphans(
            PlannerMessages.key(request.getPlanner(), CallerInterceptor.name()),
            RetirementMessages.report(request.getOrphans()));
    var reported = changes.make(request, command, Outcome.OrphansReported.class);
    var response =
        ReportOrphansResponse.newBuilder()
            .setHeader(reported.header())
            .addAllRetired(texts(reported.outcome().retired()))
            .addAllSettled(texts(reported.outcome().settled()));
    Instant now = reported.after().clock();
    reported
        .outcome()
        .nextDue()
        .ifPresent(at ->
            response.setNextDueIn(
                TimeMessages.message(at.isAfter(now) ? Duration.between(now, at) : Duration.ZERO)));
    observer.onNext(response.build());
    observer.onCompleted();
  }

  private static List<String> texts(List<DomainName> names) {
    return names.stream().map(DomainName::toString).toList();
  }
}
