package dev.holdfast.agents.outside;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.record.DomainName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RefusedChangesTest {

  private static final TargetChange CHANGE =
      Samples.write(Samples.API, 0, 5, Samples.address("192.0.2.1"));

  private final SimulatedClock clock = new SimulatedClock();
  private final RefusedChanges refused = new RefusedChanges(clock::nanos);

  private boolean isWaiting(TargetChange change) {
    return refused.of(List.of(change)).containsKey(Samples.API);
  }

  @Test
  void triesTheSameChangeAgainAfterGrowingPauses() {
    for (int minutes : new int[] {1, 2, 4, 8, 10, 10}) {
      refused.add(List.of(CHANGE), Map.of(Samples.API, "too long"));
      clock.sleep(Duration.ofMinutes(minutes).minusNanos(1));
      assertThat(refused.of(List.of(CHANGE))).containsEntry(Samples.API, "too long");
      clock.sleep(Duration.ofNanos(1));
      assertThat(isWaiting(CHANGE)).isFalse();
    }
  }

  @Test
  void triesAnotherChangeAtOnce() {
    refused.add(List.of(CHANGE), Map.of(Samples.API, "too long"));

    assertThat(isWaiting(Samples.write(Samples.API, 0, 6, Samples.address("192.0.2.1")))).isFalse();
  }

  @Test
  void namesACauseOnceForAllItsEndpoints() {
    SortedMap<DomainName, String> causes = new TreeMap<>();
    causes.put(DomainName.of("a.example."), "the zone is full");
    causes.put(DomainName.of("b.example."), "too long");
    causes.put(DomainName.of("c.example."), "the zone is full");
    causes.put(DomainName.of("d.example."), "the zone is full");

    assertThat(RefusedChanges.lines(causes))
        .containsExactly(
            "a.example. and 2 more names stay as they are: the zone is full",
            "b.example. stays as it is: too long");
  }

  @Test
  void forgetsAChangeThatWasAccepted() {
    refused.add(List.of(CHANGE), Map.of(Samples.API, "too long"));
    refused.add(List.of(CHANGE), Map.of());

    assertThat(isWaiting(CHANGE)).isFalse();
  }
}
