package dev.holdfast.server.powerdns;

import dev.holdfast.dns.text.RdataText;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Soa;
import dev.holdfast.zone.Zone;
import java.nio.ByteBuffer;

/// The SOA of a zone. PowerDNS has it as a record set, and Holdfast as a setting of the zone.
///
/// @param serial 0 leaves the choice to the server
record SoaRecord(Soa fields, long serial) {

  static RecordSet recordSet(Zone zone) {
    Soa soa = zone.soa();
    String text =
        "%s %s %s %s %s %s %s"
            .formatted(
                soa.primary(),
                soa.mailbox(),
                zone.serial().value(),
                soa.refreshSeconds(),
                soa.retrySeconds(),
                soa.expireSeconds(),
                soa.minimumSeconds());
    return RecordSet.of(RecordType.SOA, soa.ttlSeconds(), RdataText.parse(RecordType.SOA, text));
  }

  static SoaRecord of(Rrset rrset) {
    RecordSet set =
        rrset
            .records()
            .filter(it -> it.rdata().size() == 1)
            .orElseThrow(() -> rrset.field().invalid("a zone has exactly one SOA record"));
    byte[] wire = set.rdata().getFirst().toBytes();
    DomainName primary = DomainName.fromWire(wire, 0);
    DomainName mailbox = DomainName.fromWire(wire, primary.wireLength());
    ByteBuffer numbers =
        ByteBuffer.wrap(wire).position(primary.wireLength() + mailbox.wireLength());
    long serial = Integer.toUnsignedLong(numbers.getInt());
    int refresh = numbers.getInt();
    int retry = numbers.getInt();
    int expire = numbers.getInt();
    int minimum = numbers.getInt();
    Soa fields =
        rrset
            .field()
            .read(
                () -> new Soa(set.ttlSeconds(), primary, mailbox, refresh, retry, expire, minimum));
    return new SoaRecord(fields, serial);
  }
}
