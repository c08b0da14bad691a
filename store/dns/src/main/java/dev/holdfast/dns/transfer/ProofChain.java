package dev.holdfast.dns.transfer;

import dev.holdfast.dns.lookup.Nsec;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Zone;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.pcollections.TreePMap;

/// The chain of NSEC or NSEC3 records that secondaries need for one version of a zone that the
/// nodes sign. Deriving the chain of another version takes time in proportion to the names that
/// differ.
///
/// @param names the names in the chain, by the owner of their record: the name itself for NSEC, or
///   its hash for NSEC3
record ProofChain(Zone zone, TreePMap<DomainName, DomainName> names) {

  /// SHA-1, no opt-out, no further iterations, no salt (RFC 9276).
  static final Rdata NSEC3_PARAMETERS = Rdata.of(new byte[] {1, 0, 0, 0, 0});

  private static final byte[] NO_SALT = {};

  static ProofChain of(Zone zone) {
    SortedMap<DomainName, DomainName> names = new TreeMap<>();
    SortedSet<DomainName> all = new TreeSet<>();
    zone.endpoints().keySet().forEach(name -> addWithAncestors(zone, name, all));
    for (DomainName name : all) {
      if (hasRecord(zone, name)) {
        names.put(proofOwner(zone, name), name);
      }
    }
    return new ProofChain(zone, TreePMap.fromSortedMap(names));
  }

  /// The chain of `other`, which is another version of this zone.
  ProofChain at(Zone other) {
    if (isHashed(other) != isHashed(zone)) {
      return of(other);
    }
    TreePMap<DomainName, DomainName> changed = names;
    for (DomainName name : affected(other)) {
      DomainName proofOwner = proofOwner(other, name);
      changed = hasRecord(other, name) ? changed.plus(proofOwner, name) : changed.minus(proofOwner);
    }
    return new ProofChain(other, changed);
  }

  /// The names whose records or signatures may differ in `other` because of a change of records.
  SortedSet<DomainName> affected(Zone other) {
    SortedSet<DomainName> affected = new TreeSet<>();
    zone.endpoints()
        .differences(
            other.endpoints(),
            (name, before, after) -> {
              if (contents(before) != contents(after)) {
                addWithAncestors(zone, name, affected);
              }
              if (hides(zone, name) != hides(other, name)) {
                other.answeringBelow(name).forEach(it -> addWithAncestors(zone, it, affected));
              }
            });
    return affected;
  }

  private static RecordSets contents(Optional<Endpoint> endpoint) {
    return endpoint.map(known -> known.live().contents()).orElse(RecordSets.NONE);
  }

  /// Adds `name` and its ancestors, because with NSEC3 empty non-terminals have records too.
  private static void addWithAncestors(Zone zone, DomainName name, SortedSet<DomainName> names) {
    for (int labels = name.labelCount(); labels >= zone.name().labelCount(); labels--) {
      if (!names.add(name.ancestor(labels))) {
        return;
      }
    }
  }

  static boolean isHashed(Zone zone) {
    return zone.signing().orElseThrow().policy().nsec3();
  }

  /// The owner of the record for `name`.
  static DomainName proofOwner(Zone zone, DomainName name) {
    return isHashed(zone) ? Nsec.hashed(name, zone.name(), NO_SALT, 0) : name;
  }

  private static boolean hasRecord(Zone zone, DomainName name) {
    boolean exists = isHashed(zone) ? zone.exists(name) : !zone.contents(name).isEmpty();
    return name.equals(zone.name()) || (exists && !isHidden(zone, name));
  }

  /// Whether `name` lies below a delegation or a DNAME.
  static boolean isHidden(Zone zone, DomainName name) {
    for (int labels = zone.name().labelCount(); labels < name.labelCount(); labels++) {
      if (hides(zone, name.ancestor(labels))) {
        return true;
      }
    }
    return false;
  }

  private static boolean hides(Zone zone, DomainName name) {
    return isCut(zone, name) || zone.contents(name).has(RecordType.DNAME);
  }

  static boolean isCut(Zone zone, DomainName name) {
    return !name.equals(zone.name()) && zone.contents(name).has(RecordType.NS);
  }

  /// The owner of the record that precedes `proofOwner` in the chain, whether or not `proofOwner`
  /// is in it.
  DomainName before(DomainName proofOwner) {
    return Optional.ofNullable(names.lowerKey(proofOwner)).orElse(names.lastKey());
  }

  /// The record at `proofOwner`, if there is one.
  Optional<RecordSet> record(DomainName proofOwner, int ttlSeconds) {
    DomainName name = names.get(proofOwner);
    if (name == null) {
      return Optional.empty();
    }
    Map.Entry<DomainName, DomainName> next =
        Optional.ofNullable(names.higherEntry(proofOwner)).orElse(names.firstEntry());
    SortedSet<RecordType> types = Nsec.types(zone, name);
    if (!isHashed(zone)) {
      return Optional.of(Nsec.of(next.getKey(), types, ttlSeconds));
    }
    if (isCut(zone, name) ? types.contains(RecordType.DS) : !types.isEmpty()) {
      types.add(RecordType.RRSIG);
    }
    if (name.equals(zone.name())) {
      types.add(RecordType.NSEC3PARAM);
    }
    byte[] hash = Nsec.hash(next.getValue());
    ByteBuffer head = ByteBuffer.allocate(NSEC3_PARAMETERS.length() + 1 + hash.length);
    head.put(NSEC3_PARAMETERS.toBytes()).put((byte) hash.length).put(hash);
    return Optional.of(
        RecordSet.of(RecordType.NSEC3, ttlSeconds, Nsec.withBitmap(head.array(), types)));
  }
}
