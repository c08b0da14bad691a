package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.chaos.cluster.AgentProcess;
import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.ClusterOptions;
import dev.holdfast.chaos.cluster.EmptyZone;
import dev.holdfast.client.ClientOptions;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.RefusedException;
import dev.holdfast.client.UnreachableException;
import dev.holdfast.client.Watch;
import dev.holdfast.guard.MaxEndpointsChanged;
import dev.holdfast.lab.FreePorts;
import dev.holdfast.testing.TestSize;
import dev.holdfast.v1.DriftCount;
import dev.holdfast.v1.DriftSummary;
import dev.holdfast.v1.ListDriftRequest;
import dev.holdfast.v1.PageRequest;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.RecordSet;
import dev.holdfast.v1.StreamAuditRequest;
import dev.holdfast.v1.StreamAuditResponse;
import dev.holdfast.v1.SurveyDrainRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The guards that the manual recommends stop wrong changes, and never a failover. A node, a
/// planner and an enactor run as processes, and all names of one zone share three load balancers.
@Tag("long")
class GuardedZoneIT {

  private static final String ZONE = "guarded.test.";
  private static final List<String> BALANCERS = List.of("127.97.0.1", "127.97.0.2", "127.97.0.3");

  /// It has the status `up` in the files, so that only the guard keeps it out.
  private static final String WRONG = "127.97.0.9";

  private static final int LINES_PER_FILE = 2_000;
  private static final List<String> AGENT_JVM =
      List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");

  /// If a guard keeps an address at all names, the survey that counts them tries the drain at each.
  private static final ClientOptions LONG_TIMEOUTS =
      ClientOptions.DEFAULT
          .withTryTimeout(Duration.ofMinutes(2))
          .withDeadline(Duration.ofMinutes(2));

  private final int port = FreePorts.next();
  private ServerSocket balancer;
  private final List<AgentProcess> agents = new ArrayList<>();
  private HoldfastClient client;
  private final int names =
      Integer.getInteger("holdfast.guarded.names", TestSize.choose(50, 100_000));

  @Test
  void stopsWrongChangesAndLetsASharedBalancerFailOver() throws Exception {
    ClusterOptions options =
        TestSize.choose(ClusterOptions.small("guarded"), ClusterOptions.asDistributed("guarded"));
    listen();
    try (Cluster cluster = Cluster.start(options.withNodes("n1"));
        HoldfastClient operator = cluster.client(Cluster.OPERATOR, LONG_TIMEOUTS)) {
      client = operator;
      client.zones().create(EmptyZone.named(ZONE));
      Path right = write(cluster.createDirectory("right"), BALANCERS.getLast());
      Path plans = cluster.createDirectory("planner").resolve("plans");
      replace(plans, right);
      agents.add(cluster.startAgent("planner", AGENT_JVM, List.of("planner", plans.toString())));
      agents.add(cluster.startAgent("enactor", AGENT_JVM, List.of("enactor")));
      awaitThat(() -> BALANCERS.stream().allMatch(address -> having(address) == names));
      Cli guards =
          Cli.at(
              cluster.grpcAddresses(),
              "guards",
              "set",
              ZONE,
              "--max-endpoints-changed",
              "20%/1h",
              "--max-removal",
              "50%",
              "--velocity",
              "60%/1h",
              "--timeout",
              "1m");
      assertThat(guards.exitCode()).as(guards.toString()).isZero();

      replace(plans, write(cluster.createDirectory("wrong"), WRONG));
      awaitThat(this::isRefusedEverywhere);
      assertThat(having(WRONG)).isZero();

      failOverAndBack(names);
      assertThat(having(WRONG)).isZero();

      // The wrong plan still waits, so the end of the drift shows that the planner has withdrawn
      // it.
      awaitThat(this::isRefusedEverywhere);
      replace(plans, right);
      awaitThat(() -> drift().getCausesCount() == 0);
      int written = putWrongNames();
      assertThat(written).isEqualTo(names / 5);
      assertThat(having(WRONG)).isEqualTo(written);

      failOverAndBack(names - written);
    }
  }

  private void failOverAndBack(int returning) throws IOException {
    String failing = BALANCERS.getFirst();
    balancer.close();
    awaitThat(() -> having(failing) == 0);
    assertThat(having(BALANCERS.get(1))).isEqualTo(names);
    listen();
    awaitThat(() -> having(failing) >= returning);
  }

  /// Whether the wrong plan waits at all names, and the enactor has tried it.
  private boolean isRefusedEverywhere() throws InterruptedException {
    if (drift().getCausesList().stream().mapToLong(DriftCount::getCount).sum() < names) {
      return false;
    }
    try (Watch<StreamAuditResponse> audit =
        client.audit().follow(StreamAuditRequest.getDefaultInstance())) {
      while (true) {
        StreamAuditResponse part = audit.next(Duration.ofMinutes(1)).orElseThrow();
        if (part.getEntriesList().stream()
            .flatMap(entry -> entry.getRefusalDetailsList().stream())
            .anyMatch(refusal -> refusal.getRule().equals(MaxEndpointsChanged.RULE))) {
          return true;
        }
        if (part.getLastSequence() == part.getNewestSequence()) {
          return false;
        }
      }
    }
  }

  private DriftSummary drift() {
    var request = ListDriftRequest.newBuilder().setPage(PageRequest.newBuilder().setPageSize(1));
    return client.planners().drift(request.build()).getSummary();
  }

  /// @return how many puts the store has accepted before it refused one
  private int putWrongNames() {
    var set =
        RecordSet.newBuilder()
            .setType("A")
            .setTtlSeconds(30)
            .addAllValues(BALANCERS.subList(1, 3))
            .addValues(WRONG);
    for (int i = 0; i < names; i++) {
      try {
        client
            .recordSets()
            .put(
                PutRecordSetsRequest.newBuilder()
                    .addRecordSets(set.setName("n%d.%s".formatted(i, ZONE)))
                    .build());
      } catch (RefusedException refused) {
        assertThat(refused.refusals().getFirst().getRule()).isEqualTo(MaxEndpointsChanged.RULE);
        return i;
      }
    }
    return names;
  }

  /// The number of names that answer with an address.
  private long having(String address) {
    var preview = SurveyDrainRequest.newBuilder().addNetworks(address).setProgressOnly(true);
    return client.drains().survey(preview.build()).getSummary().getRemainingCount();
  }

  private void awaitThat(Callable<Boolean> condition) {
    await()
        .atMost(Duration.ofMinutes(3 + names / 20_000))
        .pollInterval(Duration.ofMillis(100 + names / 50))
        .ignoreException(UnreachableException.class)
        .until(() -> {
          agents.forEach(AgentProcess::check);
          return condition.call();
        });
  }

  private Path write(Path directory, String third) throws IOException {
    String record =
        """
        : {type: A, ttl: 30, values: [%1$s, %2$s, %3$s], dynamic: {pools: {main: {values: \
        [{value: %1$s}, {value: %2$s, status: up}, {value: %3$s, status: up}]}}, \
        rules: [{pool: main}]}, octodns: {healthcheck: {protocol: TCP, port: %4$d}}, \
        holdfast: {interval: 1s}}
        """
            .formatted(BALANCERS.get(0), BALANCERS.get(1), third, port);
    Path zone = Files.createDirectory(directory.resolve(ZONE));
    for (int first = 0; first < names; first += LINES_PER_FILE) {
      Files.writeString(
          zone.resolve("part-%d.yaml".formatted(first)),
          IntStream.range(first, Math.min(names, first + LINES_PER_FILE))
              .mapToObj(i -> "n" + i + record)
              .collect(Collectors.joining()));
    }
    return directory;
  }

  /// Switches a link, so that the planner never sees a part of the new files.
  private static void replace(Path link, Path directory) throws IOException {
    Path next = Files.createSymbolicLink(link.resolveSibling("next"), directory);
    Files.move(next, link, StandardCopyOption.ATOMIC_MOVE);
  }

  /// Only the first balancer is checked, so that a slow check of another one cannot disturb the
  /// test.
  private void listen() throws IOException {
    ServerSocket server = new ServerSocket();
    server.setReuseAddress(true);
    server.bind(new InetSocketAddress(InetAddress.ofLiteral(BALANCERS.getFirst()), port));
    balancer = server;
    Thread.startVirtualThread(() -> {
      try {
        while (true) {
          server.accept().close();
        }
      } catch (IOException _) {
        // The balancer has failed, or the test is over.
      }
    });
  }

  @AfterEach
  void closeBalancer() throws IOException {
    balancer.close();
  }
}
