package dev.holdfast.chaos.bench.floor;

import dev.holdfast.chaos.cluster.ProcessStatus;
import dev.holdfast.chaos.etcd.EtcdCluster;
import dev.holdfast.chaos.etcd.EtcdServer;
import dev.holdfast.chaos.etcd.EtcdTarget;
import dev.holdfast.chaos.measure.Comparison;
import dev.holdfast.chaos.measure.Comparison.Quantity;
import dev.holdfast.chaos.measure.Rounds;
import dev.holdfast.chaos.measure.WrongResultException;
import dev.holdfast.cli.load.Load;
import dev.holdfast.cli.load.LoadOptions;
import dev.holdfast.cli.load.LoadReport;
import dev.holdfast.cli.load.Mix;
import dev.holdfast.cli.load.Result;
import dev.holdfast.cli.load.Values;
import dev.holdfast.cli.load.Work;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;

/// Runs the writes of `holdfast bench against-etcd` on an [EmptyCluster] and on etcd in turn.
public final class RatisAlone {

  private static final int ROUNDS = 5;
  private static final int STARTS = 3;
  private static final int IN_FLIGHT = 256;
  private static final int PLAN = 10_000;
  private static final int RECORD_SET_BYTES = 64;
  private static final Duration WARM_UP = Duration.ofSeconds(60);
  private static final Duration MEASURED = Duration.ofSeconds(6);
  private static final Duration FIRST = Duration.ofSeconds(15);
  private static final Duration ELECTION = Duration.ofSeconds(1);

  private final Rounds rounds = new Rounds(new PrintWriter(System.err));
  private final Comparison results = new Comparison("Ratis alone", "etcd", rounds);

  private RatisAlone() {}

  public static void main(String... none) throws IOException, InterruptedException {
    RatisAlone benchmark = new RatisAlone();
    benchmark.warm();
    benchmark.rounds.repeat("start", STARTS, _ -> benchmark.cold());
    System.out.print(benchmark.results.markdown());
  }

  private void warm() throws IOException, InterruptedException {
    try (EtcdCluster theirs = EtcdCluster.start(ELECTION);
        EmptyCluster ours = new EmptyCluster();
        EtcdTarget etcd = new EtcdTarget(theirs.awaitLeader().address(), 1);
        EtcdTarget ratis = new EtcdTarget(ours.awaitLeader(), 1)) {
      for (EtcdTarget each : List.of(etcd, ratis)) {
        write(each, IN_FLIGHT, WARM_UP);
        write(each, 1, WARM_UP.dividedBy(2));
      }
      rounds.repeat("round", ROUNDS, _ -> round(ratis, etcd));
      etcd.transact(new Values(256), 100_000);
      add(
          "resident memory of a member",
          "MiB",
          ProcessStatus.largestMebibytes(ours.pids()),
          ProcessStatus.largestMebibytes(theirs.servers().stream().map(EtcdServer::pid).toList()));
    }
  }

  private void round(EtcdTarget ratis, EtcdTarget etcd) throws InterruptedException {
    LoadReport ours = write(ratis, IN_FLIGHT, MEASURED);
    LoadReport theirs = write(etcd, IN_FLIGHT, MEASURED);
    add("writes, 256 in flight", "/s", ours.perSecond(), theirs.perSecond());
    add("p99 latency", "ms", ours.millis(99), theirs.millis(99));
    add(
        "one write at a time",
        "ms",
        write(ratis, 1, MEASURED).millis(50),
        write(etcd, 1, MEASURED).millis(50));
    add(
        "the bytes of 10 000 record sets",
        "/s",
        PLAN / seconds(() -> sendPlan(ratis)),
        PLAN / seconds(() -> etcd.transact(new Values(RECORD_SET_BYTES), PLAN)));
  }

  /// A plan takes at least four entries in turn: to open, to stage, to seal and to enact it.
  private static void sendPlan(EtcdTarget ratis) {
    for (String entry : List.of("", "x".repeat(PLAN * RECORD_SET_BYTES), "", "")) {
      if (ratis.call(Work.WRITE, 0, entry) != Result.DONE) {
        throw new WrongResultException("an entry of a plan was not committed");
      }
    }
  }

  private void cold() throws IOException, InterruptedException {
    double ratis;
    try (EmptyCluster ours = new EmptyCluster();
        EtcdTarget target = new EtcdTarget(ours.awaitLeader(), 1)) {
      ratis = write(target, IN_FLIGHT, FIRST).perSecond();
    }
    try (EtcdCluster theirs = EtcdCluster.start(ELECTION);
        EtcdTarget target = new EtcdTarget(theirs.awaitLeader().address(), 1)) {
      add("writes in the first 15 s", "/s", ratis, write(target, IN_FLIGHT, FIRST).perSecond());
    }
  }

  private static LoadReport write(EtcdTarget target, int inFlight, Duration time)
      throws InterruptedException {
    LoadOptions options = LoadOptions.DEFAULT.withMix(Mix.only(Work.WRITE)).withInFlight(inFlight);
    LoadReport report = Load.run(target, options.lasting(Duration.ZERO, time));
    if (report.failed() > 0 || report.done() == 0) {
      throw new WrongResultException(
          "%d writes were done and %d failed".formatted(report.done(), report.failed()));
    }
    return report;
  }

  private static double seconds(Runnable work) {
    long begun = System.nanoTime();
    work.run();
    return (System.nanoTime() - begun) / 1e9;
  }

  private void add(String work, String unit, double ratis, double etcd) {
    results.add(new Quantity(work, unit), ratis, etcd);
  }
}
