package dev.holdfast.chaos.comparison;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import dev.holdfast.chaos.cluster.ProcessStatus;
import dev.holdfast.chaos.measure.Comparison;
import dev.holdfast.chaos.measure.Comparison.Quantity;
import dev.holdfast.chaos.measure.Rounds;
import dev.holdfast.chaos.measure.WrongResultException;
import dev.holdfast.cli.load.Load;
import dev.holdfast.cli.load.LoadOptions;
import dev.holdfast.cli.load.LoadReport;
import dev.holdfast.cli.load.Mix;
import dev.holdfast.cli.load.Target;
import dev.holdfast.cli.load.Values;
import dev.holdfast.cli.load.Work;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// Measures Holdfast and etcd in turn. In each round, etcd is measured first.
public final class StoreComparison {

  /// @param rounds how many rounds are measured
  /// @param warmUp how long each store is written to before the first round
  /// @param measured how long each load is measured
  /// @param failOvers how often each store loses its leader
  /// @param electionTimeout the shortest time that a follower waits for a silent leader; the
  ///   longest is twice as long
  public record Options(
      int rounds, Duration warmUp, Duration measured, int failOvers, Duration electionTimeout) {

    public static final Options DEFAULT =
        new Options(5, Duration.ofSeconds(45), Duration.ofSeconds(6), 5, Duration.ofSeconds(1));
  }

  private static final int KEYS = 10_000;
  private static final int MANY_KEYS = 100_000;
  private static final int VALUE_BYTES = 256;
  private static final int IN_FLIGHT = 256;
  private static final Duration FIRST = Duration.ofSeconds(15);
  private static final Duration UNCOUNTED = Duration.ofSeconds(1);
  private static final int MAX_STARTS = 3;
  private static final String RATE = "/s";

  private static final Quantity WRITES = new Quantity("durable writes, 256 in flight, 256 B", RATE);
  private static final Quantity WRITE_TAIL = new Quantity("durable writes, p99 latency", "ms");
  private static final Quantity SINGLE = new Quantity("one write at a time, median", "ms");
  private static final Quantity READS = new Quantity("linearizable reads, 256 in flight", RATE);
  private static final Quantity LOCAL_READS = new Quantity("local reads, 256 in flight", RATE);
  private static final Quantity PUBLISHING =
      new Quantity("10 000 record sets, a plan or transactions of 128", RATE);
  private static final Quantity FAIL_OVER =
      new Quantity("failover, to the next acknowledged write", "s");
  private static final Quantity MEMORY =
      new Quantity("resident memory at 100 000 record sets, a member", "MiB");
  private static final Quantity FIRST_WRITES =
      new Quantity("writes in the first 15 s after a start", RATE);

  /// The released names by which scripts find these rows in JSON.
  private static final Map<Quantity, String> JSON_NAMES =
      Map.of(
          WRITE_TAIL, "their 99th percentile",
          FAIL_OVER, "fail-over, to the next acknowledged write");

  private final Options options;
  private final Rounds rounds;
  private final Comparison results;

  private StoreComparison(Options options, PrintWriter progress) {
    this.options = options;
    this.rounds = new Rounds(progress);
    this.results = new Comparison("holdfast", "etcd", rounds);
  }

  /// Starts both clusters, runs the comparison, and stops them.
  ///
  /// @param progress receives each figure when it is measured
  public static Comparison run(Options options, PrintWriter progress) throws InterruptedException {
    StoreComparison comparison = new StoreComparison(options, progress);
    try (ComparedStore theirs = new Etcd(options.electionTimeout());
        ComparedStore ours = new Holdfast(options.electionTimeout())) {
      comparison.run(theirs, ours);
    }
    // The starts come last. By then the JVM has optimised the client, so it slows down neither
    // store.
    comparison.starts();
    return comparison.results;
  }

  /// The results as `holdfast bench against-etcd --json` prints them.
  ///
  /// The keys `goal` and `reached` are deprecated, and stay because scripts may read them. They
  /// only state whether Holdfast did at least as well as etcd.
  public static JsonArray json(Comparison results) {
    Gson gson = new Gson();
    JsonArray rows = new JsonArray();
    for (Comparison.Row row : results.rows()) {
      boolean moreIsBetter = row.quantity().unit().equals(RATE);
      double ratio = row.ratios().median();
      JsonObject json = new JsonObject();
      json.addProperty("work", JSON_NAMES.getOrDefault(row.quantity(), row.quantity().name()));
      json.addProperty("unit", row.quantity().unit());
      json.addProperty("goal", moreIsBetter ? ">= 1.0" : "<= 1.0");
      json.add("holdfast", gson.toJsonTree(row.ours().values()));
      json.add("etcd", gson.toJsonTree(row.theirs().values()));
      json.addProperty("median_ratio", ratio);
      json.addProperty("reached", moreIsBetter ? ratio >= 1 : ratio <= 1);
      rows.add(json);
    }
    return rows;
  }

  private void starts() throws InterruptedException {
    rounds.repeat(
        "start",
        Math.min(options.rounds(), MAX_STARTS),
        _ ->
            both(
                FIRST_WRITES,
                firstWrites(new Etcd(options.electionTimeout())),
                firstWrites(new Holdfast(options.electionTimeout()))));
  }

  /// Measures the rate of writes of a cluster that has just become ready, and stops that cluster.
  private static double firstWrites(ComparedStore started) throws InterruptedException {
    try (started;
        Target target = started.connect()) {
      target.prepare(new Values(VALUE_BYTES), 1);
      return load(target, Work.WRITE, IN_FLIGHT, Duration.ZERO, FIRST).perSecond();
    }
  }

  private void run(ComparedStore theirs, ComparedStore ours) throws InterruptedException {
    for (ComparedStore each : List.of(theirs, ours)) {
      rounds.log("%s: warming up", each.name());
      warmUp(each);
    }
    rounds.repeat(
        "round",
        options.rounds(),
        round -> {
          loads(theirs, ours);
          both(PUBLISHING, publishing(theirs, round), publishing(ours, round));
        });
    memory(theirs, ours);
    rounds.repeat(
        "failover",
        options.failOvers(),
        _ -> both(FAIL_OVER, seconds(theirs.failOver()), seconds(ours.failOver())));
  }

  private void warmUp(ComparedStore each) throws InterruptedException {
    try (Target target = each.connect()) {
      target.prepare(new Values(VALUE_BYTES), KEYS);
      load(target, Work.WRITE, IN_FLIGHT, UNCOUNTED, options.warmUp());
      load(target, Work.READ, IN_FLIGHT, UNCOUNTED, options.warmUp().dividedBy(4));
      load(target, Work.LOCAL_READ, IN_FLIGHT, UNCOUNTED, options.warmUp().dividedBy(4));
    }
    long enough = System.nanoTime() + options.warmUp().dividedBy(4).toNanos();
    for (int version = 0; version == 0 || System.nanoTime() < enough; version++) {
      each.publish(KEYS, version);
      each.cleanUp();
    }
  }

  private void loads(ComparedStore theirs, ComparedStore ours) throws InterruptedException {
    try (Target etcd = theirs.connect();
        Target holdfast = ours.connect()) {
      LoadReport etcdWrites = load(etcd, Work.WRITE, IN_FLIGHT);
      LoadReport writes = load(holdfast, Work.WRITE, IN_FLIGHT);
      both(WRITES, etcdWrites.perSecond(), writes.perSecond());
      both(WRITE_TAIL, etcdWrites.millis(99), writes.millis(99));
      both(SINGLE, load(etcd, Work.WRITE, 1).millis(50), load(holdfast, Work.WRITE, 1).millis(50));
      both(
          READS,
          load(etcd, Work.READ, IN_FLIGHT).perSecond(),
          load(holdfast, Work.READ, IN_FLIGHT).perSecond());
      both(
          LOCAL_READS,
          load(etcd, Work.LOCAL_READ, IN_FLIGHT).perSecond(),
          load(holdfast, Work.LOCAL_READ, IN_FLIGHT).perSecond());
    }
  }

  private LoadReport load(Target target, Work work, int inFlight) throws InterruptedException {
    return load(target, work, inFlight, UNCOUNTED, options.measured());
  }

  private static LoadReport load(
      Target target, Work work, int inFlight, Duration uncounted, Duration measured)
      throws InterruptedException {
    LoadReport report =
        Load.run(
            target,
            LoadOptions.DEFAULT
                .withMix(Mix.only(work))
                .withInFlight(inFlight)
                .lasting(uncounted, measured));
    if (report.failed() > 0 || report.done() == 0) {
      throw new WrongResultException(
          "The measurement of %s is not valid. Of its %s operations, %d were done, %d were refused and %d failed."
              .formatted(
                  target.name(), work.text(), report.done(), report.refused(), report.failed()));
    }
    return report;
  }

  private static double publishing(ComparedStore each, int round) throws InterruptedException {
    long begin = System.nanoTime();
    each.publish(KEYS, round);
    Duration taken = Duration.ofNanos(System.nanoTime() - begin);
    each.cleanUp();
    return KEYS / seconds(taken);
  }

  private void memory(ComparedStore theirs, ComparedStore ours) throws InterruptedException {
    for (ComparedStore each : List.of(theirs, ours)) {
      try (Target target = each.connect()) {
        target.prepare(new Values(VALUE_BYTES), MANY_KEYS);
      }
    }
    both(
        MEMORY,
        ProcessStatus.largestMebibytes(theirs.pids()),
        ProcessStatus.largestMebibytes(ours.pids()));
  }

  private static double seconds(Duration duration) {
    return duration.toNanos() / 1e9;
  }

  private void both(Quantity quantity, double etcd, double holdfast) {
    results.add(quantity, holdfast, etcd);
  }
}
