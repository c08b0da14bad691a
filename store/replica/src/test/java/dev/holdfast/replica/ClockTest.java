package dev.holdfast.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.replica.clock.StoreClock;
import dev.holdfast.testing.TestTimeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: a wrong clock of one member cannot move the store's time far ahead, and that member soon
/// loses the lead.
class ClockTest {

  private static final Duration DAY = Duration.ofDays(1);

  @TempDir private Path directory;

  /// The clock offset of each node, which tests can change.
  private final Map<String, AtomicReference<Duration>> offsets = new TreeMap<>();

  private InstantSource clock(String node) {
    AtomicReference<Duration> offset = new AtomicReference<>(Duration.ZERO);
    offsets.put(node, offset);
    return () -> Instant.now().plus(offset.get());
  }

  @Test
  void aLeaderWhoseClockJumpsAheadIsReplacedAndStoreTimeStaysRight() {
    try (Cluster cluster = Cluster.unstarted(directory, Cluster.NODES)) {
      Cluster.NODES.forEach(node -> cluster.start(node, clock(node)));
      cluster.submit(put(1));
      String first = cluster.leader();

      offsets.get(first).set(DAY);
      cluster.submit(put(2));

      assertThat(cluster.node(cluster.leader()).applied().state().clock())
          .isBefore(Instant.now().plus(StoreClock.TOLERANCE).plusSeconds(1));
      await()
          .atMost(TestTimeouts.WAIT)
          .untilAsserted(() -> assertThat(cluster.leader()).isNotEqualTo(first));
      assertThat(cluster.node(first).clock().warning().orElseThrow()).contains("ahead of");
      cluster.submit(put(3));
      assertThat(cluster.node(cluster.leader()).applied().state().clock())
          .isBefore(Instant.now().plus(StoreClock.TOLERANCE).plusSeconds(1));
    }
  }

  @Test
  void storeTimeAdvancesAfterAClockWasAhead() {
    try (Cluster cluster = Cluster.unstarted(directory, List.of("n1"))) {
      InstantSource clock = clock("n1");
      offsets.get("n1").set(DAY);
      cluster.start("n1", clock);
      cluster.submit(put(1));
      Instant ahead = cluster.node("n1").applied().state().clock();
      cluster.stop("n1");

      cluster.start("n1", clock("n1"));
      cluster.submit(put(2));
      Instant then = cluster.node("n1").applied().state().clock();
      cluster.submit(put(3));

      assertThat(then).isAfter(ahead).isBefore(ahead.plus(TestTimeouts.WAIT));
      assertThat(cluster.node("n1").applied().state().clock()).isAfter(then);
    }
  }

  @Test
  @Tag("thorough")
  void aJumpOfAllClocksDoesNotMoveTheStoresTime() {
    try (Cluster cluster = Cluster.unstarted(directory, Cluster.NODES)) {
      Cluster.NODES.forEach(node -> cluster.start(node, clock(node)));
      cluster.submit(put(1));

      offsets.values().forEach(offset -> offset.set(DAY));
      await()
          .atMost(TestTimeouts.WAIT)
          .untilAsserted(() ->
              assertThat(Cluster.NODES)
                  .allSatisfy(node -> {
                    assertThat(cluster.node(node).clock().rightMembers()).hasSize(2);
                    assertThat(cluster.node(node).clock().warning().orElseThrow())
                        .contains("has jumped");
                  }));

      assertThat(Cluster.NODES)
          .allSatisfy(node ->
              assertThat(cluster.node(node).clock().now())
                  .isBefore(Instant.now().plus(StoreClock.TOLERANCE).plusSeconds(1)));
    }
  }

  private static Command put(int value) {
    return Story.put(Story.endpoint(0), value);
  }
}
