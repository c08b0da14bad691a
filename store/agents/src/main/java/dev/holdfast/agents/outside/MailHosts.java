package dev.holdfast.agents.outside;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.util.List;

/// The hosts that MX records name within their own zone. By default, BIND refuses an update that
/// adds such a record unless the host has an address afterwards.
final class MailHosts {

  /// The data of an MX record begins with its preference.
  private static final int PREFERENCE_OCTETS = 2;

  private MailHosts() {}

  static List<DomainName> of(TargetChange change, DomainName zone) {
    return change.contents().orElse(RecordSets.NONE).find(RecordType.MX).stream()
        .flatMap(set -> set.rdata().stream())
        .map(rdata -> DomainName.fromWire(rdata.toBytes(), PREFERENCE_OCTETS))
        .filter(host -> host.isWithin(zone))
        .distinct()
        .toList();
  }

  /// Whether the records at `owner` can decide the answer for `host`: as its addresses, as a
  /// delegation above it, or as a wildcard.
  static boolean covers(DomainName owner, DomainName host) {
    return host.isWithin(owner) || owner.isWildcard() && host.isBelow(owner.parent().orElseThrow());
  }
}
