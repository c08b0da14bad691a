package dev.holdfast.record;

import java.util.Arrays;
import java.util.Optional;

/// An absolute domain name, compared without regard to ASCII case (RFC 4343).
///
/// The name is held as its *sort key*: the labels from the root outwards, lower-cased, each
/// followed by a zero octet; inside a label the octets 0 and 1 are escaped as `1 1` and `1 2`. Two
/// properties make this the only representation the store needs:
///
/// - unsigned comparison of keys is the canonical order of names (RFC 4034, section 6.1), so every
///   sorted map of names is in the order of digests, transfers and NSEC;
/// - a name lies at or below another exactly when its key starts with the other's key, so a subtree
///   is one contiguous range of such a map.
///
/// The presentation form ([#toString]) and the wire form ([#toWire]) are derived.
///
/// At and below a zone cut, the outer zone has records of its own: the delegation and its glue.
/// [#in] names that side, as in `child.example.@example.`; its key is the name's, a zero octet,
/// which begins no label, and the outer zone's number of labels plus one.
public final class DomainName implements Comparable<DomainName> {

  /// The root of the tree, `.`
  public static final DomainName ROOT = new DomainName(new byte[0]);

  /// Octets of the longest name in wire form, the root's zero included (RFC 1035, section 2.3.4).
  public static final int MAX_WIRE_OCTETS = 255;

  /// Octets of the longest label (RFC 1035, section 2.3.4).
  public static final int MAX_LABEL_OCTETS = 63;

  private final byte[] key;

  DomainName(byte[] key) {
    this.key = key;
  }

  /// The name written in `text`: presentation form with RFC 1035 escapes, taken as absolute with or
  /// without its final dot.
  ///
  /// @throws InvalidRecordException if the text is no name; the message says where and why
  public static DomainName of(String text) {
    return NameText.parse(text);
  }

  /// The same for an endpoint, which may be the side of an outer zone: `child.example.@example.`
  public static DomainName ofEndpoint(String text) {
    return NameText.parseEndpoint(text);
  }

  /// The name whose uncompressed wire form starts at `offset` of `wire`.
  ///
  /// @throws InvalidRecordException if the octets there are no uncompressed name
  public static DomainName fromWire(byte[] wire, int offset) {
    return NameWire.read(wire, offset);
  }

  /// The name whose uncompressed wire form is the whole of `wire`.
  ///
  /// @throws InvalidRecordException if `wire` is no uncompressed name or holds more than one
  public static DomainName fromWire(byte[] wire) {
    DomainName name = NameWire.read(wire, 0);
    if (name.wireLength() != wire.length) {
      throw new InvalidRecordException("octets follow the end of the name " + name);
    }
    return name;
  }

  /// The name of which `wire` is the whole of [#toWire], and may be the side of an outer zone.
  ///
  /// @throws InvalidRecordException if it is not
  public static DomainName ofEndpoint(byte[] wire) {
    DomainName name = NameWire.read(wire, 0);
    int octets = name.wireLength();
    return octets == wire.length
        ? name
        : name.in(fromWire(Arrays.copyOfRange(wire, octets, wire.length)));
  }

  /// This name as `zone` has it, though a zone within that one answers for the name.
  ///
  /// @throws InvalidRecordException if the name does not lie below `zone`
  public DomainName in(DomainName zone) {
    if (!isBelow(zone) || zone.isOuterSide()) {
      throw new InvalidRecordException("%s does not lie below %s".formatted(this, zone));
    }
    byte[] side = Arrays.copyOf(key, ownLength() + 2);
    side[side.length - 2] = 0;
    side[side.length - 1] = (byte) (zone.labelCount() + 1);
    return new DomainName(side);
  }

  /// Whether this is the side of an outer zone, made by [#in].
  public boolean isOuterSide() {
    return key.length > 0 && key[key.length - 1] != 0;
  }

  /// The outer zone whose side this is.
  public DomainName outerZone() {
    return ancestor((key[key.length - 1] & 0xff) - 1);
  }

  /// The name alone, whichever side this is.
  public DomainName plain() {
    return isOuterSide() ? new DomainName(Arrays.copyOf(key, ownLength())) : this;
  }

  private int ownLength() {
    return isOuterSide() ? key.length - 2 : key.length;
  }

  /// The uncompressed wire form, in lower case; behind it, for the side of an outer zone, that of
  /// the zone.
  public byte[] toWire() {
    if (!isOuterSide()) {
      return NameWire.write(this);
    }
    byte[] name = NameWire.write(plain());
    byte[] zone = NameWire.write(outerZone());
    byte[] both = Arrays.copyOf(name, name.length + zone.length);
    System.arraycopy(zone, 0, both, name.length, zone.length);
    return both;
  }

  /// Writes the labels below `ancestor` in wire form to `target` from `offset` on, which needs room
  /// for as many octets as this name's sort key has more than the ancestor's.
  ///
  /// @param ancestor a name that this one lies at or below
  /// @return the octets written
  public int copyLabelsTo(byte[] target, int offset, DomainName ancestor) {
    return NameWire.writeLabels(this, ancestor.key.length, target, offset);
  }

  /// Octets of [#toWire].
  public int wireLength() {
    return isOuterSide()
        ? NameWire.length(plain()) + NameWire.length(outerZone())
        : NameWire.length(this);
  }

  /// Octets of the sort key.
  public int sortKeyLength() {
    return key.length;
  }

  /// Copies the sort key to `target` from `offset` on. To distinguish names, it is cheaper than the
  /// wire form.
  public void copySortKeyTo(byte[] target, int offset) {
    System.arraycopy(key, 0, target, offset, key.length);
  }

  /// Number of labels, the root's empty one not counted.
  public int labelCount() {
    int labels = 0;
    for (int i = 0; i < ownLength(); i++) {
      if (key[i] == 0) {
        labels++;
      }
    }
    return labels;
  }

  public boolean isRoot() {
    return key.length == 0;
  }

  /// Whether the leftmost label is the single octet `*` (RFC 4592).
  public boolean isWildcard() {
    return key.length >= 2
        && key[key.length - 2] == '*'
        && (key.length == 2 || key[key.length - 3] == 0);
  }

  /// Whether this name is `ancestor` or lies below it.
  public boolean isWithin(DomainName ancestor) {
    return key.length >= ancestor.key.length
        && Arrays.equals(key, 0, ancestor.key.length, ancestor.key, 0, ancestor.key.length);
  }

  /// Whether this name lies below `ancestor` and is not `ancestor` itself.
  public boolean isBelow(DomainName ancestor) {
    return ownLength() > ancestor.key.length && isWithin(ancestor);
  }

  /// Whether the text of this name begins with `prefix`, in lower case. Most other names are
  /// excluded without their text, so that a search of a large zone takes little.
  public boolean beginsWith(String prefix) {
    return prefix.isEmpty() || (hasFirstLabelLike(prefix) && toString().startsWith(prefix));
  }

  /// Compares the octets that are the same in the key and in the text.
  private boolean hasFirstLabelLike(String prefix) {
    int start = Math.max(0, key.length - 1);
    while (start > 0 && key[start - 1] != 0) {
      start--;
    }
    for (int i = 0; i < prefix.length(); i++) {
      char sought = prefix.charAt(i);
      if (sought == '.' || sought == '\\') {
        return true;
      }
      if (start + i >= key.length || key[start + i] != sought) {
        return false;
      }
    }
    return true;
  }

  /// Whether `part`, in lower case, is anywhere in this name. It may have dots. Escapes of unusual
  /// octets are not searched, so that most other names are excluded without their text.
  public boolean contains(String part) {
    int dot = part.indexOf('.');
    String label = dot < 0 ? part : part.substring(0, dot);
    return hasInLabel(label) && (dot < 0 || toString().contains(part));
  }

  /// Compares octets, of which those between labels are in no text.
  private boolean hasInLabel(String part) {
    for (int start = 0; start <= key.length - part.length(); start++) {
      int same = 0;
      while (same < part.length() && key[start + same] == part.charAt(same)) {
        same++;
      }
      if (same == part.length()) {
        return true;
      }
    }
    return false;
  }

  /// The name one label up; empty for the root.
  public Optional<DomainName> parent() {
    return isRoot() ? Optional.empty() : Optional.of(ancestor(labelCount() - 1));
  }

  /// The ancestor (or this name itself) that has the rightmost `labels` labels.
  public DomainName ancestor(int labels) {
    int end = 0;
    for (int remaining = labels; remaining > 0; remaining--) {
      while (key[end] != 0) {
        end++;
      }
      end++;
    }
    return end == key.length ? this : new DomainName(Arrays.copyOf(key, end));
  }

  /// The longest name that has both this name and `other` at or below it.
  public DomainName sharedAncestor(DomainName other) {
    int end = Arrays.mismatch(plain().key, other.plain().key);
    if (end < 0) {
      return plain();
    }
    while (end > 0 && key[end - 1] != 0) {
      end--;
    }
    return end == key.length ? this : new DomainName(Arrays.copyOf(key, end));
  }

  /// The least name that comes after all names at and below this one, whether or not a message has
  /// room for it; empty for the root.
  public Optional<DomainName> afterSubtree() {
    if (isRoot()) {
      return Optional.empty();
    }
    // The last label with the octet 0 added, which the key escapes.
    byte[] next = Arrays.copyOf(key, key.length + 2);
    next[key.length - 1] = 1;
    next[key.length] = 1;
    return Optional.of(new DomainName(next));
  }

  /// The wildcard directly below this name, `*.<this>`.
  ///
  /// @throws InvalidRecordException if that name would be longer than [#MAX_WIRE_OCTETS]
  public DomainName wildcard() {
    if (wireLength() + 2 > MAX_WIRE_OCTETS) {
      throw new InvalidRecordException("*." + this + " is longer than " + MAX_WIRE_OCTETS);
    }
    byte[] child = Arrays.copyOf(key, key.length + 2);
    child[key.length] = '*';
    return new DomainName(child);
  }

  /// The sort key, not copied: for use inside this package only.
  byte[] key() {
    return key;
  }

  @Override
  public int compareTo(DomainName other) {
    return Arrays.compareUnsigned(key, other.key);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof DomainName name && Arrays.equals(key, name.key);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(key);
  }

  /// The absolute presentation form, lower case, escaped as in RFC 1035, with its final dot.
  @Override
  public String toString() {
    return NameText.print(this);
  }
}
