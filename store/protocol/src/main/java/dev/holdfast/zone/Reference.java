package dev.holdfast.zone;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import java.util.Comparator;
import java.util.Set;

/// A live record set that points to a name.
///
/// @param zone the apex of the zone that has the record set. At a zone cut, both zones can have
///   record sets at `owner`
/// @param type for an ALIAS, one of the address types that it supplies
public record Reference(
    DomainName target, DomainName owner, DomainName zone, RecordType type, Kind kind)
    implements Comparable<Reference> {

  public enum Kind {
    CNAME,
    ALIAS,
    /// A CNAME that a zone has within another zone. Outsiders get it if that zone is private.
    PARENT_CNAME,
    /// An MX, SRV, NS, HTTPS or SVCB record.
    HOST,
    /// The PTR record of one of the target's addresses.
    POINTER,
    /// An address whose reverse name is the target, and whose PTR record names the owner.
    ADDRESS;

    public static final Set<Kind> ALIASES = Set.of(CNAME, ALIAS);

    /// The kinds whose clients fail without the target. An address and its PTR record merely belong
    /// together.
    public static final Set<Kind> DEPENDENT = Set.of(CNAME, ALIAS, PARENT_CNAME, HOST);
  }

  private static final Comparator<Reference> ORDER =
      Comparator.comparing(Reference::target)
          .thenComparing(Reference::owner)
          .thenComparing(Reference::zone)
          .thenComparing(Reference::type)
          .thenComparing(Reference::kind);

  @Override
  public int compareTo(Reference other) {
    return ORDER.compare(this, other);
  }
}
