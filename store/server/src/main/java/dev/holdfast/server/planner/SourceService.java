package dev.holdfast.server.planner;

import dev.holdfast.access.Area;
import dev.holdfast.contract.Failure;
import dev.holdfast.contract.Limits;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.HeadMessages;
import dev.holdfast.mapping.Names;
import dev.holdfast.mapping.PlannerMessages;
import dev.holdfast.mapping.VersionMessages;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.sources.PlannerHeads;
import dev.holdfast.protocol.sources.SourceTransitions;
import dev.holdfast.protocol.sources.VersionOrder;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.call.CallerInterceptor;
import dev.holdfast.server.change.Changes;
import dev.holdfast.server.drift.CommitProgress;
import dev.holdfast.server.drift.HeadScan;
import dev.holdfast.server.drift.WaitingNames;
import dev.holdfast.server.read.Lookups;
import dev.holdfast.server.read.Pagination;
import dev.holdfast.server.read.ReadState;
import dev.holdfast.server.read.Reads;
import dev.holdfast.server.read.ResponseHeaders;
import dev.holdfast.server.translation.plan.SourceRequests;
import dev.holdfast.source.FilesSample;
import dev.holdfast.source.Membership;
import dev.holdfast.source.Offer;
import dev.holdfast.source.Source;
import dev.holdfast.v1.AcceptVersionsRequest;
import dev.holdfast.v1.AcceptVersionsResponse;
import dev.holdfast.v1.CheckCommitRequest;
import dev.holdfast.v1.CheckCommitResponse;
import dev.holdfast.v1.FindSourceRequest;
import dev.holdfast.v1.FindSourceResponse;
import dev.holdfast.v1.FollowHeadsRequest;
import dev.holdfast.v1.FollowHeadsResponse;
import dev.holdfast.v1.ForgetSourceRequest;
import dev.holdfast.v1.ForgetSourceResponse;
import dev.holdfast.v1.JoinSourceRequest;
import dev.holdfast.v1.JoinSourceResponse;
import dev.holdfast.v1.JudgeVersionsRequest;
import dev.holdfast.v1.JudgeVersionsResponse;
import dev.holdfast.v1.ListHeadsRequest;
import dev.holdfast.v1.ListHeadsResponse;
import dev.holdfast.v1.ListSourceNamesRequest;
import dev.holdfast.v1.ListSourceNamesResponse;
import dev.holdfast.v1.OfferVersionsRequest;
import dev.holdfast.v1.OfferVersionsResponse;
import dev.holdfast.v1.ReadOptions;
import dev.holdfast.v1.SetSourceBranchRequest;
import dev.holdfast.v1.SetSourceBranchResponse;
import dev.holdfast.v1.SourceServiceGrpc;
import io.grpc.MethodDescriptor;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// The calls with which planners follow and move the heads of their source, and operators accept
/// versions.
public final class SourceService extends SourceServiceGrpc.SourceServiceImplBase {

  /// The methods that the leader carries out.
  public static final List<MethodDescriptor<?, ?>> CHANGING =
      List.of(
          SourceServiceGrpc.getJoinSourceMethod(),
          SourceServiceGrpc.getOfferVersionsMethod(),
          SourceServiceGrpc.getAcceptVersionsMethod(),
          SourceServiceGrpc.getForgetSourceMethod(),
          SourceServiceGrpc.getSetSourceBranchMethod());

  private static final int ZONES_OF_EARLIER_PLANNERS = 10_000;

  private final Changes changes;
  private final Reads reads;
  private final ResponseHeaders headers;
  private final WaitingNames waiting;

  public SourceService(
      Changes changes, Reads reads, ResponseHeaders headers, WaitingNames waiting) {
    this.changes = changes;
    this.reads = reads;
    this.headers = headers;
    this.waiting = waiting;
  }

  @Override
  public void joinSource(JoinSourceRequest request, StreamObserver<JoinSourceResponse> observer) {
    var joined =
        changes.make(
            request,
            SourceRequests.join(request, CallerInterceptor.name()),
            Outcome.SourceJoined.class);
    observer.onNext(
        JoinSourceResponse.newBuilder()
            .setHeader(joined.header())
            .setSource(joined.outcome().source())
            .setCertain(joined.outcome().isCertain())
            .build());
    observer.onCompleted();
  }

  @Override
  public void findSource(FindSourceRequest request, StreamObserver<FindSourceResponse> observer) {
    FilesSample files = VersionMessages.sample(request.getFiles());
    ReadState moment = reads.at(request.getRead());
    State state = moment.state();
    Predicate<DomainName> isReadable = Lookups.readable(state);
    var response = FindSourceResponse.newBuilder().setHeader(headers.of(moment));
    Predicate<String> isVisible =
        source ->
            state.sources().of(source).anyMatch(it -> PreviewedVersions.isVisible(it, isReadable));
    Optional<Membership> found =
        request.getSource().isEmpty()
            ? SourceTransitions.find(
                state,
                new FilesSample(
                    files.directory(),
                    files.location(),
                    files.names().stream().filter(isReadable).toList(),
                    files.total()),
                isVisible)
            : Optional.of(VersionMessages.sourceName(Field.of("source"), request.getSource()))
                .filter(isVisible)
                .map(it -> new Membership(it, true));
    found.ifPresent(it ->
        response
            .setSource(it.source())
            .setCertain(it.isCertain())
            .addAllHeadCommits(PreviewedVersions.headCommits(state, it.source(), isReadable)));
    found
        .map(it -> state.sources().byName().get(it.source()))
        .flatMap(Source::branch)
        .map(HeadMessages::message)
        .ifPresent(response::setBranch);
    observer.onNext(response.build());
    observer.onCompleted();
  }

  @Override
  public void followHeads(
      FollowHeadsRequest request, StreamObserver<FollowHeadsResponse> observer) {
    String caller = CallerInterceptor.name();
    Pagination page = Pagination.of(request);
    Optional<DomainName> after = page.afterAs(DomainName::of);
    long revision =
        Field.of("after_revision").number(request.getAfterRevision(), 0, Long.MAX_VALUE);
    ReadState moment = reads.at(ReadOptions.getDefaultInstance());
    PlannerHeads heads =
        request.getPlanner().isEmpty()
            ? PlannerHeads.ofSource(
                moment.state(),
                caller,
                VersionMessages.sourceName(Field.of("source"), request.getSource()),
                revision)
            : PlannerHeads.read(
                moment.state(),
                PlannerMessages.optionalKey(request.getPlanner(), caller),
                revision);
    var filled =
        page.fill(
            heads.changed().stream()
                .dropWhile(it -> after.isPresent() && it.zone().compareTo(after.get()) <= 0)
                .iterator(),
            it -> it.zone().toString(),
            it -> Optional.of(HeadMessages.message(it)));
    var response =
        FollowHeadsResponse.newBuilder()
            .setHeader(headers.of(moment))
            .addAllHeads(filled.messages())
            .setHeadCount(heads.total())
            .setStoresSoas(heads.storesSoas())
            .setNextPageToken(filled.nextToken());
    heads.membership().ifPresent(it -> response.setSource(it.source()).setCertain(it.isCertain()));
    heads.branch().map(HeadMessages::message).ifPresent(response::setBranch);
    heads.ofEarlierPlanners().stream()
        .limit(after.isEmpty() ? ZONES_OF_EARLIER_PLANNERS : 0)
        .forEach(it -> response.addZonesOfEarlierPlanners(it.toString()));
    observer.onNext(response.build());
    observer.onCompleted();
  }

  @Override
  public void judgeVersions(
      JudgeVersionsRequest request, StreamObserver<JudgeVersionsResponse> observer) {
    String caller = CallerInterceptor.name();
    Offer offer = HeadMessages.offer(request.getOffer(), caller);
    ReadState moment = reads.at(ReadOptions.getDefaultInstance());
    State state = moment.state().at(moment.now());
    observer.onNext(
        JudgeVersionsResponse.newBuilder()
            .setHeader(headers.of(moment))
            .addAllStandings(
                offer.zones().stream()
                    .map(VersionOrder.judging(state, caller, offer))
                    .map(HeadMessages::message)
                    .toList())
            .build());
    observer.onCompleted();
  }

  @Override
  public void offerVersions(
      OfferVersionsRequest request, StreamObserver<OfferVersionsResponse> observer) {
    var offered =
        changes.make(
            request,
            new Command.OfferVersions(
                HeadMessages.offer(request.getOffer(), CallerInterceptor.name())),
            Outcome.VersionsOffered.class);
    observer.onNext(
        OfferVersionsResponse.newBuilder()
            .setHeader(offered.header())
            .setRefusedCount(offered.outcome().refused())
            .build());
    observer.onCompleted();
  }

  @Override
  public void listSourceNames(
      ListSourceNamesRequest request, StreamObserver<ListSourceNamesResponse> observer) {
    String source = VersionMessages.sourceName(Field.of("source"), request.getSource());
    DomainName zone = Names.read(Field.of("zone"), request.getZone());
    boolean isFirst = request.getAfter().isEmpty();
    DomainName from = isFirst ? zone : Names.read(Field.of("after"), request.getAfter());
    ReadState moment = reads.at(request.getRead());
    List<String> names =
        moment
            .state()
            .sources()
            .find(source, zone)
            .map(
                it -> (request.getLeft() ? it.marks() : it.names()).tailMap(from, isFirst).keySet())
            .orElse(Set.of())
            .stream()
            .filter(Lookups.readable(moment.state()))
            .limit(Limits.NAMES_PER_CALL)
            .map(DomainName::toString)
            .toList();
    observer.onNext(
        ListSourceNamesResponse.newBuilder()
            .setHeader(headers.of(moment))
            .addAllNames(names)
            .setLast(names.size() < Limits.NAMES_PER_CALL ? "" : names.getLast())
            .build());
    observer.onCompleted();
  }

  @Override
  public void listHeads(ListHeadsRequest request, StreamObserver<ListHeadsResponse> observer) {
    Optional<String> source = SourceRequests.optionalName(request.getSource());
    Optional<DomainName> zone = SourceRequests.optionalZone(request.getZone());
    Pagination page = Pagination.of(request);
    Optional<HeadScan.Place> after = page.afterAs(HeadScan.Place::parse);
    ReadState moment = reads.at(request.getRead());
    HeadScan heads = HeadScan.of(waiting, moment.state(), moment.now(), zone);
    NavigableSet<HeadScan.Place> places = heads.places();
    places.removeIf(
        heads
            .visibleTo(CallerInterceptor.name())
            .and(it -> source.map(it.source()::equals).orElse(true))
            .negate());
    if (places.isEmpty()) {
      zone.filter(Lookups.readable(moment.state()))
          .ifPresent(apex -> PlannerService.requireZone(moment.state(), apex));
      if (source.isPresent()) {
        throw new Failure.NotFound(
                Rule.NO_SUCH_SOURCE,
                "There is no source %s%s that you may read; 'holdfast source list' shows the sources"
                    .formatted(source.get(), zone.map(it -> " in zone " + it).orElse("")))
            .toException();
      }
    }
    var filled =
        page.fill(
            after.map(last -> places.tailSet(last, false)).orElse(places).iterator(),
            HeadScan.Place::text,
            it -> Optional.of(heads.message(it)));
    observer.onNext(
        ListHeadsResponse.newBuilder()
            .setHeader(headers.of(moment))
            .addAllHeads(filled.messages())
            .setNextPageToken(filled.nextToken())
            .setPartial(
                !Permissions.mayRead(moment.state(), CallerInterceptor.name(), Area.store()))
            .build());
    observer.onCompleted();
  }

  /// An unknown source or zone is no error, because the commit may bring it.
  @Override
  public void checkCommit(
      CheckCommitRequest request, StreamObserver<CheckCommitResponse> observer) {
    Optional<DomainName> zone = SourceRequests.optionalZone(request.getZone());
    ReadState moment = reads.at(request.getRead());
    HeadScan heads = HeadScan.of(waiting, moment.state(), moment.now(), zone);
    observer.onNext(
        new CommitProgress(heads, request, CallerInterceptor.name())
            .response()
            .setHeader(headers.of(moment))
            .build());
    observer.onCompleted();
  }

  @Override
  public void acceptVersions(
      AcceptVersionsRequest request, StreamObserver<AcceptVersionsResponse> observer) {
    changes.acknowledge(
        request,
        SourceRequests.accept(request),
        observer,
        AcceptVersionsResponse.getDefaultInstance());
  }

  @Override
  public void forgetSource(
      ForgetSourceRequest request, StreamObserver<ForgetSourceResponse> observer) {
    var forgotten =
        changes.make(request, SourceRequests.forget(request), Outcome.SourceForgotten.class);
    observer.onNext(
        ForgetSourceResponse.newBuilder()
            .setHeader(forgotten.header())
            .setZoneCount(forgotten.outcome().zones())
            .build());
    observer.onCompleted();
  }

  @Override
  public void setSourceBranch(
      SetSourceBranchRequest request, StreamObserver<SetSourceBranchResponse> observer) {
    var set =
        changes.make(request, SourceRequests.setBranch(request), Outcome.SourceBranchSet.class);
    observer.onNext(
        SetSourceBranchResponse.newBuilder()
            .setHeader(set.header())
            .setFormerBranch(set.outcome().former())
            .build());
    observer.onCompleted();
  }
}
