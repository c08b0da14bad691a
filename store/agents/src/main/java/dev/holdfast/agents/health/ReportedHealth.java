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
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.AgreedHealth;
import dev.holdfast.v1.GetAgreedHealthRequest;
import dev.holdfast.v1.ReportBackendsRequest;
import dev.holdfast.v1.ReportBackendsResponse;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.UpdateBackendsRequest;
import io.grpc.Status;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reports a planner's results to the store, and follows what most planners report. So all planners
/// choose the same addresses.
///
/// | if the store | the planner |
/// |---|---|
/// | takes the report | sends only changes, and reads only changes |
/// | is in a format without parts | sends whole reports, as far as one request holds them |
/// | refuses the report | follows its own results, and tries again |
/// | does not answer | keeps the last results, and tries again |
public final class ReportedHealth implements PoolHealth {

  /// How often an unchanged report is renewed: four times while it counts.
  static final Duration RENEWAL = PlannerReport.VALID_FOR.dividedBy(4);

  /// How often the results are read while other planners outvote this one: one of them may complete
  /// a majority at any time.
  static final Duration READ_WHILE_OUTVOTED = Duration.ofSeconds(1);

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
  private final Timer reading = new Timer();
  private final Timer batch = new Timer();
  private final Timer retry = new Timer();
  private final Timer tryParts = new Timer();
  private final Timer restart = new Timer();
  private String position = "";
  private boolean hasMore;
  private boolean sendsWhole;

  /// The whole report that the store has, if that is certain.
  private Optional<Part> storedWhole = Optional.empty();

  private Optional<String> trouble = Optional.empty();
  private Set<DomainName> changed = new HashSet<>();
  private volatile HealthResults results;

  /// Is over until it is set.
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
    this.backends = new CheckedBackends(checks);
    this.results = backends.results();
    restart.set(PlannerReport.VALID_FOR);
    checks.listen(this::update);
  }

  /// The text that stands for a check in reports, the same at all planners.
  public static String name(HealthCheck check) {
    String text = check.toString();
    if (text.length() <= Limits.CHECK) {
      return text;
    }
    Digest digest = Digest.ofContent(text.getBytes(StandardCharsets.UTF_8));
    return text.substring(0, Limits.CHECK / 2) + "... " + digest;
  }

  @Override
  public synchronized void check(SortedTable<DomainName, List<PooledRecordSet>> pools) {
    backends.check(pools);
    notifyAll();
  }

  private synchronized void update(HealthCheck check) {
    backends.update(check);
    // Other results join a batch whose time is already awaited.
    if (backends.unsent() == 1 || untilCallNanos() == 0 || backends.hasChangedOwners()) {
      notifyAll();
    }
  }

  @Override
  public void exchange(boolean confirm) {
    synchronized (exchanging) {
      try {
        if (shouldCall(confirm)) {
          call(confirm);
        }
      } catch (RefusedException
          | ThrottledException
          | OverLimitException
          | InvalidInputException
          | NotPermittedException refusal) {
        goAlone("the store refuses its report. " + refusal.getMessage());
      } catch (HoldfastException failure) {
        failed(failure);
      }
      publish();
    }
  }

  private synchronized boolean shouldCall(boolean confirm) {
    return untilCallNanos() == 0 || confirm && backends.size() > 0 && !backends.isAlone();
  }

  private void call(boolean confirm) {
    int size = locked(backends::size);
    if (size > mostChecks) {
      goAlone(
          "it has %d checks, and a report holds %d. Divide the zones among more planners"
              .formatted(size, mostChecks));
    } else if (locked(() -> !sendsWhole || tryParts.isOver()) && exchangeParts(confirm)) {
      succeeded();
    } else if (size > Limits.REPORTED_BACKENDS) {
      goAlone(
          ("it has %d checks, and a report holds %d until all nodes run this release. Complete"
                  + " the upgrade")
              .formatted(size, Limits.REPORTED_BACKENDS));
    } else {
      exchangeWhole();
      succeeded();
    }
  }

  /// A confirmation reads to the end, because the plan must follow all earlier reports.
  ///
  /// @return false if the cluster cannot take parts yet
  private boolean exchangeParts(boolean confirm) {
    long start = nanos.getAsLong();
    try {
      do {
        Optional<Part> part = nextPart(confirm);
        if (part.isPresent()) {
          send(part.get());
        } else {
          read();
        }
      } while (confirm
          ? locked(() -> hasMore)
          : locked(() -> hasMore || untilWriteNanos() == 0)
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

  /// Empty if a read is enough.
  private synchronized Optional<Part> nextPart(boolean confirm) {
    if (backends.isAlone() || sendsWhole) {
      return Optional.of(backends.nextPart(false));
    }
    boolean isDue = confirm ? backends.hasUrgent() || renewal.isOver() : untilWriteNanos() == 0;
    return isDue ? Optional.of(backends.nextPart(confirm)) : Optional.empty();
  }

  private void send(Part part) {
    AgreedHealth agreed =
        client
            .backends()
            .update(
                UpdateBackendsRequest.newBuilder()
                    .setHeader(header())
                    .setPlanner(planner)
                    .addAllBackends(part.backends())
                    .addAllRemoved(part.removed())
                    .setPosition(locked(() -> position))
                    .build())
            .getAgreed();
    synchronized (this) {
      sendsWhole = false;
      storedWhole = Optional.empty();
      renewal.set(RENEWAL);
      batch.set(BATCH);
      backends.sent(part);
      if (!backends.isAlone()) {
        take(agreed);
      } else if (!backends.hasUrgent() && backends.unsent() < CheckedBackends.PART_BACKENDS) {
        // Until here the report held older results than those that the planner has followed.
        backends.setAlone(false);
        position = "";
        hasMore = true;
      }
    }
  }

  private void read() {
    GetAgreedHealthRequest request =
        GetAgreedHealthRequest.newBuilder()
            .setPlanner(planner)
            .setPosition(locked(() -> position))
            .build();
    take(client.backends().agreed(request).getAgreed());
  }

  private synchronized void take(AgreedHealth agreed) {
    backends.take(agreed);
    position = agreed.getPosition();
    hasMore = agreed.getMore() || agreed.getExpiredReports();
    reading.set(READ_WHILE_OUTVOTED);
    // The votes of the last run count until this run has replaced them, as if it had not stopped.
    if (backends.hasAllResults() || restart.isOver()) {
      backends.removeLeftOver();
    }
    if (agreed.getExpiredReports()) {
      renewal.set(Duration.ZERO);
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
      ReportBackendsResponse response = sendWhole(whole, stored.isPresent());
      synchronized (this) {
        storedWhole = Optional.of(whole);
        backends.sent(whole);
        backends.take(whole, response);
      }
    }
    synchronized (this) {
      backends.setAlone(false);
      renewal.set(RENEWAL);
      batch.set(BATCH);
      reading.set(READ_WHILE_OUTVOTED);
    }
  }

  private ReportBackendsResponse sendWhole(Part whole, boolean unchanged) {
    ReportBackendsRequest.Builder request =
        ReportBackendsRequest.newBuilder().setHeader(header()).setPlanner(planner);
    try {
      return client
          .backends()
          .report(
              (unchanged ? request.setUnchanged(true) : request.addAllBackends(whole.backends()))
                  .build());
    } catch (RefusedException refusal) {
      if (unchanged && refusal.names(Rule.NO_BACKEND_REPORT)) {
        return sendWhole(whole, false);
      }
      throw refusal;
    }
  }

  /// With a request id of its own, a call that reaches a limit fails at once. Otherwise the client
  /// would wait for room, and so would each fail-over.
  private static RequestHeader header() {
    return RequestHeader.newBuilder().setRequestId(UUID.randomUUID().toString()).build();
  }

  private synchronized void succeeded() {
    retry.set(Duration.ZERO);
    if (trouble.isPresent() && !backends.isAlone()) {
      log.info("The health of backends is reported again");
      trouble = Optional.empty();
    }
  }

  private synchronized void goAlone(String reason) {
    String text = "This planner follows its own health checks alone, because " + reason;
    if (!backends.isAlone()) {
      log.warn(text);
    }
    trouble = Optional.of(text);
    backends.setAlone(true);
    retry.set(AFTER_REFUSAL);
  }

  private synchronized void failed(HoldfastException failure) {
    String text = "The health of backends could not be reported. " + failure.getMessage();
    if (trouble.isEmpty()) {
      log.warn(text);
    }
    trouble = Optional.of(text);
    retry.set(AFTER_FAILURE);
  }

  private synchronized void publish() {
    results = backends.results();
    changed.addAll(backends.takeChangedOwners());
  }

  private long untilWriteNanos() {
    int unsent = backends.unsent();
    if (backends.hasUrgent() || backends.isAlone() || unsent >= CheckedBackends.PART_BACKENDS) {
      return 0;
    }
    if (unsent > 0) {
      return backends.hasLastFirstResults() ? 0 : batch.leftNanos();
    }
    return backends.size() == 0 ? Long.MAX_VALUE : renewal.leftNanos();
  }

  private long untilCallNanos() {
    long untilRead = hasMore ? 0 : backends.isOutvoted() ? reading.leftNanos() : Long.MAX_VALUE;
    return trouble.isPresent() ? retry.leftNanos() : Math.min(untilRead, untilWriteNanos());
  }

  private synchronized <T> T locked(Supplier<T> value) {
    return value.get();
  }

  @Override
  public synchronized Set<DomainName> takeChanged() {
    Set<DomainName> taken = changed;
    changed = new HashSet<>();
    return taken;
  }

  @Override
  public HealthResults results() {
    return results;
  }

  @Override
  public synchronized void awaitChange(Duration longest) throws InterruptedException {
    long start = System.nanoTime();
    while (!backends.hasChangedOwners()) {
      long left = Math.min(untilCallNanos(), longest.toNanos() - (System.nanoTime() - start));
      if (left <= 0) {
        return;
      }
      TimeUnit.NANOSECONDS.timedWait(this, left);
    }
  }

  @Override
  public synchronized Optional<String> trouble() {
    return trouble.or(checks::trouble);
  }

  @Override
  public void close() {
    checks.close();
  }
}
