package dev.holdfast.record;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/// Everything an endpoint holds: at most one [RecordSet] of each type, ordered by type number.
///
/// Sets of rules that concern one owner name alone are checked here: a CNAME stands alone but for
/// DNSSEC records (RFC 2181, section 10.1), and no SOA is kept, because the zone makes its own.
///
/// Contents of the usual size are held as one block of bytes, which plan, live state and history
/// share. That saves most of their memory, and most of the garbage collector's work on a large
/// store. Their [RecordSet] objects are built on each access, so a caller that needs them several
/// times should keep them.
///
/// `equals` ignores the capitals of names in values, as DNS does. Code that puts one object in the
/// place of an equal one must use [#isIdenticalTo] or [#letters], or a name gets another's
/// capitals.
public final class RecordSets implements Iterable<RecordSet> {
  /// Larger contents keep their objects, because each access would take too long to build them.
  private static final int MAX_PACKED_BYTES = 512;

  private static final byte[] NOT_PACKED = {};

  /// No record set at all: what a retired endpoint holds.
  public static final RecordSets NONE = ofOrdered(new RecordSet[0]);

  /// See [PackedSets].
  private final byte[] packed;

  /// Empty if the contents are packed, unless they have capitals, which the block lacks.
  private final List<RecordSet> objects;

  private RecordSets(byte[] packed, List<RecordSet> objects) {
    this.packed = packed;
    this.objects = objects;
  }

  /// The given sets as one endpoint's contents.
  ///
  /// @throws InvalidRecordException if a type occurs twice, a CNAME does not stand alone, or an SOA
  ///   is among them
  public static RecordSets of(List<RecordSet> sets) {
    if (sets.isEmpty()) {
      return NONE;
    }
    RecordSet[] sorted = sets.toArray(new RecordSet[sets.size()]);
    if (sorted.length > 1) {
      Arrays.sort(sorted, Comparator.comparing(RecordSet::type));
    }
    for (int i = 1; i < sorted.length; i++) {
      if (sorted[i].type().equals(sorted[i - 1].type())) {
        throw new InvalidRecordException(
            "record set %s is given twice".formatted(sorted[i].type()));
      }
    }
    RecordSets contents = ofOrdered(sorted);
    if (contents.has(RecordType.SOA)) {
      throw new InvalidRecordException("the SOA belongs to the zone; it is not a record set here");
    }
    if (contents.has(RecordType.CNAME) && sets.stream().anyMatch(RecordSets::excludesCname)) {
      throw new InvalidRecordException("a CNAME stands beside other record sets; it must be alone");
    }
    return contents;
  }

  public static RecordSets of(RecordSet... sets) {
    return of(List.of(sets));
  }

  private static RecordSets ofOrdered(RecordSet[] sets) {
    long length = PackedSets.length(sets);
    boolean fits = length <= MAX_PACKED_BYTES;
    boolean hasCapitals = false;
    for (RecordSet set : sets) {
      fits &= !set.hasVariants();
      hasCapitals |= set.hasCapitals();
    }
    return fits
        ? new RecordSets(
            PackedSets.pack(sets, (int) length), hasCapitals ? List.of(sets) : List.of())
        : new RecordSets(NOT_PACKED, List.of(sets));
  }

  private static boolean excludesCname(RecordSet set) {
    RecordType type = set.type();
    return !type.equals(RecordType.CNAME)
        && !type.equals(RecordType.RRSIG)
        && !type.equals(RecordType.NSEC);
  }

  public boolean isPacked() {
    return packed != NOT_PACKED;
  }

  /// The length of the block; 0 unless the contents are packed.
  public int packedLength() {
    return packed.length;
  }

  /// Copies the block to `target` from `offset` on.
  public void copyPackedTo(byte[] target, int offset) {
    System.arraycopy(packed, 0, target, offset, packed.length);
  }

  /// The lengths of the values of packed contents, with `overhead` more for each value.
  public long packedValueBytes(int overhead) {
    return PackedSets.valueBytes(packed, overhead);
  }

  public boolean isEmpty() {
    return this == NONE;
  }

  public int size() {
    return isPacked() ? PackedSets.count(packed) : objects.size();
  }

  public boolean has(RecordType type) {
    return isPacked() ? PackedSets.find(packed, type) >= 0 : find(type).isPresent();
  }

  public Optional<RecordSet> find(RecordType type) {
    if (objects.isEmpty()) {
      int offset = PackedSets.find(packed, type);
      return offset < 0 ? Optional.empty() : Optional.of(PackedSets.set(packed, offset));
    }
    for (int i = 0; i < objects.size(); i++) {
      if (objects.get(i).type().code() == type.code()) {
        return Optional.of(objects.get(i));
      }
    }
    return Optional.empty();
  }

  public boolean hasSameTypesAs(RecordSets other) {
    return isPacked() && other.isPacked()
        ? PackedSets.haveSameTypes(packed, other.packed)
        : size() == other.size() && asList().stream().allMatch(set -> other.has(set.type()));
  }

  /// Whether some value [has capitals][Rdata#hasCapitals].
  public boolean hasCapitals() {
    for (int i = 0; i < objects.size(); i++) {
      if (objects.get(i).hasCapitals()) {
        return true;
      }
    }
    return false;
  }

  public RecordSets canonical() {
    return hasCapitals() ? of(objects.stream().map(RecordSet::canonical).toList()) : this;
  }

  /// Distinguishes equal contents that were written differently. It is empty without capitals.
  public List<List<String>> letters() {
    return hasCapitals() ? objects.stream().map(RecordSet::letters).toList() : List.of();
  }

  /// Whether the contents are equal, and have the same capitals too.
  public boolean isIdenticalTo(RecordSets other) {
    return equals(other) && letters().equals(other.letters());
  }

  public boolean hasVariants() {
    for (int i = 0; i < objects.size(); i++) {
      if (objects.get(i).hasVariants()) {
        return true;
      }
    }
    return false;
  }

  /// All names to which the CNAME leads any client.
  public List<DomainName> aliasTargets() {
    Optional<RecordSet> alias = find(RecordType.CNAME);
    return alias.isEmpty()
        ? List.of()
        : alias.get().answered().stream().map(it -> DomainName.fromWire(it.toBytes())).toList();
  }

  /// Where the CNAME leads, if there is one. See [RecordSet#flattened] for one with several
  /// targets.
  public Optional<DomainName> aliasTarget() {
    return find(RecordType.CNAME)
        .map(alias -> DomainName.fromWire(alias.flattened().rdata().getFirst().toBytes()));
  }

  /// These contents with `set` in place of the one of its type.
  ///
  /// @throws InvalidRecordException as [#of(List)]
  public RecordSets with(RecordSet set) {
    List<RecordSet> changed = others(set.type());
    changed.add(set);
    return of(changed);
  }

  /// These contents less the set of `type`.
  public RecordSets without(RecordType type) {
    return has(type) ? of(others(type)) : this;
  }

  private List<RecordSet> others(RecordType type) {
    List<RecordSet> others = new ArrayList<>(size() + 1);
    if (size() == 1 && has(type)) {
      return others;
    }
    for (RecordSet set : this) {
      if (!set.type().equals(type)) {
        others.add(set);
      }
    }
    return others;
  }

  public List<RecordSet> asList() {
    return objects.isEmpty() ? PackedSets.unpack(packed) : objects;
  }

  @Override
  public Iterator<RecordSet> iterator() {
    return asList().iterator();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof RecordSets contents
        && Arrays.equals(packed, contents.packed)
        && (isPacked() || objects.equals(contents.objects));
  }

  @Override
  public int hashCode() {
    return isPacked() ? Arrays.hashCode(packed) : objects.hashCode();
  }

  @Override
  public String toString() {
    return asList().toString();
  }
}
