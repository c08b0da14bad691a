package dev.holdfast.chaos.comparison;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import dev.holdfast.chaos.cluster.ProcessStatus;
import dev.holdfast.chaos.measure.Comparison;
import dev.holdfast.chaos.measure.Comparison.Quantity;
import dev.holdfast.chaos.measure.Rounds;
import dev.holdfast.cli.load.LoadOptions;
import dev.holdfast.cli.load.Mix;
import dev.holdfast.cli.load.Target;
import dev.holdfast.cli.load.Values;
import dev.holdfast.cli.load.Work;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;

/// Measures Holdfast and etcd in turn. In each round, etcd is measured first.
///
/// etcd is always called through a stock gRPC stub. Holdfast takes each load twice: through such a
/// stub, and through the Java client, which multiplexes its calls over one stream.
public final class StoreComparison {

  /// The groups of rows, which can be measured separately.
  public enum Part {
    WRITES,
    LATENCY,
    READS,
    LOCAL,
    PLAN,
    MEMORY,
    FAILOVER,
    START;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// @param rounds how many rounds are measured
  /// @param warmUp how long each store is written to before the first round
  /// @param measured how long each load is measured
  /// @param failOvers how often each store loses its leader
  /// @param electionTimeout the shortest time that a follower waits for a silent leader; the
  ///   longest is twice as long
  public record Options(
      Set<Part> parts,
      int rounds,
      Duration warmUp,
      Duration measured,
      int failOvers,
      Duration electionTimeout) {

    public static final Options DEFAULT =
        new Options(
            Set.of(Part.values()),
            5,
            Duration.ofSeconds(45),
            Duration.ofSeconds(6),
            5,
            Duration.ofSeconds(1));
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
  private static final Quantity WRITE_CPU = new Quantity("servers' CPU time for a write", "µs");
  private static final Quantity READ_CPU =
      new Quantity("servers' CPU time for a linearizable read", "µs");
  private static final Quantity LOCAL_READ_CPU =
      new Quantity("servers' CPU time for a local read", "µs");
  private static final Quantity PUBLISHING_CPU =
      new Quantity("servers' CPU time for one of those record sets", "µs");
  private static final Quantity FAIL_OVER =
      new Quantity("failover, to the next acknowledged write", "s");
  private static final Quantity MEMORY =
      new Quantity("resident memory at 100 000 record sets, a member", "MiB");
  private static final Quantity FIRST_WRITES =
      new Quantity("writes in the first 15 s after a start", RATE);

  /// The released names by which scripts find these rows in JSON.
  private static final Map<Quantity, String> JSON_NAMES =
      Map.of(
          WRITE_TAIL, "their p99 latency",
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
    if (!options.parts().equals(Set.of(Part.START))) {
      try (ComparedStore theirs = new Etcd(options.electionTimeout());
          Holdfast ours = new Holdfast(options.electionTimeout())) {
        comparison.run(theirs, ours);
      }
    }
    // The starts come last. By then the JVM has optimised the client, so it slows down neither
    // store.
    if (comparison.has(Part.START)) {
      comparison.starts();
    }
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
      return load(started, target, Work.WRITE, IN_FLIGHT, Duration.ZERO, FIRST)
          .report()
          .perSecond();
    }
  }

  private boolean has(Part part) {
    return options.parts().contains(part);
  }

  private void run(ComparedStore theirs, Holdfast ours) throws InterruptedException {
    try (Target etcd = theirs.connect();
        Target stub = ours.connectStub();
        Target client = ours.connect()) {
      warmUp(theirs, List.of(etcd));
      warmUp(ours, List.of(client, stub));
    }
    rounds.repeat(
        "round",
        options.rounds(),
        round -> {
          loads(theirs, ours);
          if (has(Part.PLAN)) {
            publishing(theirs, ours, round);
          }
        });
    if (has(Part.MEMORY)) {
      memory(theirs, ours);
    }
    rounds.repeat(
        "failover",
        has(Part.FAILOVER) ? options.failOvers() : 0,
        _ -> both(FAIL_OVER, seconds(theirs.failOver()), seconds(ours.failOver())));
  }

  /// Each store gets the same time, which its clients share.
  private void warmUp(ComparedStore store, List<Target> clients) throws InterruptedException {
    rounds.log("%s: warming up", store.name());
    clients.getFirst().prepare(new Values(VALUE_BYTES), KEYS);
    Duration share = options.warmUp().dividedBy(clients.size());
    for (Target client : clients) {
      load(store, client, Work.WRITE, IN_FLIGHT, UNCOUNTED, share);
      if (has(Part.READS)) {
        load(store, client, Work.READ, IN_FLIGHT, UNCOUNTED, share.dividedBy(4));
      }
      if (has(Part.LOCAL)) {
        load(store, client, Work.LOCAL_READ, IN_FLIGHT, UNCOUNTED, share.dividedBy(4));
      }
    }
    long enough = System.nanoTime() + options.warmUp().dividedBy(4).toNanos();
    for (int version = 0;
        has(Part.PLAN) && (version == 0 || System.nanoTime() < enough);
        version++) {
      store.publish(KEYS, version);
      store.cleanUp();
    }
  }

  private void loads(ComparedStore theirs, Holdfast ours) throws InterruptedException {
    if (has(Part.WRITES)) {
      Turns writes = turns(theirs, ours, Work.WRITE, IN_FLIGHT);
      add(WRITES, writes, it -> it.report().perSecond());
      add(WRITE_TAIL, writes, it -> it.report().millis(99));
      add(WRITE_CPU, writes, MeasuredLoad::serverMicros);
    }
    if (has(Part.LATENCY)) {
      add(SINGLE, turns(theirs, ours, Work.WRITE, 1), it -> it.report().millis(50));
    }
    if (has(Part.READS)) {
      Turns reads = turns(theirs, ours, Work.READ, IN_FLIGHT);
      add(READS, reads, it -> it.report().perSecond());
      add(READ_CPU, reads, MeasuredLoad::serverMicros);
    }
    if (has(Part.LOCAL)) {
      Turns reads = turns(theirs, ours, Work.LOCAL_READ, IN_FLIGHT);
      add(LOCAL_READS, reads, it -> it.report().perSecond());
      add(LOCAL_READ_CPU, reads, MeasuredLoad::serverMicros);
    }
  }

  /// The same load on etcd, on Holdfast through a stock stub, and on Holdfast through its client.
  private record Turns(MeasuredLoad etcd, MeasuredLoad stub, MeasuredLoad client) {}

  private Turns turns(ComparedStore theirs, Holdfast ours, Work work, int inFlight)
      throws InterruptedException {
    try (Target etcd = theirs.connect();
        Target stub = ours.connectStub();
        Target client = ours.connect()) {
      return new Turns(
          load(theirs, etcd, work, inFlight, UNCOUNTED, options.measured()),
          load(ours, stub, work, inFlight, UNCOUNTED, options.measured()),
          load(ours, client, work, inFlight, UNCOUNTED, options.measured()));
    }
  }

  /// Adds two rows. That of the Java client has the plain name, which scripts know.
  private void add(Quantity quantity, Turns turns, ToDoubleFunction<MeasuredLoad> figure) {
    double etcd = figure.applyAsDouble(turns.etcd());
    both(
        new Quantity(quantity.name() + ", stock stub", quantity.unit()),
        etcd,
        figure.applyAsDouble(turns.stub()));
    both(quantity, etcd, figure.applyAsDouble(turns.client()));
  }

  private static MeasuredLoad load(
      ComparedStore store,
      Target target,
      Work work,
      int inFlight,
      Duration uncounted,
      Duration measured)
      throws InterruptedException {
    return MeasuredLoad.run(
        target,
        store.pids(),
        LoadOptions.DEFAULT
            .withMix(Mix.only(work))
            .withInFlight(inFlight)
            .lasting(uncounted, measured));
  }

  private record Published(double perSecond, double serverMicros) {}

  private void publishing(ComparedStore theirs, ComparedStore ours, int round)
      throws InterruptedException {
    Published etcd = publish(theirs, round);
    Published holdfast = publish(ours, round);
    both(PUBLISHING, etcd.perSecond(), holdfast.perSecond());
    both(PUBLISHING_CPU, etcd.serverMicros(), holdfast.serverMicros());
  }

  /// The CPU time includes the cleanup.
  private static Published publish(ComparedStore store, int round) throws InterruptedException {
    Duration before = ProcessStatus.cpuTime(store.pids());
    Duration taken = store.publish(KEYS, round);
    store.cleanUp();
    Duration used = ProcessStatus.cpuTime(store.pids()).minus(before);
    return new Published(KEYS / seconds(taken), used.toNanos() / 1e3 / KEYS);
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
