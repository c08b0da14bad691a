package dev.holdfast.dns.lookup;

import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Zone;
import java.util.Map;
import java.util.Optional;

/// Finds the data, cut or redirection that a zone has for a name.
///
/// The search goes down from the apex, one label at a time. In canonical order a subtree is one
/// range, so one lookup of the first live name at or after a label shows whether anything exists
/// there or below. The search stops at the first cut or redirection, and at the first label without
/// any name below it: then a wildcard may answer.
final class NameSearch {

  private NameSearch() {}

  /// Searches for `name`, which must be in `zone`.
  ///
  /// @param type the requested type. It matters only for DS, which the parent zone answers at a cut
  ///   (RFC 4035, section 3.1.4.1)
  static NameMatch find(Zone zone, DomainName name, RecordType type) {
    int apexLabels = zone.name().labelCount();
    int nameLabels = name.labelCount();
    RecordSets atApex = zone.contents(zone.name());
    if (nameLabels == apexLabels) {
      return new NameMatch.Data(atApex, name);
    }
    Optional<RecordSet> dnameAtApex = atApex.find(RecordType.DNAME);
    if (dnameAtApex.isPresent()) {
      return new NameMatch.Redirection(zone.name(), dnameAtApex.get());
    }
    for (int labels = apexLabels + 1; labels < nameLabels; labels++) {
      DomainName ancestor = name.ancestor(labels);
      Optional<Map.Entry<DomainName, Endpoint>> first = firstLive(zone, ancestor);
      if (first.isEmpty()) {
        return wildcard(zone, name.ancestor(labels - 1));
      }
      if (first.get().getKey().equals(ancestor)) {
        RecordSets contents = first.get().getValue().live().contents();
        Optional<RecordSet> nameServers = contents.find(RecordType.NS);
        if (nameServers.isPresent()) {
          return new NameMatch.Delegation(ancestor, nameServers.get());
        }
        Optional<RecordSet> dname = contents.find(RecordType.DNAME);
        if (dname.isPresent()) {
          return new NameMatch.Redirection(ancestor, dname.get());
        }
      }
    }
    return atLastLabel(zone, name, nameLabels, type);
  }

  private static NameMatch atLastLabel(
      Zone zone, DomainName name, int nameLabels, RecordType type) {
    Optional<Map.Entry<DomainName, Endpoint>> first = firstLive(zone, name);
    if (first.isEmpty()) {
      return wildcard(zone, name.ancestor(nameLabels - 1));
    }
    if (!first.get().getKey().equals(name)) {
      return new NameMatch.EmptyNonTerminal();
    }
    RecordSets contents = first.get().getValue().live().contents();
    Optional<RecordSet> nameServers = contents.find(RecordType.NS);
    if (nameServers.isPresent() && !type.equals(RecordType.DS)) {
      return new NameMatch.Delegation(name, nameServers.get());
    }
    return new NameMatch.Data(contents, name);
  }

  /// The answer of the wildcard below the closest encloser, if there is one.
  private static NameMatch wildcard(Zone zone, DomainName closestEncloser) {
    if (closestEncloser.wireLength() + 2 > DomainName.MAX_WIRE_OCTETS) {
      return new NameMatch.Nothing();
    }
    DomainName wildcard = closestEncloser.wildcard();
    if (firstLive(zone, wildcard).isEmpty()) {
      return new NameMatch.Nothing();
    }
    return new NameMatch.Data(zone.contents(wildcard), wildcard);
  }

  /// Whether a name is the hash of another and holds only the NSEC3 record for it. Queries for such
  /// names are answered as if there were none (RFC 5155, section 7.2.8).
  private static boolean isHash(RecordSets contents) {
    return contents.has(RecordType.NSEC3)
        && contents.size() <= (contents.has(RecordType.RRSIG) ? 2 : 1);
  }

  /// The first endpoint at or below `subtree` that exists for queries.
  private static Optional<Map.Entry<DomainName, Endpoint>> firstLive(
      Zone zone, DomainName subtree) {
    Optional<Map.Entry<DomainName, Endpoint>> first = zone.firstAnswering(subtree);
    return first.isPresent() && isHash(first.get().getValue().live().contents())
        ? zone.answeringBelow(subtree)
            .filter(name -> !isHash(zone.contents(name)))
            .findFirst()
            .flatMap(zone::firstAnswering)
        : first;
  }
}
