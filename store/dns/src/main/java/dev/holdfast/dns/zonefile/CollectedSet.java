package dev.holdfast.dns.zonefile;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Collects the records of one type at one owner, and remembers the position of the first.
/// Signatures that cover different types are collected separately, because each has the TTL of the
/// set it covers (RFC 4034, section 3).
final class CollectedSet {

  private static final int INDEX_FROM = 16;

  private final FilePosition position;
  private final RecordType type;
  private final List<Rdata> rdata = new ArrayList<>(1);
  private int ttlSeconds;
  private Set<Rdata> index = Set.of();

  CollectedSet(FilePosition position, RecordType type, int ttlSeconds, Rdata first) {
    this.position = position;
    this.type = type;
    this.ttlSeconds = ttlSeconds;
    rdata.add(first);
  }

  FilePosition position() {
    return position;
  }

  RecordType type() {
    return type;
  }

  int ttlSeconds() {
    return ttlSeconds;
  }

  List<Rdata> rdata() {
    return rdata;
  }

  /// Whether one of the records consists of exactly `name`, as an NS record does.
  boolean names(DomainName name) {
    return rdata.contains(Rdata.of(name.toWire()));
  }

  /// Whether `rdata` of `type` belongs to this set.
  boolean takes(RecordType type, Rdata rdata) {
    return this.type.equals(type)
        && (!type.equals(RecordType.RRSIG) || coversSame(this.rdata.getFirst(), rdata));
  }

  private static boolean coversSame(Rdata one, Rdata other) {
    return one.length() > 1
        && other.length() > 1
        && one.octetAt(0) == other.octetAt(0)
        && one.octetAt(1) == other.octetAt(1);
  }

  /// Adds the record at `where`, unless the set has it already.
  ///
  /// @param apart whether the file has records of other names between the set's previous record and
  ///   this one
  /// @return the TTL that the record gets
  /// @throws InvalidRecordException if the type permits only one record
  int add(FilePosition where, int ttlSeconds, Rdata next, boolean apart, Remarks remarks) {
    boolean known = contains(next);
    if (!known && (type.equals(RecordType.CNAME) || type.equals(RecordType.DNAME))) {
      throw new InvalidRecordException(
          "a second %s; the first is at %s, and a name may have only one"
              .formatted(type, position));
    }
    int chosen = chooseTtl(where, ttlSeconds, apart, remarks);
    if (known) {
      remarks.add(where, "the same %s record a second time; the set starts at %s", type, position);
    } else {
      rdata.add(next);
      if (rdata.size() > INDEX_FROM) {
        index.add(next);
      }
    }
    return chosen;
  }

  /// Chooses the one TTL of the set, as BIND does. It is the TTL of the first record. If the set
  /// continues after records of other names, the first TTL of the continuation replaces it.
  private int chooseTtl(FilePosition where, int other, boolean apart, Remarks remarks) {
    if (other == ttlSeconds) {
      return other;
    }
    int chosen = apart ? other : ttlSeconds;
    remarks.add(
        where,
        "TTL %d differs from the TTL %d of the same record set at %s; the set gets %d",
        other,
        ttlSeconds,
        position,
        chosen);
    ttlSeconds = chosen;
    return chosen;
  }

  /// Most sets are small and are searched linearly. A large set gets an index.
  private boolean contains(Rdata next) {
    if (rdata.size() < INDEX_FROM) {
      return rdata.contains(next);
    }
    if (index.isEmpty()) {
      index = new HashSet<>(rdata);
    }
    return index.contains(next);
  }
}
