package dev.holdfast.dns.lookup;

import dev.holdfast.dns.signer.ZoneSigner;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/// Signs one answer of a zone that the nodes sign. Every proof is one NSEC record at the name in
/// the query, and a wildcard's data is signed under that name too (RFC 9824). So no answer depends
/// on neighbouring names, and nobody can list the zone.
///
/// A zone whose policy asks for NXDOMAIN proves a missing name with two records instead, each of
/// which covers as little as possible (RFC 4470).
final class CompactProofs implements Proofs {

  private final Zones zones;
  private final Zone zone;
  private final ZoneSigner signer;
  private final Function<RecordSet, Rdata> draw;
  private boolean isComplete = true;

  /// @param draw selects the address of a weighted set, which is then signed as a set of its own
  CompactProofs(Zones zones, ZoneSigner signer, Function<RecordSet, Rdata> draw) {
    this.zones = zones;
    this.zone = signer.zone();
    this.signer = signer;
    this.draw = draw;
  }

  /// Whether the signer had, or could compute, all signatures so far.
  boolean isComplete() {
    return isComplete;
  }

  @Override
  public List<OwnedSet> withSignatures(OwnedSet owned, DomainName source) {
    RecordSet set = owned.set();
    if (set.isWeighted()) {
      set = RecordSet.of(set.type(), set.ttlSeconds(), draw.apply(set));
    }
    return signed(owned.owner(), signer.capped(set), source.equals(owned.owner()));
  }

  private List<OwnedSet> signed(DomainName owner, RecordSet set, boolean nameExists) {
    // A negative answer has the SOA with a shorter TTL than was signed.
    RecordSet original =
        set.type().equals(RecordType.SOA) ? signer.capped(SoaSet.of(zone).set()) : set;
    Optional<RecordSet> signatures = signer.sign(owner, original, nameExists);
    isComplete &= signatures.isPresent();
    return signatures
        .map(rrsigs -> new RecordSet(RecordType.RRSIG, set.ttlSeconds(), rrsigs.rdata()))
        .map(rrsigs -> List.of(new OwnedSet(owner, set), new OwnedSet(owner, rrsigs)))
        .orElse(List.of(new OwnedSet(owner, set)));
  }

  @Override
  public List<OwnedSet> noName(DomainName name) {
    if (!signer.signing().policy().nxdomain()) {
      return proof(name, new TreeSet<>(List.of(Lookup.NXNAME)), false);
    }
    DomainName missing = name;
    DomainName encloser = name.parent().orElseThrow();
    while (!encloser.equals(zone.name())
        && !zone.exists(encloser)
        && !hasZoneWithin(zones, encloser)) {
      missing = encloser;
      encloser = encloser.parent().orElseThrow();
    }
    DomainName wildcard = encloser.wildcard();
    if (missing.equals(wildcard) || NextName.beforeSubtree(missing).equals(wildcard)) {
      return covering(wildcard, missing, false);
    }
    List<OwnedSet> proof = new ArrayList<>(covering(missing, missing, false));
    proof.addAll(covering(wildcard, wildcard, true));
    return proof;
  }

  /// Whether a zone of the store has its apex at or below `name`.
  static boolean hasZoneWithin(Zones zones, DomainName name) {
    DomainName first = zones.apexes().ceiling(name);
    return first != null && first.isWithin(name);
  }

  /// The signed NSEC record that denies the names from `first` to `last`, and all below them.
  ///
  /// @param isCommon whether other queries will need the same record
  private List<OwnedSet> covering(DomainName first, DomainName last, boolean isCommon) {
    DomainName owner = NextName.beforeSubtree(first);
    if (!first.isBelow(owner) && (zone.exists(owner) || hasZoneWithin(zones, owner))) {
      owner = lastWithin(owner);
    }
    DomainName next = NextName.afterSubtree(last, zone.name());
    return signed(
        owner,
        Nsec.of(next, stated(owner, Nsec.types(zone, owner)), signer.denialTtlSeconds()),
        isCommon);
  }

  /// The last possible name at or below `top`, or the delegation or DNAME that hides it. A record
  /// at `top` itself would deny the names that exist below it.
  private DomainName lastWithin(DomainName top) {
    DomainName last = top;
    while (last.wireLength() + 2 <= DomainName.MAX_WIRE_OCTETS
        && zones.find(last).isEmpty()
        && !zone.contents(last).has(RecordType.NS)
        && !zone.contents(last).has(RecordType.DNAME)) {
      last = NextName.below(last, NextName.filled(new byte[0], last));
    }
    return last;
  }

  /// The types that a record at `name` states. If `name` is the apex of another zone in this store,
  /// that is a delegation even if this zone lacks the NS records. Otherwise resolvers would reject
  /// the answers from that other zone.
  private SortedSet<RecordType> stated(DomainName name, SortedSet<RecordType> types) {
    if (name.equals(zone.name()) || zones.find(name).isEmpty()) {
      return types;
    }
    return types.contains(RecordType.NS) ? types : new TreeSet<>(List.of(RecordType.NS));
  }

  @Override
  public List<OwnedSet> noType(DomainName name) {
    return proof(name, Nsec.types(zone, name), true);
  }

  @Override
  public List<OwnedSet> wildcardAnswers(DomainName name) {
    return List.of();
  }

  @Override
  public List<OwnedSet> noTypeAtWildcard(DomainName name, DomainName wildcard) {
    return proof(name, Nsec.types(zone, wildcard), false);
  }

  @Override
  public List<OwnedSet> delegation(DomainName cut) {
    return zone.contents(cut)
        .find(RecordType.DS)
        .map(set -> withSignatures(new OwnedSet(cut, set), cut))
        .orElseGet(() -> noType(cut));
  }

  /// Returns the signed NSEC record at `name`.
  private List<OwnedSet> proof(DomainName name, SortedSet<RecordType> types, boolean nameExists) {
    boolean atApex = name.equals(zone.name());
    SortedSet<RecordType> stated = stated(name, types);
    DomainName next =
        !atApex && stated.contains(RecordType.NS)
            ? NextName.afterSubtree(name, zone.name())
            : NextName.after(name, zone.name());
    return signed(name, Nsec.of(next, stated, signer.denialTtlSeconds()), nameExists);
  }

  /// Computes the names that directly precede and follow another in canonical order (RFC 4471). An
  /// NSEC record with that successor denies no other name.
  private static final class NextName {

    private NextName() {}

    /// The first name after `name`. It is a child of `name`, unless that would be too long.
    static DomainName after(DomainName name, DomainName apex) {
      byte[] wire = name.toWire();
      if (wire.length + 2 > DomainName.MAX_WIRE_OCTETS) {
        return afterSubtree(name, apex);
      }
      byte[] child = new byte[wire.length + 2];
      child[0] = 1;
      System.arraycopy(wire, 0, child, 2, wire.length);
      return DomainName.fromWire(child);
    }

    /// The first name after `name` and all names below it, or the apex if no later name is possible
    /// in the zone.
    static DomainName afterSubtree(DomainName name, DomainName apex) {
      if (name.equals(apex)) {
        return apex;
      }
      DomainName parent = name.parent().orElseThrow();
      byte[] wire = name.toWire();
      byte[] label = Arrays.copyOfRange(wire, 1, 1 + wire[0]);
      if (label.length < DomainName.MAX_LABEL_OCTETS && wire.length < DomainName.MAX_WIRE_OCTETS) {
        return below(parent, Arrays.copyOf(label, label.length + 1));
      }
      for (int last = label.length - 1; last >= 0; last--) {
        if (label[last] != (byte) 0xff) {
          // Skip the capital letters, because they sort like small letters.
          label[last] = (byte) (label[last] == 'A' - 1 ? 'Z' + 1 : label[last] + 1);
          return below(parent, Arrays.copyOf(label, last + 1));
        }
      }
      return afterSubtree(parent, apex);
    }

    /// The sibling that directly precedes `name`, or its parent if there is none (RFC 4471, section
    /// 3.2.1).
    static DomainName beforeSubtree(DomainName name) {
      DomainName parent = name.parent().orElseThrow();
      byte[] wire = name.toWire();
      byte[] label = Arrays.copyOfRange(wire, 1, 1 + wire[0]);
      int last = label.length - 1;
      if (label[last] == 0) {
        return last == 0 ? parent : below(parent, Arrays.copyOf(label, last));
      }
      label[last] = (byte) (label[last] == 'Z' + 1 ? 'A' - 1 : label[last] - 1);
      return below(parent, filled(label, parent));
    }

    /// The last label that begins with `start` and fits below `parent`.
    static byte[] filled(byte[] start, DomainName parent) {
      int length =
          Math.min(
              DomainName.MAX_LABEL_OCTETS, DomainName.MAX_WIRE_OCTETS - parent.wireLength() - 1);
      byte[] label = Arrays.copyOf(start, length);
      Arrays.fill(label, start.length, length, (byte) 0xff);
      return label;
    }

    static DomainName below(DomainName parent, byte[] label) {
      byte[] rest = parent.toWire();
      byte[] wire = new byte[1 + label.length + rest.length];
      wire[0] = (byte) label.length;
      System.arraycopy(label, 0, wire, 1, label.length);
      System.arraycopy(rest, 0, wire, 1 + label.length, rest.length);
      return DomainName.fromWire(wire);
    }
  }
}
