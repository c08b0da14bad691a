package dev.holdfast.dns.lookup;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Zone;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.xbill.DNS.DClass;
import org.xbill.DNS.DNSKEYRecord;
import org.xbill.DNS.DNSSEC;
import org.xbill.DNS.Name;
import org.xbill.DNS.RRSIGRecord;
import org.xbill.DNS.RRset;
import org.xbill.DNS.Record;
import org.xbill.DNS.Type;

/// Checks the signature of a zone's SOA with the zone's own keys.
final class SoaSignature {

  private static final RecordType DNSKEY = new RecordType(Type.DNSKEY);

  private SoaSignature() {}

  /// Whether a signature matches the SOA. Expiry is ignored on purpose: the zone is then still
  /// served with its signatures, so that resolvers can see that they have expired.
  static boolean isValid(Zone zone) {
    RecordSets apex = zone.contents(zone.name());
    List<Record> signatures = records(zone.name(), apex.find(RecordType.RRSIG));
    List<Record> keys = records(zone.name(), apex.find(DNSKEY));
    if (signatures.isEmpty() || keys.isEmpty()) {
      return false;
    }
    RRset soa = new RRset(records(zone.name(), Optional.of(SoaSet.of(zone).set())).getFirst());
    return signatures.stream()
        .map(RRSIGRecord.class::cast)
        .filter(signature -> signature.getTypeCovered() == Type.SOA)
        .anyMatch(
            signature -> keys.stream().anyMatch(key -> fits(soa, signature, (DNSKEYRecord) key)));
  }

  private static boolean fits(RRset soa, RRSIGRecord signature, DNSKEYRecord key) {
    try {
      DNSSEC.verify(soa, signature, key, signature.getTimeSigned());
      return true;
    } catch (DNSSEC.DNSSECException _) {
      return false;
    }
  }

  /// Converts `set` to dnsjava's records. It skips malformed values, which the store may hold (RFC
  /// 3597).
  private static List<Record> records(DomainName owner, Optional<RecordSet> set) {
    try {
      Name name = new Name(owner.toWire());
      return set.stream()
          .flatMap(some ->
              some.rdata().stream()
                  .map(rdata ->
                      Record.newRecord(
                          name, some.type().code(), DClass.IN, some.ttlSeconds(), rdata.toBytes())))
          .filter(Objects::nonNull)
          .toList();
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }
}
