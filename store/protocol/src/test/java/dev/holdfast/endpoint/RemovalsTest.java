package dev.holdfast.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/// Removals count for at least as long as the window.
class RemovalsTest {

  private static final Instant START = Instant.parse("2025-10-19T22:00:00Z");
  private static final Duration HOUR = Duration.ofHours(1);

  @Test
  void countsARemovalUntilTheEndOfTheWindow() {
    Removals removals = Removals.NONE.with(3, HOUR, START);

    assertThat(removals.within(HOUR, START)).isEqualTo(3);
    assertThat(removals.within(HOUR, START.plus(HOUR).minusNanos(1))).isEqualTo(3);
    assertThat(removals.within(HOUR, START.plus(HOUR))).isZero();
  }

  @Test
  void removalsAddUpAndOldOnesAreForgotten() {
    Removals removals =
        Removals.NONE
            .with(1, HOUR, START)
            .with(2, HOUR, START.plusSeconds(1800))
            .with(4, HOUR, START.plusSeconds(3600));

    assertThat(removals.oldestFirst()).hasSize(2);
    assertThat(removals.within(HOUR, START.plusSeconds(3600))).isEqualTo(6);
  }

  @Test
  void doesNotStoreRemovalsOfZeroAddresses() {
    assertThat(Removals.NONE.with(0, HOUR, START)).isSameAs(Removals.NONE);
    assertThat(Removals.NONE.with(1, HOUR, START).with(0, HOUR, START.plus(HOUR)))
        .isSameAs(Removals.NONE);
  }

  @Test
  void mergesTheOldestRemovalsBeyondTheLimit() {
    Removals removals = Removals.NONE;
    for (int second = 0; second <= Removals.KEPT; second++) {
      removals = removals.with(1, HOUR, START.plusSeconds(second));
    }

    assertThat(removals.oldestFirst()).hasSize(Removals.KEPT);
    assertThat(removals.oldestFirst().getFirst())
        .isEqualTo(new Removals.Removal(START.plusSeconds(1), 2));
    assertThat(removals.within(HOUR, START.plus(HOUR))).isEqualTo(Removals.KEPT + 1);
    assertThat(removals.within(HOUR, START.plus(HOUR).plusSeconds(1))).isEqualTo(Removals.KEPT - 1);
  }

  @Test
  void returningAddressesTakeBackTheLatestRemovals() {
    Duration day = Duration.ofDays(1);
    Removals first = Removals.NONE.with(3, day, Instant.EPOCH);
    Removals both = first.with(2, day, Instant.EPOCH.plusSeconds(1));

    assertThat(both.without(2)).isEqualTo(first);
    assertThat(both.without(3)).isEqualTo(Removals.NONE.with(2, day, Instant.EPOCH));
  }
}
