package dev.holdfast.agents.outside;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.lab.NameServer;
import dev.holdfast.testing.TestSize;
import dev.holdfast.testing.TestTimeouts;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Three enactors of one target that are killed or stopped at each of their messages, against real
/// servers. The newest plan arrives, and no answer is empty or goes back.
@Tag("long")
class LostMessagesTest {

  @TempDir Path directory;

  static List<NameServer.Kind> servers() {
    return TestSize.choose(List.of(NameServer.Kind.BIND), List.of(NameServer.Kind.values()));
  }

  /// A new enactor starts for each message. The others are held until it has ended, so that it is
  /// the one that writes.
  @ParameterizedTest
  @MethodSource("servers")
  void anEnactorIsKilledBeforeAndAfterEachMessage(NameServer.Kind kind) throws Exception {
    try (ThreeEnactors all = new ThreeEnactors(kind, directory, 400)) {
      all.enactor(1).start();
      all.enactor(2).start();
      int kills = 0;
      boolean killed = true;
      while (killed) {
        CountDownLatch release = new CountDownLatch(1);
        for (int other = 1; other <= 2; other++) {
          all.enactor(other).proxy().set((_, _) -> release.await(60, TimeUnit.SECONDS));
        }
        all.publish();
        killed = killAt(all, kills + 1);
        kills += killed ? 1 : 0;
        release.countDown();
        all.awaitNewest();
      }

      // Both ways: the check of the fence, the transfer and at least two updates.
      assertThat(kills).isGreaterThanOrEqualTo(8);
      all.assertNeverBackwardOrEmpty();
    }
  }

  /// @param last which message, of both directions, is lost together with the enactor
  /// @return whether there were so many messages before the newest plan was in place
  private static boolean killAt(ThreeEnactors all, int last) throws Exception {
    AtomicInteger messages = new AtomicInteger();
    CountDownLatch reached = new CountDownLatch(1);
    ProxiedEnactor victim = all.enactor(0);
    victim
        .proxy()
        .set((_, _) -> {
          if (messages.incrementAndGet() >= last) {
            reached.countDown();
            return false;
          }
          return true;
        });
    victim.start();
    boolean killed = false;
    while (!killed && (messages.get() < last - 1 || !all.isNewestInPlace())) {
      killed = reached.await(100, TimeUnit.MILLISECONDS);
    }
    victim.kill();
    return killed;
  }

  @ParameterizedTest
  @MethodSource("servers")
  void theReplyToEachEnactorsFirstUpdateIsLost(NameServer.Kind kind) throws Exception {
    try (ThreeEnactors all = new ThreeEnactors(kind, directory, 2)) {
      AtomicInteger lost = new AtomicInteger();
      for (int i = 0; i < 3; i++) {
        AtomicBoolean first = new AtomicBoolean(true);
        all.enactor(i).start();
        all.enactor(i)
            .proxy()
            .set((reply, update) -> {
              boolean loses = reply && update && first.getAndSet(false);
              lost.addAndGet(loses ? 1 : 0);
              return !loses;
            });
      }

      for (int round = 0; round < 5; round++) {
        all.publish();
        all.awaitNewest();
      }

      assertThat(lost.get()).isPositive();
      all.assertNeverBackwardOrEmpty();
    }
  }

  /// Two enactors are stopped with an update on its way, one after the other. Their updates arrive
  /// after those of a newer plan.
  @ParameterizedTest
  @MethodSource("servers")
  void twoEnactorsAreStoppedInTurnAndContinueLate(NameServer.Kind kind) throws Exception {
    try (ThreeEnactors all = new ThreeEnactors(kind, directory, 2)) {
      List<CountDownLatch> stopped = List.of(new CountDownLatch(1), new CountDownLatch(1));
      CountDownLatch resume = new CountDownLatch(1);
      List<CountDownLatch> answered = List.of(new CountDownLatch(1), new CountDownLatch(1));
      for (int i = 0; i < 2; i++) {
        CountDownLatch reached = stopped.get(i);
        CountDownLatch continued = answered.get(i);
        AtomicInteger updates = new AtomicInteger();
        all.publish();
        all.enactor(i)
            .proxy()
            .set((reply, update) -> {
              // The first update only checks the fence.
              if (update && !reply && updates.incrementAndGet() == 2) {
                reached.countDown();
                resume.await();
              } else if (update && reply && updates.get() >= 2) {
                continued.countDown();
              }
              return true;
            });
        all.enactor(i).start();
        assertThat(reached.await(TestTimeouts.WAIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
      }
      all.publish();
      all.enactor(2).start();
      all.awaitNewest();

      resume.countDown();

      for (CountDownLatch continued : answered) {
        assertThat(continued.await(TestTimeouts.WAIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
      }
      assertThat(all.isNewestInPlace()).isTrue();
      all.assertNeverBackwardOrEmpty();
    }
  }
}
