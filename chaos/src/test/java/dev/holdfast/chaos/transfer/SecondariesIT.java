package dev.holdfast.chaos.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.ClusterOptions;
import dev.holdfast.chaos.cluster.EmptyZone;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.measure.Series;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.lab.FreePorts;
import dev.holdfast.testing.TestSize;
import dev.holdfast.testing.dns.SecondaryServer;
import dev.holdfast.v1.CleanUpRequest;
import dev.holdfast.v1.DeleteRecordSetsRequest;
import dev.holdfast.v1.EnactMode;
import dev.holdfast.v1.EnactPlanRequest;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.RecordSet;
import dev.holdfast.v1.RecordSetKey;
import dev.holdfast.v1.TransferLeadershipRequest;
import dev.holdfast.zone.Serial;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Name;
import org.xbill.DNS.ZoneTransferIn;

/// Goal: BIND, Knot and NSD follow a zone while it changes, nodes fail and the leader moves. In the
/// end all have equal records, and no serial went back.
@Tag("long")
class SecondariesIT {

  private static final Logger LOG = LoggerFactory.getLogger(SecondariesIT.class);
  private static final String ZONE = "eu.example.";
  private static final Name APEX = Name.fromConstantString(ZONE);
  private static final int NAMES = 300;
  private static final int PLANNED_NAMES = 1000;

  /// What nodes keep for watches, histories and repeated requests takes 150 MiB after ten minutes.
  private static final List<String> JVM = List.of("-Xmx512m", "-XX:+UseSerialGC");

  private static final Duration BETWEEN_CHANGES = Duration.ofMillis(20);
  private static final int CHANGES_A_PLAN = 100;
  private static final int WRITERS = 16;

  private static final Pattern NSD_UPDATE =
      Pattern.compile("serial ([0-9]+) is updated to ([0-9]+)");

  /// Knot does not follow NOTIFY within a second of its last refresh.
  private static final Duration KNOT_REFRESH_INTERVAL = Duration.ofSeconds(2);

  /// A node with 512 MiB of heap remembers 65 536 changed names.
  private static final int PLANS_BEYOND_HISTORY = 67;

  @TempDir private Path directory;
  private final Random random = new Random(1);

  /// The full size runs for 10 minutes, or as many as `-Dsecondaries.minutes` says, and logs
  /// delays. There each secondary is away once, until the nodes have forgotten the changes since.
  @Test
  void secondariesFollowThroughFailures() throws Exception {
    if (TestSize.isFull()) {
      Duration time = Duration.ofMinutes(Integer.getInteger("secondaries.minutes", 10));
      int rounds = SecondaryServer.Kind.values().length;
      run(time.dividedBy(4L * rounds), rounds, PLANS_BEYOND_HISTORY);
    } else {
      // Each phase is long enough for one plan.
      run(BETWEEN_CHANGES.multipliedBy(CHANGES_A_PLAN + 20), 1, 0);
    }
  }

  private void run(Duration phase, int rounds, int plansWhileAway) throws Exception {
    Map<SecondaryServer.Kind, Integer> ports = new EnumMap<>(SecondaryServer.Kind.class);
    for (SecondaryServer.Kind kind : SecondaryServer.Kind.values()) {
      ports.put(kind, FreePorts.next());
    }
    String notify =
        ports.values().stream().map("127.0.0.1:%d"::formatted).collect(Collectors.joining(", "));
    ClusterOptions small = ClusterOptions.small("secondaries");
    ClusterOptions options =
        small
            .withJvm(TestSize.choose(small.jvm(), JVM))
            .withSetting(
                "dns: {transfer_to: [127.0.0.0/8], notify: ['%s'], catalog: catalog.invalid.}"
                    .formatted(notify));
    List<SecondaryServer> servers = new ArrayList<>();
    List<SerialObserver> observers = new ArrayList<>();
    try (Cluster cluster = Cluster.start(options);
        HoldfastClient client = cluster.client("secondaries")) {
      createZone(client);
      List<InetSocketAddress> nodes =
          cluster.nodes().stream().map(NodeProcess::dnsAddress).toList();
      for (Map.Entry<SecondaryServer.Kind, Integer> port : ports.entrySet()) {
        servers.add(
            SecondaryServer.start(
                port.getKey(),
                directory.resolve(port.getKey().name()),
                port.getValue(),
                ZONE,
                nodes));
        observers.add(new SerialObserver(port.getKey().name(), APEX, servers.getLast().address()));
      }
      awaitEqual(client, nodes, servers);

      change(client, phase);
      awaitEqual(client, nodes, servers);
      if (rounds > 1) {
        logDelays(client, observers);
      }

      for (int round = 0; round < rounds; round++) {
        client.membership().transfer(TransferLeadershipRequest.getDefaultInstance());
        change(client, phase);
        NodeProcess killed = cluster.nodes().get(round);
        killed.kill();
        servers.get(round).stop();
        change(client, phase);
        for (int i = 0; i < plansWhileAway; i++) {
          enactPlan(client);
        }
        killed.start();
        cluster.awaitReady();
        servers.get(round).start();
        change(client, phase);
        awaitEqual(client, nodes, servers);
      }
      for (int i = 0; i < servers.size(); i++) {
        assertThat(stepsBack(servers.get(i), observers.get(i)))
            .as("older serials of %s", observers.get(i))
            .isEmpty();
      }
      await()
          .atMost(Duration.ofSeconds(90))
          .until(() ->
              client.zones().secondaries().filter(one -> !one.hasBehind()).count()
                  == servers.size());
    } finally {
      for (SerialObserver observer : observers) {
        observer.close();
      }
      servers.forEach(SecondaryServer::close);
    }
  }

  /// NSD replaces its processes at each change, and an old one can still answer after a new one. So
  /// its log counts, and not its answers. It also logs a transfer of the serial that it has.
  private static List<String> stepsBack(SecondaryServer server, SerialObserver observer)
      throws IOException {
    if (server.kind() != SecondaryServer.Kind.NSD) {
      return observer.stepsBack();
    }
    List<MatchResult> updates = NSD_UPDATE.matcher(server.printed()).results().toList();
    assertThat(updates).isNotEmpty();
    return updates.stream()
        .filter(update -> serial(update, 1).isAfter(serial(update, 2)))
        .map(MatchResult::group)
        .toList();
  }

  private static Serial serial(MatchResult update, int group) {
    return Serial.of(Long.parseLong(update.group(group)));
  }

  private static void createZone(HoldfastClient client) {
    client.zones().create(EmptyZone.named(ZONE));
    PutRecordSetsRequest.Builder all = PutRecordSetsRequest.newBuilder();
    for (int i = 0; i < NAMES; i++) {
      all.addRecordSets(addresses(i, 60, "192.0.2.1"));
    }
    client.recordSets().put(all.build());
  }

  private static RecordSet.Builder addresses(int name, int ttl, String... values) {
    return RecordSet.newBuilder()
        .setName("host%d.%s".formatted(name, ZONE))
        .setType("A")
        .setTtlSeconds(ttl)
        .addAllValues(List.of(values));
  }

  private void change(HoldfastClient client, Duration time) {
    long start = System.nanoTime();
    int changes = 0;
    try (ExecutorService writers = Executors.newFixedThreadPool(WRITERS)) {
      List<CompletableFuture<Void>> results = new ArrayList<>();
      while (System.nanoTime() - start < time.toNanos()) {
        LockSupport.parkNanos(start + changes * BETWEEN_CHANGES.toNanos() - System.nanoTime());
        int change = changes++;
        results.add(CompletableFuture.runAsync(() -> changeOne(client, change), writers));
      }
      results.forEach(CompletableFuture::join);
    }
    LOG.info("made {} changes in {} ms", changes, (System.nanoTime() - start) / 1_000_000);
  }

  private void changeOne(HoldfastClient client, int change) {
    RecordSet text =
        RecordSet.newBuilder()
            .setName("text%d.%s".formatted(random.nextInt(20), ZONE))
            .setType("TXT")
            .setTtlSeconds(60)
            .addValues("change " + change)
            .build();
    if (change % CHANGES_A_PLAN == CHANGES_A_PLAN - 1) {
      enactPlan(client);
      return;
    }
    switch (random.nextInt(4)) {
      case 0 ->
          client.recordSets().put(PutRecordSetsRequest.newBuilder().addRecordSets(text).build());
      case 1 ->
          client
              .recordSets()
              .delete(
                  DeleteRecordSetsRequest.newBuilder()
                      .addKeys(RecordSetKey.newBuilder().setName(text.getName()))
                      .build());
      default -> put(client, random.nextInt(2 * NAMES));
    }
  }

  /// One at a time: a plan that is older than the live one is refused.
  private synchronized void enactPlan(HoldfastClient client) {
    String address = "198.51.100." + random.nextInt(256);
    List<PlannedEndpoint> endpoints =
        IntStream.range(0, PLANNED_NAMES)
            .mapToObj(i ->
                PlannedEndpoint.newBuilder()
                    .setName("planned%d.%s".formatted(i, ZONE))
                    .addRecordSets(
                        RecordSet.newBuilder().setType("A").setTtlSeconds(60).addValues(address))
                    .build())
            .toList();
    client
        .plans()
        .enact(
            EnactPlanRequest.newBuilder()
                .setGeneration(client.plans().submit(ZONE, () -> endpoints).getGeneration())
                .setAllEndpoints(true)
                .setMode(EnactMode.ENACT_MODE_ATOMIC)
                .build());
    client.cleanUp(CleanUpRequest.newBuilder().setKeepNewest(10).build());
  }

  private void put(HoldfastClient client, int name) {
    client
        .recordSets()
        .put(
            PutRecordSetsRequest.newBuilder()
                .addRecordSets(
                    addresses(
                        name,
                        60 + random.nextInt(2),
                        "192.0.2." + random.nextInt(100),
                        "192.0.2." + (100 + random.nextInt(100))))
                .build());
  }

  /// Logs the times from the response to a change until each secondary answers with it.
  private void logDelays(HoldfastClient client, List<SerialObserver> observers)
      throws InterruptedException {
    Map<SerialObserver, Series> delays = new LinkedHashMap<>();
    Series ofAll = new Series();
    for (int i = 0; i < 11; i++) {
      Thread.sleep(KNOT_REFRESH_INTERVAL);
      put(client, i);
      long start = System.nanoTime();
      Serial serial = new Serial(client.zones().find(ZONE).orElseThrow().getSerial());
      await()
          .atMost(Duration.ofMinutes(1))
          .pollInterval(Duration.ofMillis(2))
          .until(() ->
              observers.stream()
                  .allMatch(it -> it.last().filter(seen -> !serial.isAfter(seen)).isPresent()));
      long longest = 0;
      for (SerialObserver observer : observers) {
        long millis = (observer.lastNanos() - start) / 1_000_000;
        delays.computeIfAbsent(observer, _ -> new Series()).add(millis);
        longest = Math.max(longest, millis);
      }
      ofAll.add(longest);
    }
    delays.forEach(
        (server, all) -> LOG.info("{}: median {} ms of {}", server, all.median(), all.values()));
    LOG.info("all secondaries: median {} ms of {}", ofAll.median(), ofAll.values());
  }

  private static void awaitEqual(
      HoldfastClient client, List<InetSocketAddress> nodes, List<SecondaryServer> servers) {
    Serial serial = new Serial(client.zones().find(ZONE).orElseThrow().getSerial());
    await()
        .atMost(Duration.ofSeconds(60))
        .pollInterval(Duration.ofMillis(200))
        .ignoreExceptions()
        .untilAsserted(() -> {
          TreeSet<String> here = records(nodes.getFirst());
          assertThat(here).anyMatch(record -> record.contains(" " + serial + " "));
          for (SecondaryServer server : servers) {
            assertThat(records(server.address())).as("%s", server.kind()).isEqualTo(here);
          }
        });
  }

  private static TreeSet<String> records(InetSocketAddress server) throws Exception {
    ZoneTransferIn transfer = ZoneTransferIn.newAXFR(APEX, server, null);
    transfer.setTimeout(Duration.ofSeconds(5));
    transfer.run();
    return transfer.getAXFR().stream()
        .map(record -> record.toString().replaceAll("\\s+", " "))
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
