package dev.holdfast.replica.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.protocol.state.State;
import dev.holdfast.replica.ReplicaConfig;
import dev.holdfast.replica.clock.MemberClocks;
import dev.holdfast.replica.consistency.LocalAlarms;
import dev.holdfast.replica.consistency.MemoryUse;
import dev.holdfast.replica.consistency.StateSums;
import dev.holdfast.replica.heap.HeapBudget;
import dev.holdfast.replica.storage.KnownNodeIds;
import dev.holdfast.replica.storage.SeenDirectoryStates;
import dev.holdfast.testing.TestTimeouts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node that has just started does not count its state until there is a leader, so that its first
/// answers come sooner.
class ConsistencyCheckRoundsTest {

  private static final ReplicaConfig.Safeguards OFTEN =
      new ReplicaConfig.Safeguards(Duration.ofMillis(1), Duration.ofMinutes(10), 0, Long.MAX_VALUE);

  @TempDir private Path directory;

  @Test
  void countsTheStateOnlyAfterALeaderIsElected() throws IOException {
    AtomicBoolean led = new AtomicBoolean();
    AtomicInteger looks = new AtomicInteger();
    ReplicaConfig config =
        ReplicaConfig.of("test", "a", Map.of("a", new InetSocketAddress("127.0.0.1", 1)), directory)
            .with(OFTEN);
    try (StateSums sums = new StateSums("a", 7, State.EMPTY);
        SeenDirectoryStates seen = SeenDirectoryStates.read(directory.resolve("seen-members"));
        MemberStatusClient caller =
            new MemberStatusClient(
                config,
                KnownNodeIds.read(directory.resolve("acquaintances")),
                seen,
                new MemberClocks(
                    "a", InstantSource.system(), System::nanoTime, () -> Set.of("a")));
        ConsistencyCheckRounds rounds =
            new ConsistencyCheckRounds(
                config,
                sums,
                new LocalAlarms("a", 0, Long.MAX_VALUE),
                new HeapBudget(() -> State.EMPTY),
                caller,
                () -> Long.MAX_VALUE,
                () -> MemoryUse.UNKNOWN,
                () -> new ConsistencyCheckRounds.Members(Map.of(), Collections.emptySortedSet()),
                () -> {
                  looks.incrementAndGet();
                  return led.get();
                },
                reason -> {
                  throw new AssertionError(reason);
                })) {
      await().atMost(TestTimeouts.WAIT).until(() -> looks.get() > 10);
      assertThat(sums.recounted()).isNegative();
      assertThat(rounds.last().sum()).isEmpty();

      led.set(true);
      await().atMost(TestTimeouts.WAIT).until(() -> sums.recounted() == 7);
    }
  }
}
