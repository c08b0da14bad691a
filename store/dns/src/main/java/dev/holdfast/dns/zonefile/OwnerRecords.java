package dev.holdfast.dns.zonefile;

import dev.holdfast.dns.text.TypeText;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Collects the records of one owner name by type.
final class OwnerRecords {

  /// SIG, KEY and NXT.
  private static final Set<Integer> OBSOLETE = Set.of(24, 25, 30);

  private final List<CollectedSet> sets = new ArrayList<>(2);

  /// Where the owner was named first.
  FilePosition position() {
    return sets.getFirst().position();
  }

  List<CollectedSet> sets() {
    return sets;
  }

  boolean has(RecordType type) {
    return find(type).isPresent();
  }

  Optional<CollectedSet> find(RecordType type) {
    for (CollectedSet set : sets) {
      if (set.type().equals(type)) {
        return Optional.of(set);
      }
    }
    return Optional.empty();
  }

  /// The set to which `rdata` of `type` belongs.
  Optional<CollectedSet> find(RecordType type, Rdata rdata) {
    for (CollectedSet set : sets) {
      if (set.takes(type, rdata)) {
        return Optional.of(set);
      }
    }
    return Optional.empty();
  }

  /// Adds a set. The obsolete types KEY, SIG and NXT were allowed beside a CNAME (RFC 2535), so
  /// they are left out there with a remark instead of an error.
  ///
  /// @throws InvalidRecordException if the set conflicts with a CNAME, or is a CNAME beside other
  ///   sets
  void add(CollectedSet set, Remarks remarks) {
    if (set.type().equals(RecordType.CNAME)) {
      sets.removeIf(other -> isLeftOutBesideCname(other, remarks));
    } else if (has(RecordType.CNAME) && isLeftOutBesideCname(set, remarks)) {
      return;
    }
    for (CollectedSet other : sets) {
      if (conflict(set.type(), other.type()) || conflict(other.type(), set.type())) {
        throw new InvalidRecordException(
            "%s beside the %s at %s; a CNAME stands alone"
                .formatted(set.type(), other.type(), other.position()));
      }
    }
    sets.add(set);
  }

  private static boolean isLeftOutBesideCname(CollectedSet set, Remarks remarks) {
    boolean obsolete = OBSOLETE.contains(set.type().code());
    if (obsolete) {
      remarks.add(set.position(), "%s beside a CNAME is left out", TypeText.print(set.type()));
    }
    return obsolete;
  }

  private static boolean conflict(RecordType one, RecordType other) {
    return one.equals(RecordType.CNAME)
        && !other.equals(RecordType.RRSIG)
        && !other.equals(RecordType.NSEC);
  }

  /// The store keeps all signatures of a name as one set, which gets the lowest of their TTLs. Each
  /// signature still has its original TTL in its data.
  RecordSets toRecordSets() {
    List<RecordSet> made = new ArrayList<>(sets.size());
    List<Rdata> signatures = new ArrayList<>();
    int ttlSeconds = RecordSet.MAX_TTL_SECONDS;
    for (CollectedSet set : sets) {
      if (set.type().equals(RecordType.RRSIG)) {
        signatures.addAll(set.rdata());
        ttlSeconds = Math.min(ttlSeconds, set.ttlSeconds());
      } else {
        made.add(new RecordSet(set.type(), set.ttlSeconds(), set.rdata()));
      }
    }
    if (!signatures.isEmpty()) {
      made.add(new RecordSet(RecordType.RRSIG, ttlSeconds, signatures));
    }
    return RecordSets.of(made);
  }
}
