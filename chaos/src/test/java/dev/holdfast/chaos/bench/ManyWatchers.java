package dev.holdfast.chaos.bench;

import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.ClusterOptions;
import dev.holdfast.chaos.cluster.EmptyZone;
import dev.holdfast.chaos.measure.Table;
import dev.holdfast.chaos.measure.WrongResultException;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.process.JavaCommand;
import dev.holdfast.process.Program;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.RecordSet;
import dev.holdfast.v1.Selection;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntFunction;

/// Measures many watches of one node while another client writes: first each of a name of its own,
/// then all of the same zone.
final class ManyWatchers {

  private static final int WATCHES = 10_000;
  private static final String ZONE = "watched.example.";
  private static final Duration SPAN = Duration.ofSeconds(10);
  private static final int CHANGES_FOR_ALL = 10;

  /// As `holdfast up` runs a node, with room for the watches.
  private static final List<String> JVM =
      List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx512m");

  private final Cluster cluster;
  private final HoldfastClient writer;
  private final int watches;
  private final PrintWriter out;
  private int written;

  private ManyWatchers(Cluster cluster, HoldfastClient writer, int watches, PrintWriter out) {
    this.cluster = cluster;
    this.writer = writer;
    this.watches = watches;
    this.out = out;
  }

  /// Prints a table. Exits with 0, with 1 if a watch missed a change, and with 2 for wrong
  /// arguments.
  static void main(String[] args) throws IOException, InterruptedException {
    if (args.length > 1 || (args.length == 1 && !args[0].matches("[1-9][0-9]{0,4}"))) {
      System.err.println("usage: ManyWatchers [WATCHES], 1 to 99999");
      System.exit(2);
    }
    int watches = args.length == 1 ? Integer.parseInt(args[0]) : WATCHES;
    try (Cluster cluster =
            Cluster.start(
                ClusterOptions.small("many-watchers")
                    .withJvm(JVM)
                    .withSetting("limits: {streams: %d}".formatted(watches + 100)));
        HoldfastClient writer = cluster.client("many-watchers")) {
      new ManyWatchers(cluster, writer, watches, new PrintWriter(System.out, true)).run();
    } catch (WrongResultException wrong) {
      System.err.println("Wrong: " + wrong.getMessage());
      System.exit(1);
    }
  }

  private void run() throws IOException, InterruptedException {
    createZone();
    out.print(
        Table.heading("", "changes a second", "delay, p50", "p99", "longest", "heap a watch"));
    long heapBefore = heapAfterCollection();
    put(0);
    row("no watch", writeFor(new WatchProgress(0), SPAN), 0);
    try (WatchFleet fleet =
        watch(number -> Selection.newBuilder().addNames(name(number)).build())) {
      long heap = (heapAfterCollection() - heapBefore) / watches;
      row("%d watches, a name each".formatted(watches), writeFor(fleet.progress(), SPAN), heap);
    }
    try (WatchFleet fleet = watch(_ -> Selection.newBuilder().setZone(ZONE).build())) {
      long heap = (heapAfterCollection() - heapBefore) / watches;
      row("%d watches of the whole zone".formatted(watches), changeForAll(fleet.progress()), heap);
    }
  }

  private record Result(double perSecond, long[] nanos) {
    String quantile(double share) {
      return nanos.length == 0
          ? ""
          : "%.1f ms"
              .formatted(nanos[(int) Math.min(nanos.length - 1, share * nanos.length)] / 1e6);
    }
  }

  private void row(String what, Result result, long heap) {
    out.print(
        Table.row(
            what,
            Table.number(result.perSecond()),
            result.quantile(0.5),
            result.quantile(0.99),
            result.quantile(1),
            heap == 0 ? "" : "%d bytes".formatted(heap)));
    out.flush();
  }

  private WatchFleet watch(IntFunction<Selection> selections) throws InterruptedException {
    return WatchFleet.open(cluster.nodes().getFirst().grpcAddress(), watches, selections);
  }

  /// Makes one change after the other, each visible to one watch, and measures the time until that
  /// watch receives it.
  private Result writeFor(WatchProgress progress, Duration span) throws InterruptedException {
    long[] nanos = new long[1_000_000];
    int changes = 0;
    long begun = System.nanoTime();
    while (System.nanoTime() - begun < span.toNanos()) {
      long before = System.nanoTime();
      long revision = put(ThreadLocalRandom.current().nextInt(watches));
      if (progress.expected() > 0) {
        nanos[changes] = progress.await(revision, 1) - before;
      }
      changes++;
    }
    double seconds = (System.nanoTime() - begun) / 1e9;
    return new Result(
        changes / seconds,
        sorted(progress.expected() > 0 ? Arrays.copyOf(nanos, changes) : new long[0]));
  }

  /// Makes changes that every watch receives, and measures the time until the last one has.
  private Result changeForAll(WatchProgress progress) throws InterruptedException {
    long[] nanos = new long[CHANGES_FOR_ALL];
    long begun = System.nanoTime();
    for (int i = 0; i < CHANGES_FOR_ALL; i++) {
      long before = System.nanoTime();
      nanos[i] = progress.await(put(0), watches) - before;
    }
    return new Result(CHANGES_FOR_ALL / ((System.nanoTime() - begun) / 1e9), sorted(nanos));
  }

  private static long[] sorted(long[] nanos) {
    Arrays.sort(nanos);
    return nanos;
  }

  private static String name(int number) {
    return "host-%d.%s".formatted(number, ZONE);
  }

  private long put(int number) {
    written++;
    return writer
        .recordSets()
        .put(
            PutRecordSetsRequest.newBuilder()
                .addRecordSets(
                    RecordSet.newBuilder()
                        .setName(name(number))
                        .setType("A")
                        .setTtlSeconds(written)
                        .addValues("192.0.2.1"))
                .build())
        .getHeader()
        .getRevision();
  }

  private void createZone() {
    writer.zones().create(EmptyZone.named(ZONE));
  }

  /// The live heap of the watched node, without garbage.
  private long heapAfterCollection() throws IOException, InterruptedException {

    String pid = Long.toString(cluster.nodes().getFirst().pid());
    Program.of(JavaCommand.tool("jcmd"), pid, "GC.run").output();
    return cluster.nodes().getFirst().memory().heapBytes();
  }
}
