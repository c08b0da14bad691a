package dev.holdfast.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.contract.Failure;
import dev.holdfast.testing.TestTimeouts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/// Goal: the client holds back only calls that the node would refuse.
class ConcurrencyLimitTest {

  private static final Duration PAUSE = Duration.ofMillis(500);
  private static final Failure BUSY =
      new Failure.OverLimit("calls", "10", "10, and 1 more", Optional.of(PAUSE));
  private static final Failure TOO_LARGE = new Failure.OverLimit("request size", "1", "2");

  private final ConcurrencyLimit limit = new ConcurrencyLimit();

  private List<ConcurrencyLimit.Permit> take(int calls) {
    List<ConcurrencyLimit.Permit> places = new ArrayList<>();
    for (int i = 0; i < calls; i++) {
      places.add(limit.take().orElseThrow());
    }
    return places;
  }

  private static void serve(ConcurrencyLimit.Permit place) {
    place.served();
    place.close();
  }

  private void refuse(ConcurrencyLimit.Permit place, Failure failure) {
    place.close();
    limit.failed(place, failure);
  }

  /// How many more calls would be sent now.
  private int free() {
    List<ConcurrencyLimit.Permit> taken = new ArrayList<>();
    for (var place = limit.take(); place.isPresent() && taken.size() < 1000; place = limit.take()) {
      taken.add(place.get());
    }
    taken.forEach(ConcurrencyLimit.Permit::close);
    return taken.size();
  }

  @Test
  void nothingIsLimitedBeforeANodeHasRefused() {
    take(500).forEach(ConcurrencyLimitTest::serve);

    assertThat(free()).isEqualTo(1000);
  }

  @Test
  void aRefusalSetsTheLimitBelowTheCallsInFlight() {
    List<ConcurrencyLimit.Permit> places = take(101);
    refuse(places.getLast(), BUSY);

    assertThat(limit.take()).isEmpty();
    assertThat(limit.full("10.0.0.1:7201").message())
        .isEqualTo(
            "concurrent calls of this client at 10.0.0.1:7201, which refused more: the limit is 90"
                + " calls at present, this is one more, which was not sent");
    assertThat(limit.full("").retryAfter()).contains(PAUSE);
    places.subList(0, 100).forEach(ConcurrencyLimit.Permit::close);
    assertThat(free()).isEqualTo(90);
  }

  @Test
  void countsABurstOfRefusalsOnce() {
    List<ConcurrencyLimit.Permit> places = take(200);
    places.subList(100, 200).forEach(place -> refuse(place, BUSY));
    places.subList(0, 100).forEach(ConcurrencyLimit.Permit::close);

    assertThat(free()).isGreaterThan(170);
  }

  @Test
  void growsWhileItIsUsedUpAndCallsSucceed() {
    List<ConcurrencyLimit.Permit> places = take(11);
    refuse(places.removeLast(), BUSY);
    places.forEach(ConcurrencyLimit.Permit::close);
    assertThat(free()).isEqualTo(9);

    for (int round = 0; round < 3; round++) {
      take(free()).forEach(ConcurrencyLimitTest::serve);
    }

    assertThat(free()).isBetween(10, 12);
  }

  @Test
  void alwaysAllowsOneCall() {
    for (int i = 0; i < 20; i++) {
      refuse(limit.take().orElseThrow(), BUSY);
    }

    assertThat(free()).isEqualTo(1);
  }

  @Test
  void ignoresFailuresThatAreNotAboutConcurrency() {
    refuse(limit.take().orElseThrow(), TOO_LARGE);
    refuse(limit.take().orElseThrow(), new Failure.Unavailable("down", PAUSE));

    assertThat(free()).isEqualTo(1000);
  }

  @Test
  void servesWaitingCallsInTheOrderInWhichTheyBegan() throws InterruptedException {
    refuse(limit.take().orElseThrow(), BUSY);
    ConcurrencyLimit.Permit only = limit.take().orElseThrow();
    List<Integer> served = new CopyOnWriteArrayList<>();
    List<Thread> callers = new ArrayList<>();
    for (int began : List.of(3, 1, 4, 2)) {
      Thread caller =
          Thread.ofPlatform()
              .start(() -> {
                try (var _ = limit.await(began, Duration.ofMinutes(5)).orElseThrow()) {
                  served.add(began);
                }
              });
      await()
          .atMost(TestTimeouts.WAIT)
          .until(() -> caller.getState() == Thread.State.TIMED_WAITING);
      callers.add(caller);
    }
    assertThat(limit.await(0, Duration.ofMillis(1))).as("a call that gives up").isEmpty();

    only.close();
    for (Thread caller : callers) {
      caller.join();
    }

    assertThat(served).containsExactly(1, 2, 3, 4);
    assertThat(free()).isEqualTo(1);
  }
}
