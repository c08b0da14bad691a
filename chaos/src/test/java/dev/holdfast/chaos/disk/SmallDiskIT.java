package dev.holdfast.chaos.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import dev.holdfast.chaos.answer.DigSocket;
import dev.holdfast.chaos.answer.Question;
import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.ClusterOptions;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.client.OverLimitException;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.DeleteRecordSetsRequest;
import dev.holdfast.v1.RecordSetKey;
import dev.holdfast.v1.RollBackRequest;
import dev.holdfast.v1.StatusRequest;
import dev.holdfast.v1.StatusResponse;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The disk of one follower runs full under load. The cluster refuses writes before it is full,
/// continues with everything else, and accepts writes again when there is room. The node never
/// stops.
@Tag("long")
class SmallDiskIT {

  private static final String KEPT = "kept." + AcknowledgedWrites.ZONE;
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @Test
  void aNearlyFullDiskStopsOnlyRequestsThatGrowTheState() throws Exception {
    try (Cluster cluster = Cluster.start(ClusterOptions.small("small-disk"));
        AcknowledgedWrites ledger = new AcknowledgedWrites(cluster)) {
      ledger.put(KEPT, "A", "192.0.2.1");
      ledger.put(KEPT, "AAAA", "2001:db8::1");
      ledger.put(KEPT, "A", "192.0.2.2");
      NodeProcess node = follower(cluster, ledger);
      node.stop();
      SmallDisk disk = SmallDisk.at(node.dataDirectory(), 384);
      try {
        node.start();
        cluster.awaitReady();
        ledger.awaitProgress();

        Path ballast = disk.fillTo(100);
        OverLimitException refused = awaitRefusal(ledger);
        assertThat(refused)
            .hasMessageContaining(
                "free disk space of node %s (free-space-alarm): the limit is 128 MiB at least"
                    .formatted(node.id()));
        assertOtherRequestsSucceed(ledger, node);

        await()
            .atMost(TIMEOUT)
            .untilAsserted(
                () -> assertThat(node.dataDirectory().resolve("journal")).isEmptyDirectory());

        Files.delete(ballast);
        ledger.awaitProgress();
        assertThat(node.isAlive()).isTrue();
        ledger.assertNothingLost();
        await().atMost(TIMEOUT).untilAsserted(() -> ledger.assertAllInJournal(node));
      } finally {
        node.kill();
        disk.close();
      }
    }
  }

  private static NodeProcess follower(Cluster cluster, AcknowledgedWrites ledger) {
    StatusResponse status = ledger.client().cluster().status(StatusRequest.getDefaultInstance());
    return cluster.nodes().stream()
        .filter(node -> !node.id().equals(status.getLeaderId()))
        .findFirst()
        .orElseThrow();
  }

  private static OverLimitException awaitRefusal(AcknowledgedWrites ledger) {
    return await()
        .atMost(TIMEOUT)
        .until(
            () ->
                catchThrowableOfType(
                    OverLimitException.class,
                    () -> ledger.put("late." + AcknowledgedWrites.ZONE, "A", "192.0.2.9")),
            refused -> refused != null);
  }

  private static void assertOtherRequestsSucceed(AcknowledgedWrites ledger, NodeProcess small)
      throws Exception {
    ledger
        .client()
        .recordSets()
        .delete(
            DeleteRecordSetsRequest.newBuilder()
                .addKeys(RecordSetKey.newBuilder().setName(KEPT).setType("AAAA"))
                .build());
    ledger.client().plans().rollBack(RollBackRequest.newBuilder().addEndpoints(KEPT).build());
    assertThat(ledger.client().recordSets().find(KEPT).orElseThrow().getRecordSetsCount())
        .isEqualTo(2);
    try (DigSocket dns = new DigSocket(small.dnsAddress(), TestTimeouts.WAIT)) {
      assertThat(dns.addresses(new Question(KEPT, Question.Family.A)))
          .containsExactly(InetAddress.ofLiteral("192.0.2.2"));
    }
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() ->
            assertThat(
                    ledger
                        .client()
                        .cluster()
                        .status(StatusRequest.getDefaultInstance())
                        .getAlarmsList())
                .anySatisfy(alarm -> {
                  assertThat(alarm.getNodeId()).isEqualTo(small.id());
                  assertThat(alarm.getRule()).isEqualTo("free-space-alarm");
                }));
  }
}
