package dev.holdfast.chaos.bench;

import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.ClusterException;
import dev.holdfast.chaos.cluster.ClusterOptions;
import dev.holdfast.chaos.cluster.TemporaryDirectory;
import dev.holdfast.chaos.measure.Comparison;
import dev.holdfast.chaos.measure.Comparison.Quantity;
import dev.holdfast.chaos.measure.Rounds;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.dns.zonefile.ZoneGenerator;
import dev.holdfast.lab.ZoneFileServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// Measures how fast a node and Knot send a large zone (AXFR). They take turns on one CPU; the
/// client has the other.
final class TransferSpeed {

  /// With four addresses each, 1 000 000 records.
  private static final int ENDPOINTS = 250_000;

  /// The distribution's options that matter for a large heap, with room for the zone.
  private static final List<String> JVM =
      List.of("-XX:+UseTransparentHugePages", "-XX:+UseCompactObjectHeaders", "-Xmx4g");

  private static final int WARM_UP_ROUNDS = 10;
  private static final int ROUNDS = 15;

  private TransferSpeed() {}

  /// Prints the medians. Exits with 2 for wrong arguments.
  static void main(String[] args) throws IOException, InterruptedException {
    if (args.length > 1 || (args.length == 1 && !args[0].matches("[1-9][0-9]{0,5}"))) {
      System.err.println("usage: TransferSpeed [ENDPOINTS], 1 to 999999");
      System.exit(2);
    }
    run(
        args.length == 1 ? Integer.parseInt(args[0]) : ENDPOINTS,
        new PrintWriter(System.out, true));
    System.exit(0);
  }

  private static void run(int endpoints, PrintWriter out) throws IOException, InterruptedException {
    ClusterOptions options = ClusterOptions.asDistributed("transfer-speed").withNodes("a");
    options =
        options
            .withJvm(Stream.concat(options.jvm().stream(), JVM.stream()).toList())
            .withSetting("dns: {transfer_to: [127.0.0.0/8]}");
    TemporaryDirectory directory = TemporaryDirectory.create("holdfast-transfer-speed-");
    try (Cluster cluster = Cluster.start(options);
        HoldfastClient client = cluster.client("transfer-speed")) {
      LargeZone zone = LargeZone.generate(endpoints, 1);
      LargeZoneSteps steps = new LargeZoneSteps(client);
      steps.importZone(zone, steps.submit(zone));
      StringBuilder text = new StringBuilder();
      new ZoneGenerator(LargeZone.APEX, endpoints, LargeZone.ADDRESSES_PER_FAMILY, 1).write(text);
      ZoneFileServer knot =
          NameServer.KNOT.start(directory.path(), LargeZone.APEX.toString(), text.toString(), "");
      try {
        CpuAffinity.bind(ProcessHandle.current().pid(), Integer.toString(CpuAffinity.CLIENT));
        CpuAffinity.bind(cluster.nodes().getFirst().pid(), Integer.toString(CpuAffinity.SERVER));
        awaitStart(knot);
        compare(cluster.nodes().getFirst().dnsAddress(), knot.address(), records(zone), out);
      } finally {
        knot.close();
      }
    } finally {
      directory.delete();
    }
  }

  private static void compare(
      InetSocketAddress node, InetSocketAddress knot, long records, PrintWriter out)
      throws IOException, InterruptedException {
    for (int i = 0; i < WARM_UP_ROUNDS; i++) {
      WholeTransfer.receive(node, LargeZone.APEX, records);
    }
    Rounds rounds = new Rounds(new PrintWriter(System.err));
    Comparison results = new Comparison("Holdfast", "Knot", rounds);
    Quantity transfer = new Quantity("transfer of %d records".formatted(records), "s");
    rounds.repeat(
        "round",
        ROUNDS,
        _ -> {
          double ofKnot = WholeTransfer.receive(knot, LargeZone.APEX, records);
          results.add(transfer, WholeTransfer.receive(node, LargeZone.APEX, records), ofKnot);
        });
    out.print(results.markdown());
    out.flush();
  }

  /// All records and the second copy of the SOA.
  private static long records(LargeZone zone) {
    return 2
        + zone.file().endpoints().values().stream()
            .flatMap(contents -> contents.asList().stream())
            .mapToLong(set -> set.rdata().size())
            .sum();
  }

  private static void awaitStart(ZoneFileServer knot) throws InterruptedException {
    byte[][] query = {Query.forAddress("ns1." + LargeZone.APEX, false)};
    while (QueryLoad.run(knot.address(), query, 1, Duration.ofMillis(10)).answered() == 0) {
      if (!knot.process().isAlive()) {
        throw new ClusterException("Knot ended");
      }
      Thread.sleep(100);
    }
  }
}
