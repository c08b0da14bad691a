package dev.holdfast.server.control;

import dev.holdfast.access.Access;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.contract.Failure;
import dev.holdfast.contract.Limits;
import dev.holdfast.dns.view.ZoneViews;
import dev.holdfast.drain.Drain;
import dev.holdfast.drain.Drains;
import dev.holdfast.endpoint.Change;
import dev.holdfast.mapping.Field;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.replica.Replica;
import dev.holdfast.server.call.CallerInterceptor;
import dev.holdfast.server.call.ResponseStream;
import dev.holdfast.server.call.SerialExecutor;
import dev.holdfast.server.change.Changes;
import dev.holdfast.server.drift.DrainScan;
import dev.holdfast.server.drift.DrainScopes;
import dev.holdfast.server.drift.WaitingNames;
import dev.holdfast.server.effect.ActionCommands;
import dev.holdfast.server.read.Pagination;
import dev.holdfast.server.read.ReadState;
import dev.holdfast.server.read.Reads;
import dev.holdfast.server.read.ResponseHeaders;
import dev.holdfast.server.translation.control.DrainMessages;
import dev.holdfast.server.watch.AuditSignal;
import dev.holdfast.v1.DrainInForce;
import dev.holdfast.v1.DrainRequest;
import dev.holdfast.v1.DrainResponse;
import dev.holdfast.v1.DrainServiceGrpc;
import dev.holdfast.v1.ListDrainsRequest;
import dev.holdfast.v1.ListDrainsResponse;
import dev.holdfast.v1.ReadOptions;
import dev.holdfast.v1.SurveyDrainRequest;
import dev.holdfast.v1.SurveyDrainResponse;
import dev.holdfast.v1.UndrainRequest;
import dev.holdfast.v1.UndrainResponse;
import dev.holdfast.v1.WatchDrainsRequest;
import dev.holdfast.v1.WatchDrainsResponse;
import dev.holdfast.zone.NameState;
import io.grpc.MethodDescriptor;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// Starts, ends, lists, watches and scans drains.
public final class DrainService extends DrainServiceGrpc.DrainServiceImplBase {

  /// The methods that the leader carries out.
  public static final List<MethodDescriptor<?, ?>> CHANGING =
      List.of(DrainServiceGrpc.getDrainMethod(), DrainServiceGrpc.getUndrainMethod());

  private static final Duration RETRY_AFTER = Duration.ofMillis(200);

  private final Changes changes;
  private final Reads reads;
  private final ResponseHeaders headers;
  private final Replica replica;
  private final AuditSignal auditSignal;
  private final WaitingNames waiting;
  private final Supplier<ZoneViews> views;
  private final Duration bookmarkInterval;

  public DrainService(
      Changes changes,
      Reads reads,
      ResponseHeaders headers,
      Replica replica,
      AuditSignal audit,
      WaitingNames waiting,
      Supplier<ZoneViews> views,
      Duration bookmarkInterval) {
    this.views = views;
    this.changes = changes;
    this.reads = reads;
    this.headers = headers;
    this.replica = replica;
    this.auditSignal = audit;
    this.waiting = waiting;
    this.bookmarkInterval = bookmarkInterval;
  }

  @Override
  public void drain(DrainRequest request, StreamObserver<DrainResponse> observer) {
    if (request.getHeader().getReason().isBlank()) {
      throw Field.of("header.reason").invalid("is missing; the list of drains shows it");
    }
    var drained =
        changes.make(
            request, ActionCommands.drain(request, changes.state()), Outcome.Drained.class);
    long id = drained.outcome().drain();
    observer.onNext(
        DrainResponse.newBuilder()
            .setHeader(drained.header())
            .setDrain(
                drained
                    .after()
                    .drains()
                    .find(id)
                    .map(drain -> DrainMessages.drain(drain, drain.scopes()))
                    .orElseGet(() -> DrainInForce.newBuilder().setId(id).build()))
            .build());
    observer.onCompleted();
  }

  @Override
  public void undrain(UndrainRequest request, StreamObserver<UndrainResponse> observer) {
    changes.acknowledge(
        request, DrainMessages.undrain(request), observer, UndrainResponse.getDefaultInstance());
  }

  @Override
  public void listDrains(ListDrainsRequest request, StreamObserver<ListDrainsResponse> observer) {
    Pagination page = Pagination.of(request);
    long after = page.afterAs(Long::valueOf).orElse(0L);
    ReadState moment = reads.at(request.getRead());
    State state = moment.state();
    List<Scope> readable = DrainScopes.scopesOf(state, CallerInterceptor.name(), Role.READER);
    var filled =
        page.fill(
            state.drains().inForce(moment.now()).stream()
                .filter(drain ->
                    drain.id() > after && !DrainScopes.visible(drain, readable, state).isEmpty())
                .iterator(),
            drain -> Long.toString(drain.id()),
            drain ->
                Optional.of(
                    DrainMessages.drain(drain, DrainScopes.visible(drain, readable, state))));
    observer.onNext(
        ListDrainsResponse.newBuilder()
            .setHeader(headers.of(moment))
            .addAllDrains(filled.messages())
            .setNextPageToken(filled.nextToken())
            .build());
    observer.onCompleted();
  }

  @Override
  public void surveyDrain(
      SurveyDrainRequest request, StreamObserver<SurveyDrainResponse> observer) {
    boolean isPreview = request.getId() == 0;
    if (!isPreview
        && (request.getNetworksCount() + request.getScopesCount() > 0 || request.getForce())) {
      throw Field.of("id").invalid("cannot be set together with networks, scopes or force");
    }
    Pagination page = Pagination.of(request);
    Optional<DrainScan.Place> after = page.afterAs(DrainScan.Place::parse);
    ReadState moment = reads.at(request.getRead());
    State state = moment.state();
    List<Scope> readable = DrainScopes.scopesOf(state, CallerInterceptor.name(), Role.READER);
    var response = SurveyDrainResponse.newBuilder().setHeader(headers.of(moment));
    Drain drain = isPreview ? previewed(request, moment) : find(request.getId(), moment, readable);
    response.setDrain(
        isPreview
            ? DrainMessages.preview(drain)
            : DrainMessages.drain(drain, DrainScopes.visible(drain, readable, state)));
    // Other calls must not wait behind a scan of the whole store.
    SerialExecutor.pass();
    var scan = new DrainScan(waiting, state, moment.now(), drain, readable, views.get());
    List<NameState> names =
        scan.remaining(after, after.isEmpty() ? Integer.MAX_VALUE : page.size() + 1);
    if (after.isEmpty()) {
      response.setSummary(scan.summary(names, request.getProgressOnly()));
    }
    var filled =
        page.fill(
            request.getProgressOnly() ? List.<NameState>of().iterator() : names.iterator(),
            name -> DrainScan.Place.of(name).text(),
            name -> Optional.of(scan.message(name)));
    observer.onNext(
        response.addAllNames(filled.messages()).setNextPageToken(filled.nextToken()).build());
    observer.onCompleted();
  }

  private static Drain previewed(SurveyDrainRequest request, ReadState moment) {
    return new Drain(
        0,
        DrainMessages.networks(request.getNetworksList()),
        ActionCommands.requestedScopes(request.getScopesList(), moment.state()),
        Optional.empty(),
        new Change(CallerInterceptor.name(), "", moment.now(), moment.state().revision()),
        request.getForce());
  }

  private static Drain find(long id, ReadState moment, List<Scope> readable) {
    return moment.state().drains().inForce(moment.now()).stream()
        .filter(drain ->
            drain.id() == id && !DrainScopes.visible(drain, readable, moment.state()).isEmpty())
        .findFirst()
        .orElseThrow(() ->
            new Failure.NotFound(
                    Rule.NO_SUCH_DRAIN,
                    "Drain %s is not in force: it has ended or expired, or never existed. 'holdfast drains' lists the drains"
                        .formatted(Long.toUnsignedString(id)))
                .toException());
  }

  @Override
  public void watchDrains(
      WatchDrainsRequest request, StreamObserver<WatchDrainsResponse> observer) {
    // The first message must not be older than the call.
    reads.at(ReadOptions.getDefaultInstance());
    String caller = CallerInterceptor.name();
    ResponseStream.start("WatchDrains", observer, out -> new DrainWatch(caller, out).follow());
  }

  /// One watch. Every command has an audit entry, so the signal of the audit log wakes it.
  private final class DrainWatch {

    private final String caller;
    private final ResponseStream<WatchDrainsResponse> out;

    /// The parts of the state from which `ids` were computed.
    private Drains drains = Drains.NONE;

    private Access access = Access.NONE;
    private Set<DomainName> apexes = Set.of();
    private List<Long> ids = List.of();
    private Instant nextExpiry = Instant.MAX;
    private long dueNanos = System.nanoTime();

    DrainWatch(String caller, ResponseStream<WatchDrainsResponse> out) {
      this.caller = caller;
      this.out = out;
    }

    void follow() {
      while (out.isOpen()) {
        long sequence = sendChanges();
        Duration wait = Duration.ofNanos(dueNanos - System.nanoTime());
        Instant now = replica.clock().now();
        auditSignal.after(
            sequence,
            nextExpiry.isBefore(now.plus(wait)) ? Duration.between(now, nextExpiry) : wait);
        if (auditSignal.isClosed()) {
          throw unavailable("is being shut down");
        }
      }
    }

    /// @return the sequence of the last audit entry in the state that was read
    private long sendChanges() {
      State state = replica.applied().state();
      Instant clock = replica.clock().now();
      Instant now = clock.isAfter(state.clock()) ? clock : state.clock();
      List<Long> before = ids;
      if (state.drains() != drains
          || state.access() != access
          || state.zones().apexes() != apexes
          || !now.isBefore(nextExpiry)) {
        update(state, now);
      }
      if (!ids.equals(before) || System.nanoTime() - dueNanos >= 0) {
        if (replica.standing().sinceLeader().compareTo(Limits.BOOKMARK_INTERVAL) > 0) {
          throw unavailable("has no contact with a leader");
        }
        out.send(
            WatchDrainsResponse.newBuilder().setRevision(state.revision()).addAllIds(ids).build());
        dueNanos = System.nanoTime() + bookmarkInterval.toNanos();
      }
      return state.audit().last();
    }

    private void update(State state, Instant now) {
      drains = state.drains();
      access = state.access();
      apexes = state.zones().apexes();
      List<Scope> readable = DrainScopes.scopesOf(state, caller, Role.READER);
      List<Drain> found =
          drains.inForce(now).stream()
              .filter(drain -> !DrainScopes.visible(drain, readable, state).isEmpty())
              .toList();
      ids = found.stream().map(Drain::id).toList();
      nextExpiry =
          found.stream()
              .flatMap(drain -> drain.until().stream())
              .min(Comparator.naturalOrder())
              .orElse(Instant.MAX);
    }

    private RuntimeException unavailable(String why) {
      return new Failure.Unavailable(
              "Node %s %s; watch the drains at another node"
                  .formatted(replica.standing().node(), why),
              RETRY_AFTER)
          .toException();
    }
  }
}
