package dev.holdfast.agents.outside;

import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.util.Set;
import java.util.stream.Collectors;

/// Selects the records that Holdfast manages at a target, and prints records for messages.
final class DnsRecords {

  /// RRSIG, NSEC, DNSKEY, NSEC3, NSEC3PARAM, CDS, CDNSKEY, ZONEMD and BIND's record of its signing:
  /// a server that signs the zone maintains them.
  private static final Set<Integer> SIGNING = Set.of(46, 47, 48, 50, 51, 59, 60, 63, 65_534);

  private DnsRecords() {}

  /// The records in one line, for messages.
  static String text(RecordSets contents) {
    return contents.isEmpty()
        ? "nothing"
        : contents.asList().stream()
            .flatMap(set ->
                set.rdata().stream()
                    .map(value ->
                        "%d %s %s"
                            .formatted(
                                set.ttlSeconds(),
                                TypeText.print(set.type()),
                                RdataText.print(set.type(), value))))
            .collect(Collectors.joining(", "));
  }

  /// The part of `contents` that a target must hold at `owner`. The target itself manages the SOA
  /// and the name servers at the apex, and all DNSSEC records.
  static RecordSets managed(DomainName owner, DomainName zone, RecordSets contents) {
    return RecordSets.of(
        contents.asList().stream()
            .filter(set -> isManaged(set.type().code(), owner.equals(zone)))
            .toList());
  }

  static boolean isManaged(int type, boolean atApex) {
    return !SIGNING.contains(type)
        && !(atApex && (type == RecordType.SOA.code() || type == RecordType.NS.code()));
  }
}
