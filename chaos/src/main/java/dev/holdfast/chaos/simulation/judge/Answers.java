package dev.holdfast.chaos.simulation.judge;

import dev.holdfast.dns.lookup.Answer;
import dev.holdfast.dns.lookup.Lookup;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.PooledSet;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.Zones;
import java.util.List;

/// The DNS answers that follow from a state.
final class Answers {

  private static final List<RecordType> ADDRESSES = List.of(RecordType.A, RecordType.AAAA);

  private Answers() {}

  /// Whether the name, or the target of its alias within the zone, has an address.
  static boolean hasAddress(Zones zones, DomainName owner) {
    for (RecordType type : ADDRESSES) {
      Answer answer = Lookup.answer(zones, owner, type);
      if (answer.answer().stream().anyMatch(owned -> owned.set().type().equals(type))) {
        return true;
      }
    }
    return false;
  }

  /// What a name would answer if all backends were healthy. The simulated files have only one pool
  /// in a record, and give such a record a TTL that no other has.
  static RecordSets unimpaired(Wanted wanted) {
    RecordSets contents = wanted.contents();
    for (PooledSet set : wanted.definition().pooled()) {
      contents =
          contents.with(
              new RecordSet(
                  set.type(), set.lastResort().ttlSeconds(), set.pools().getFirst().values()));
    }
    return contents;
  }

  /// The live generation of the name itself; 0 if there never was one.
  static long generation(Zones zones, DomainName owner) {
    return zones
        .enclosing(owner)
        .flatMap(zone -> zone.endpoint(owner))
        .map(Endpoint::live)
        .map(live -> live.generation())
        .orElse(0L);
  }
}
