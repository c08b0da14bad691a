package dev.holdfast.chaos.comparison;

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
import java.util.Locale;

/// Measures both stores, round by round.
public final class StoreComparison {

  private static final int KEYS = 10_000;
  private static final int MANY_KEYS = 100_000;
  private static final int VALUE_OCTETS = 256;
  private static final int IN_FLIGHT = 256;
  private static final Duration FIRST = Duration.ofSeconds(15);
  private static final Duration UNCOUNTED = Duration.ofSeconds(1);
  private static final int MOST_STARTS = 3;

  private static final Measurement WRITES =
      new Measurement("durable writes, 256 in flight, 256 B", "/s", true, 1.5);
  private static final Measurement WRITE_TAIL =
      new Measurement("their 99th percentile", "ms", false, 1.0);
  private static final Measurement SINGLE =
      new Measurement("one write at a time, median", "ms", false, 1.2);
  private static final Measurement READS =
      new Measurement("linearizable reads, 256 in flight", "/s", true, 1.5);
  private static final Measurement LOCAL_READS =
      new Measurement("local reads, 256 in flight", "/s", true, 1.5);
  private static final Measurement PUBLISHING =
      new Measurement("10 000 record sets, a plan or transactions of 128", "/s", true, 5);
  private static final Measurement FAIL_OVER =
      new Measurement("fail-over, to the next acknowledged write", "s", false, 1.0);
  private static final Measurement MEMORY =
      new Measurement("resident memory at 100 000 record sets, a member", "MiB", false, 1.0);
  private static final Measurement FIRST_WRITES =
      new Measurement("writes in the first 15 s after a start", "/s", true, 0.7);

  private final ComparisonOptions options;
  private final PrintWriter progress;
  private final ComparisonTable board = new ComparisonTable();

  private StoreComparison(ComparisonOptions options, PrintWriter progress) {
    this.options = options;
    this.progress = progress;
  }

  /// Starts both clusters, runs the comparison, and stops them.
  ///
  /// @param progress receives each figure when it is measured
  public static ComparisonTable run(ComparisonOptions options, PrintWriter progress)
      throws InterruptedException {
    StoreComparison comparison = new StoreComparison(options, progress);
    try (ComparedStore theirs = new Etcd(options.electionTimeout());
        ComparedStore ours = new Holdfast(options.electionTimeout())) {
      comparison.run(theirs, ours);
    }
    // Last, so that the client has long been optimised and slows down neither store.
    comparison.starts();
    return comparison.board;
  }

  private void starts() throws InterruptedException {
    int starts = Math.min(options.rounds(), MOST_STARTS);
    for (int round = 1; round <= starts; round++) {
      log("start %d of %d".formatted(round, starts));
      both(
          FIRST_WRITES,
          firstWrites(new Etcd(options.electionTimeout())),
          firstWrites(new Holdfast(options.electionTimeout())));
    }
  }

  /// The rate of a cluster that has just become ready, which is stopped afterwards.
  private static double firstWrites(ComparedStore started) throws InterruptedException {
    try (started;
        Target target = started.connect()) {
      target.prepare(new Values(VALUE_OCTETS), 1);
      return load(target, Work.WRITE, IN_FLIGHT, Duration.ZERO, FIRST).perSecond();
    }
  }

  private void run(ComparedStore theirs, ComparedStore ours) throws InterruptedException {
    for (ComparedStore each : List.of(theirs, ours)) {
      log("%s: warming up".formatted(each.name()));
      warmUp(each);
    }
    for (int round = 1; round <= options.rounds(); round++) {
      log("round %d of %d".formatted(round, options.rounds()));
      loads(theirs, ours);
      both(PUBLISHING, publishing(theirs, round), publishing(ours, round));
    }
    memory(theirs, ours);
    for (int round = 1; round <= options.failOvers(); round++) {
      log("fail-over %d of %d".formatted(round, options.failOvers()));
      both(FAIL_OVER, seconds(theirs.failOver()), seconds(ours.failOver()));
    }
  }

  private void warmUp(ComparedStore each) throws InterruptedException {
    try (Target target = each.connect()) {
      target.prepare(new Values(VALUE_OCTETS), KEYS);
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
      throw new ComparisonException(
          "%s: of %s, %d operations were done, %d refused and %d failed"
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
        target.prepare(new Values(VALUE_OCTETS), MANY_KEYS);
      }
    }
    both(MEMORY, ResidentMemory.mebibytes(theirs.pids()), ResidentMemory.mebibytes(ours.pids()));
  }

  private static double seconds(Duration duration) {
    return duration.toNanos() / 1e9;
  }

  private void both(Measurement discipline, double etcd, double holdfast) {
    board.add(discipline, holdfast, etcd);
    log(
        String.format(
            Locale.ROOT,
            "  %s: holdfast %.2f, etcd %.2f %s, ratio %.2f",
            discipline.name(),
            holdfast,
            etcd,
            discipline.unit(),
            holdfast / etcd));
  }

  private void log(String line) {
    progress.println(line);
    progress.flush();
  }
}
