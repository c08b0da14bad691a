package dev.holdfast.dns.transfer;

import dev.holdfast.dns.lookup.OwnedSet;
import dev.holdfast.dns.lookup.SignedZones;
import dev.holdfast.dns.lookup.SoaSet;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.zone.Signatures;
import dev.holdfast.zone.Zone;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;

/// Iterates over the records of a whole zone, between two copies of its SOA. A `Stream` would take
/// twice as long for a million names.
final class ZoneRecords implements Iterator<OwnedSet> {

  private static final int AHEAD = 32;

  private final OwnedSet soa;
  private final boolean signed;
  private final Iterator<Map.Entry<DomainName, Endpoint>> endpoints;
  private final DomainName[] owners = new DomainName[AHEAD];
  private final Endpoint[] values = new Endpoint[AHEAD];
  private final RecordSets[] contents = new RecordSets[AHEAD];
  private int read;
  private int next;
  private Iterator<RecordSet> sets = Collections.emptyIterator();
  private boolean begun;
  private boolean ended;

  ZoneRecords(Zone zone) {
    this.soa = SoaSet.of(zone);
    // Invalid signatures are left out, as in answers, so that secondaries do not serve them.
    this.signed = !SignedZones.hasSignatures(zone) || SignedZones.hasValidSignatures(zone);
    this.endpoints = zone.endpoints().entrySet().iterator();
  }

  /// Reads the next names in several passes, so that the CPU fetches the objects of all of them
  /// from memory in parallel. Reading one name after the other takes a third longer in a large
  /// zone.
  ///
  /// @return 0 at the end of the zone. Otherwise a number that depends on every object, so that the
  ///   compiler cannot remove the passes
  private int readAhead() {
    next = 0;
    for (read = 0; read < AHEAD && endpoints.hasNext(); read++) {
      Map.Entry<DomainName, Endpoint> entry = endpoints.next();
      owners[read] = entry.getKey();
      values[read] = entry.getValue();
    }
    int octets = read;
    for (int i = 0; i < read; i++) {
      contents[i] = values[i].live().contents();
    }
    for (int i = 0; i < read; i++) {
      octets += owners[i].sortKeyLength();
    }
    for (int i = 0; i < read; i++) {
      for (RecordSet set : contents[i]) {
        octets += set.rdata().getFirst().length();
      }
    }
    return octets;
  }

  @Override
  public boolean hasNext() {
    return !ended;
  }

  @Override
  public OwnedSet next() {
    if (ended) {
      throw new NoSuchElementException();
    }
    if (!begun) {
      begun = true;
      return soa;
    }
    while (true) {
      while (sets.hasNext()) {
        RecordSet set = sets.next();
        if (signed || !Signatures.isOne(set.type())) {
          return new OwnedSet(owners[next - 1], set.flattened());
        }
      }
      if (next == read && readAhead() == 0) {
        ended = true;
        return soa;
      }
      sets = contents[next++].iterator();
    }
  }
}
