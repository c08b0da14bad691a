package dev.holdfast.chaos.incident.outage;

import dev.holdfast.chaos.incident.outage.OutageDns.BatchResult;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// The locks of all zones, as one enactor sees them: a TXT record in each.
///
/// The holder deletes exactly its lock record and creates a new one in the same batch as its
/// change, so a batch fails as a whole if another enactor has taken the lock. That gives mutual
/// exclusion but no order: a late enactor gets the lock too.
final class OutageLocks {

  private static final String PREFIX = "_lock.";

  private final OutageDns dns;
  private final String holder;
  private final OutageRules rules;
  private final InstantSource clock;

  OutageLocks(OutageDns dns, String holder, OutageRules rules, InstantSource clock) {
    this.dns = dns;
    this.holder = holder;
    this.rules = rules;
    this.clock = clock;
  }

  static String nameIn(String zone) {
    return PREFIX + zone;
  }

  static boolean isLock(String name) {
    return name.startsWith(PREFIX);
  }

  /// Takes the lock of `zone` if it is free.
  Optional<OutageEntry.Lock> tryTake(String zone) {
    Instant now = clock.instant();
    Optional<OutageEntry.Lock> seen =
        dns.read(zone, nameIn(zone)).map(OutageEntry.Lock.class::cast);
    if (seen.filter(lock -> !lock.isFree(now)).isPresent()) {
      return Optional.empty();
    }
    Instant until = now.plus(rules.lockLifetime());
    OutageEntry.Lock mine =
        seen.map(lock -> lock.taken(holder, until))
            .orElse(new OutageEntry.Lock(holder, until, OptionalLong.empty()));
    List<OutageChange> batch =
        seen.map(lock -> exchange(zone, lock, mine))
            .orElse(List.of(new OutageChange.Create(nameIn(zone), mine)));
    return switch (dns.apply(zone, batch)) {
      case BatchResult.Accepted() -> Optional.of(mine);
      case BatchResult.Rejected(var _) -> Optional.empty();
    };
  }

  /// The changes that release the lock, at the start of every batch of its holder.
  List<OutageChange> givingBack(String zone, OutageEntry.Lock held) {
    return exchange(zone, held, held.givenBack(clock.instant()));
  }

  /// As [#givingBack]; with the fence, the lock also records the plan that the batch installs.
  List<OutageChange> installing(String zone, OutageEntry.Lock held, long plan) {
    OutageEntry.Lock free = held.givenBack(clock.instant());
    return exchange(zone, held, rules.fenced() ? free.installed(plan) : free);
  }

  /// Does nothing if another enactor has taken the lock.
  void giveBack(String zone, OutageEntry.Lock held) {
    dns.apply(zone, givingBack(zone, held));
  }

  private static List<OutageChange> exchange(
      String zone, OutageEntry.Lock from, OutageEntry.Lock to) {
    return List.of(
        new OutageChange.Delete(nameIn(zone), from), new OutageChange.Create(nameIn(zone), to));
  }
}
