package dev.holdfast.agents.health;

import dev.holdfast.agents.health.CheckedBackends.Part;
import dev.holdfast.backend.PlannerReport;
import dev.holdfast.client.BrokenException;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.HoldfastException;
import dev.holdfast.client.InvalidInputException;
import dev.holdfast.client.NotPermittedException;
import dev.holdfast.client.OverLimitException;
import dev.holdfast.client.RefusedException;
import dev.holdfast.client.ThrottledException;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.AgreedHealth;
import dev.holdfast.v1.GetAgreedHealthRequest;
import dev.holdfast.v1.ReportBackendsRequest;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.ResponseHeader;
import dev.holdfast.v1.UpdateBackendsRequest;
import dev.holdfast.wanted.HealthCheck;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reports a planner's results to the store. It reads its stored report back, to send again what
/// the store has lost, and to check again what has not counted.
///
/// Each result names a revision of the store from before its checks. So the first checks wait for
/// one read of that revision; without it, the first failure of a backend would have to be repeated.
/// The same read returns the votes of the planner's earlier runs, which [Reachability] needs.
///
/// | if the store | the planner |
/// |---|---|
/// | takes the report | sends only changes, and reads only changes |
/// | is in a format without parts | sends whole reports, as far as one request holds them |
/// | has no space for new checks | reports trouble, and goes on with the checks that the store has |
/// | refuses the report, or does not answer | reports trouble, and tries again |
public final class ReportedHealth implements PoolHealth {

  /// How often an unchanged report is renewed: four times while it counts.
  static final Duration RENEWAL = PlannerReport.VALID_FOR.dividedBy(4);

  /// The time between writes of results that are not urgent, unless they fill a part.
  private static final Duration BATCH = Duration.ofMillis(500);

  /// After this time an exchange leaves further parts to the next one.
  private static final Duration LONG_EXCHANGE = Duration.ofMillis(200);

  private static final Duration AFTER_FAILURE = Duration.ofSeconds(1);

  /// Each refusal takes an entry in the audit log.
  static final Duration AFTER_REFUSAL = Duration.ofSeconds(15);

  private static final String FORMAT_NOT_YET = "format-not-yet";
  private static final Logger log = LoggerFactory.getLogger(ReportedHealth.class);

  private final HealthChecks checks;
  private final HoldfastClient client;
  private final String planner;
  private final LongSupplier nanos;
  private final long mostChecks;

  /// Held during an exchange. The lock of this object guards the rest, and is never held in a call.
  private final Object exchanging = new Object();

  private final CheckedBackends backends;
  private final Timer renewal = new Timer();

  private final Timer batch = new Timer();
  private final Timer retry = new Timer();
  private final Timer tryParts = new Timer();
  private final Timer restart = new Timer();
  private String position = "";
  private boolean hasMore;
  private boolean sendsWhole;
  private boolean isComplete;

  /// Whether the last call with new checks has reached a limit, and none without them has failed.
  private boolean lacksSpace;

  /// The routing policies whose checks start as soon as the store's revision has been read.
  private Optional<SortedTable<DomainName, List<Checked>>> waiting = Optional.empty();

  /// The whole report that the store has, if that is certain.
  private Optional<Part> storedWhole = Optional.empty();

  private Optional<String> trouble = Optional.empty();

  /// A deadline, which counts as expired until it is set.
  private final class Timer {
    private boolean isSet;
    private long endNanos;

    void set(Duration time) {
      isSet = true;
      endNanos = nanos.getAsLong() + time.toNanos();
    }

    long leftNanos() {
      return isSet ? Math.max(0, endNanos - nanos.getAsLong()) : 0;
    }

    boolean isOver() {
      return leftNanos() == 0;
    }
  }

  /// @param checks are closed with this object
  /// @param planner the name under which the store keeps the report
  public ReportedHealth(HealthChecks checks, HoldfastClient client, String planner) {
    this(checks, client, planner, System::nanoTime, Limit.CHECKS.usual());
  }

  ReportedHealth(
      HealthChecks checks,
      HoldfastClient client,
      String planner,
      LongSupplier nanos,
      long mostChecks) {
    this.checks = checks;
    this.client = client;
    this.planner = planner;
    this.nanos = nanos;
    this.mostChecks = mostChecks;
    this.backends = new CheckedBackends(checks, mostChecks);
    restart.set(PlannerReport.VALID_FOR);
    checks.listen(this::update);
  }

  @Override
  public synchronized void check(SortedTable<DomainName, List<Checked>> all) {
    if (backends.size() == 0) {
      waiting = Optional.of(all);
    } else {
      start(all);
    }
    notifyAll();
  }

  private void start(SortedTable<DomainName, List<Checked>> all) {
    boolean hasFitted = backends.unstarted() == 0;
    backends.check(all);
    if (hasFitted) {
      surplus().ifPresent(log::warn);
    }
  }

  @Override
  public synchronized void markComplete() {
    isComplete = true;
  }

  private synchronized void update(HealthCheck check) {
    backends.update(check);
    // Other results join a batch whose time is already awaited.
    if (backends.unsent() == 1 || untilCallNanos() == 0) {
      notifyAll();
    }
  }

  @Override
  public void exchange() {
    synchronized (exchanging) {
      try {
        if (locked(() -> lacksSpace && !retry.isOver())) {
          if (locked(backends::hasUrgentOfStored)) {
            send(locked(backends::nextPartOfStored));
          }
        } else if (locked(this::untilCallNanos) == 0) {
          callWithinLimits();
        }
      } catch (RefusedException
          | ThrottledException
          | OverLimitException
          | InvalidInputException
          | NotPermittedException refusal) {
        failed(refusal.getMessage(), AFTER_REFUSAL);
      } catch (HoldfastException failure) {
        failed(failure.getMessage(), AFTER_FAILURE);
      }
    }
  }

  /// New checks for which the store has no space must not delay the failover of the others.
  private void callWithinLimits() {
    try {
      call();
    } catch (OverLimitException | ThrottledException full) {
      if (locked(() -> sendsWhole || waiting.isPresent())) {
        throw full;
      }
      failed(full.getMessage(), AFTER_REFUSAL);
      send(locked(backends::nextPartOfStored));
      synchronized (this) {
        lacksSpace = true;
      }
    }
  }

  private void startWaitingChecks() {
    var request = GetAgreedHealthRequest.newBuilder().setPlanner(planner).setVotesOnly(true);
    try {
      do {
        var response = client.backends().agreed(request.build());
        checks.reached(response.getHeader().getRevision());
        checks.rememberVotes(response.getVotes().getUpList());
        checks.rememberVotes(response.getVotes().getDownList());
        request.setVotesAfter(response.getVotes().getNextAfter());
      } while (!request.getVotesAfter().isEmpty());
    } catch (BrokenException failure) {
      // A node without this method does not ask for the age of results.
      if (failure.code() != Status.Code.UNIMPLEMENTED) {
        throw failure;
      }
    }
    synchronized (this) {
      start(waiting.orElseThrow());
      waiting = Optional.empty();
    }
  }

  private void call() {
    if (locked(() -> waiting.isPresent())) {
      startWaitingChecks();
    }
    int size = locked(backends::size);
    if (locked(() -> !sendsWhole || tryParts.isOver()) && exchangeParts()) {
      succeeded();
    } else if (size > Limits.REPORTED_BACKENDS) {
      failed(
          "This planner has %d checks, and a report holds %d until all nodes run this release. Complete the upgrade"
              .formatted(size, Limits.REPORTED_BACKENDS),
          AFTER_REFUSAL);
    } else {
      exchangeWhole();
      succeeded();
    }
  }

  /// @return false if the cluster cannot take parts yet
  private boolean exchangeParts() {
    long start = nanos.getAsLong();
    try {
      do {
        if (locked(() -> sendsWhole || trouble.isPresent() || untilWriteNanos() == 0)) {
          send(locked(backends::nextPart));
        } else {
          read();
        }
      } while (locked(() -> hasMore || untilWriteNanos() == 0)
          && nanos.getAsLong() - start < LONG_EXCHANGE.toNanos());
      return true;
    } catch (RefusedException refusal) {
      if (!refusal.names(FORMAT_NOT_YET)) {
        throw refusal;
      }
    } catch (BrokenException failure) {
      if (failure.code() != Status.Code.UNIMPLEMENTED) {
        throw failure;
      }
    }
    synchronized (this) {
      sendsWhole = true;
      position = "";
      hasMore = false;
      tryParts.set(AFTER_REFUSAL);
    }
    return false;
  }

  private void send(Part part) {
    var response =
        client
            .backends()
            .update(
                UpdateBackendsRequest.newBuilder()
                    .setHeader(header())
                    .setPlanner(planner)
                    .addAllBackends(part.backends())
                    .addAllRemoved(part.removed())
                    .setPosition(locked(() -> position))
                    .build());
    synchronized (this) {
      sendsWhole = false;
      storedWhole = Optional.empty();
      renewal.set(RENEWAL);
      batch.set(BATCH);
      backends.sent(part);
      take(response.getHeader(), response.getAgreed());
    }
  }

  private void read() {
    GetAgreedHealthRequest request =
        GetAgreedHealthRequest.newBuilder()
            .setPlanner(planner)
            .setPosition(locked(() -> position))
            .build();
    var response = client.backends().agreed(request);
    take(response.getHeader(), response.getAgreed());
  }

  private synchronized void take(ResponseHeader header, AgreedHealth agreed) {
    checks.reached(header.getRevision());
    backends.take(agreed);
    position = agreed.getPosition();
    hasMore = agreed.getMore();

    // The votes of the last run count until this run has replaced them, as if it had not stopped.
    if (isComplete && waiting.isEmpty() && (backends.hasAllResults() || restart.isOver())) {
      backends.removeLeftOver();
    }
  }

  private void exchangeWhole() {
    Optional<Part> stored = locked(() -> storedWhole.filter(_ -> backends.unsent() == 0));
    Part whole = stored.orElseGet(() -> locked(backends::whole));
    synchronized (this) {
      // A call that fails may have replaced the report.
      storedWhole = Optional.empty();
    }
    // An empty report would withdraw the votes of a planner that has only restarted.
    if (!whole.backends().isEmpty() || !whole.removed().isEmpty()) {
      sendWhole(whole, stored.isPresent());
      synchronized (this) {
        storedWhole = Optional.of(whole);
        backends.sent(whole);
      }
    }
    synchronized (this) {
      renewal.set(RENEWAL);
      batch.set(BATCH);
    }
  }

  private void sendWhole(Part whole, boolean unchanged) {
    ReportBackendsRequest.Builder request =
        ReportBackendsRequest.newBuilder().setHeader(header()).setPlanner(planner);
    try {
      var response =
          client
              .backends()
              .report(
                  (unchanged
                          ? request.setUnchanged(true)
                          : request.addAllBackends(whole.backends()))
                      .build());
      checks.reached(response.getHeader().getRevision());
    } catch (RefusedException refusal) {
      if (unchanged && refusal.names(Rule.NO_BACKEND_REPORT)) {
        sendWhole(whole, false);
        return;
      }
      throw refusal;
    }
  }

  /// With a request id of its own, a call that reaches a limit fails at once. Otherwise the client
  /// would wait for free capacity, and so would each failover.
  private static RequestHeader header() {
    return RequestHeader.newBuilder().setRequestId(UUID.randomUUID().toString()).build();
  }

  private synchronized void succeeded() {
    retry.set(Duration.ZERO);
    lacksSpace = false;
    if (trouble.isPresent()) {
      log.info("The health of backends is reported again");
      trouble = Optional.empty();
    }
  }

  private synchronized void failed(String cause, Duration pause) {
    String text = "The health of backends could not be reported. " + cause;
    if (trouble.isEmpty()) {
      log.warn(text);
    }
    trouble = Optional.of(text);
    retry.set(pause);
    lacksSpace = false;
  }

  private long untilWriteNanos() {
    int unsent = backends.unsent();
    if (backends.hasUrgent() || unsent >= CheckedBackends.PART_BACKENDS) {
      return 0;
    }
    if (unsent > 0) {
      return backends.hasLastFirstResults() ? 0 : batch.leftNanos();
    }
    return backends.size() == 0 ? Long.MAX_VALUE : renewal.leftNanos();
  }

  private long untilCallNanos() {
    if (lacksSpace && backends.hasUrgentOfStored()) {
      return 0;
    }
    long untilRead = hasMore || waiting.isPresent() ? 0 : Long.MAX_VALUE;
    return trouble.isPresent() ? retry.leftNanos() : Math.min(untilRead, untilWriteNanos());
  }

  private synchronized <T> T locked(Supplier<T> value) {
    return value.get();
  }

  @Override
  public synchronized void awaitChange(Duration longest) throws InterruptedException {
    long start = System.nanoTime();
    while (true) {
      long left = Math.min(untilCallNanos(), longest.toNanos() - (System.nanoTime() - start));
      if (left <= 0) {
        return;
      }
      TimeUnit.NANOSECONDS.timedWait(this, left);
    }
  }

  @Override
  public synchronized Optional<String> trouble() {
    return trouble.or(this::surplus).or(checks::trouble);
  }

  private Optional<String> surplus() {
    return backends.unstarted() == 0
        ? Optional.empty()
        : Optional.of(
            "This planner skips some health checks, because it has %d checks, and a report holds %d. Divide the zones among more planners"
                .formatted(backends.size() + backends.unstarted(), mostChecks));
  }

  @Override
  public synchronized Map<DomainName, String> failedLookups() {
    return backends.failedLookups();
  }

  @Override
  public void close() {
    checks.close();
  }
}
