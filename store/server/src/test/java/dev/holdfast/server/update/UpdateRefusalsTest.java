package dev.holdfast.server.update;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.record.DomainName;
import dev.holdfast.v1.RefusedUpdates;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/// Goal: refusals count for an hour, in limited memory.
class UpdateRefusalsTest {

  private Instant now = Instant.EPOCH;
  private final UpdateRefusals refusals = new UpdateRefusals(() -> now);

  private void refuse(String caller, String zone) {
    refusals.add(caller, DomainName.of(zone), DomainName.of(zone), UpdateOutcome.refused("frozen"));
  }

  @Test
  void eachRefusalCountsForAnHour() {
    refuse("dhcp", "example.");
    now = now.plus(Duration.ofMinutes(59));
    refuse("dhcp", "example.");
    assertThat(refusals.recent()).extracting(RefusedUpdates::getCount).containsExactly(2L);
    now = now.plus(Duration.ofMinutes(2));
    assertThat(refusals.recent()).extracting(RefusedUpdates::getCount).containsExactly(1L);
    now = now.plus(Duration.ofMinutes(59));
    assertThat(refusals.recent()).isEmpty();
  }

  @Test
  void aCallerWithManyZonesHidesNoOtherCaller() {
    refuse("dhcp", "example.");
    for (int i = 0; i < 300; i++) {
      refuse("flood", "zone%d.".formatted(i));
    }

    assertThat(refusals.recent())
        .hasSize(UpdateRefusals.MAX_ROWS)
        .extracting(RefusedUpdates::getName)
        .contains("example.", "zone299.");
  }
}
