package dev.holdfast.chaos.incident.outage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.chaos.incident.outage.OutageDns.BatchResult;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The old lock gives mutual exclusion and expires, but gives no order.
class OutageLocksTest {

  private static final String ZONE = "region.db.example.";
  private static final OutageRules RULES = OutageRules.UNFENCED;

  private final OutageDns dns = new OutageDns(Optional.empty());
  private Instant now = Instant.parse("2025-10-20T06:48:00Z");
  private final OutageLocks byA = new OutageLocks(dns, "A", RULES, () -> now);
  private final OutageLocks byB = new OutageLocks(dns, "B", RULES, () -> now);

  private BatchResult write(OutageLocks locks, OutageEntry.Lock lock) {
    List<OutageChange> batch = new ArrayList<>(locks.installing(ZONE, lock, 1));
    batch.add(new OutageChange.Upsert(ZONE, new OutageEntry.Addresses(List.of("198.18.0.1"))));
    return dns.apply(ZONE, batch);
  }

  @Test
  void onlyOneEnactorHoldsTheLock() {
    assertThat(byA.tryTake(ZONE)).isPresent();
    assertThat(byB.tryTake(ZONE)).isEmpty();
  }

  @Test
  void aBatchReleasesTheLock() {
    assertThat(write(byA, byA.tryTake(ZONE).orElseThrow())).isEqualTo(new BatchResult.Accepted());
    assertThat(byB.tryTake(ZONE)).isPresent();
  }

  @Test
  void aBatchFailsIfAnotherEnactorTookItsExpiredLock() {
    OutageEntry.Lock ofA = byA.tryTake(ZONE).orElseThrow();
    now = now.plus(RULES.lockLifetime());
    assertThat(byB.tryTake(ZONE)).isPresent();

    assertThat(write(byA, ofA)).isInstanceOf(BatchResult.Rejected.class);
    assertThat(dns.resolve(ZONE)).isEmpty();
  }

  @Test
  void anUnfencedLockHoldsNoGeneration() {
    write(byA, byA.tryTake(ZONE).orElseThrow());

    assertThat(byB.tryTake(ZONE).orElseThrow().generation()).isEmpty();
  }

  @Test
  void aFencedLockHoldsTheGeneration() {
    OutageLocks fenced = new OutageLocks(dns, "C", RULES.withFence(), () -> now);
    write(fenced, fenced.tryTake(ZONE).orElseThrow());

    assertThat(fenced.tryTake(ZONE).orElseThrow().generation()).hasValue(1);
  }
}
