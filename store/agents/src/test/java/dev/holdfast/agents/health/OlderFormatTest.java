package dev.holdfast.agents.health;

import static dev.holdfast.agents.health.TestPools.OFTEN;
import static dev.holdfast.agents.health.TestPools.check;
import static dev.holdfast.agents.health.TestPools.pools;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.client.ClientOptions;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.server.Node;
import dev.holdfast.server.config.NodeConfig;
import dev.holdfast.testing.FreePorts;
import dev.holdfast.v1.ListBackendsRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A planner reports to a real node that cannot take parts, and goes on when it is upgraded.
class OlderFormatTest {

  private static final String NEWEST_FORMAT = "holdfast.newest-format";
  private static final Duration LONG = Duration.ofMinutes(2);

  private final AtomicLong skippedNanos = new AtomicLong();
  private final String grpc = "127.0.0.1:" + FreePorts.next();

  @TempDir Path folder;

  @Test
  void sendsWholeReportsAndFollowsItsOwnResultsBeyondTheirLimit() throws IOException {
    NodeConfig config = config();
    try (TestBackend backend = new TestBackend("127.0.0.1", 0);
        HoldfastClient client =
            HoldfastClient.connect(List.of(grpc), new ClientOptions("planner", LONG, LONG));
        ReportedHealth health =
            new ReportedHealth(
                new HealthChecks(OFTEN, LONG),
                client,
                "planner",
                () -> System.nanoTime() + skippedNanos.get(),
                Long.MAX_VALUE)) {
      HealthCheck web = check(backend.port(), "/", OFTEN);
      List<HealthCheck> all = new ArrayList<>(List.of(web));
      try (Node _ = startInFormatFive(config)) {
        health.check(pools(all));
        exchangeUntil(health, () -> health.results().isKnown(web));
        backend.answerWith(503);
        exchangeUntil(health, () -> health.results().isDown(web));
        assertThat(health.trouble()).isEmpty();
        assertThat(isListedAsDown(client, web)).isTrue();

        for (int i = 0; i < Limits.REPORTED_BACKENDS; i++) {
          all.add(check(backend.port(), "/" + i, Duration.ofHours(1)));
        }
        health.check(pools(all));
        backend.answerWith(200);
        exchangeUntil(health, () -> !health.results().isDown(web));
        assertThat(health.trouble().orElseThrow()).contains("10001 checks", "upgrade");
        assertThat(isListedAsDown(client, web)).isTrue();
      }

      try (Node _ = Node.start(config)) {
        exchangeUntil(
            health,
            () -> {
              skippedNanos.addAndGet(ReportedHealth.AFTER_REFUSAL.toNanos());
              return health.trouble().isEmpty();
            });
        assertThat(isListedAsDown(client, web)).isFalse();
      }
    }
  }

  private static boolean isListedAsDown(HoldfastClient client, HealthCheck check) {
    return client
        .backends()
        .list(ListBackendsRequest.getDefaultInstance())
        .anyMatch(found -> found.getCheck().equals(ReportedHealth.name(check)) && found.getDown());
  }

  private static void exchangeUntil(PoolHealth health, BooleanSupplier condition) {
    await()
        .atMost(LONG)
        .until(() -> {
          health.exchange(false);
          return condition.getAsBoolean();
        });
  }

  private static Node startInFormatFive(NodeConfig config) throws IOException {
    System.setProperty(NEWEST_FORMAT, "5");
    try {
      return Node.start(config);
    } finally {
      System.clearProperty(NEWEST_FORMAT);
    }
  }

  private NodeConfig config() throws IOException {
    Path file = folder.resolve("node.yaml");
    Files.writeString(
        file,
        """
        cluster: one
        node: n1
        data: data
        initialise: true
        replication: {election_timeout_min: 300ms, election_timeout_max: 600ms, free_space_min: 1MiB}
        members:
          - {id: n1, grpc: '%s', raft: '127.0.0.1:%d', dns: '127.0.0.1:%d', http: '127.0.0.1:%d'}
        """
            .formatted(grpc, FreePorts.next(), FreePorts.next(), FreePorts.next()));
    return NodeConfig.load(file);
  }
}
