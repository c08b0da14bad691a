package dev.holdfast.dns.lookup;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import dev.holdfast.zone.Zone;
import java.nio.ByteBuffer;

/// A zone's SOA as a record set.
public final class SoaSet {

  private static final int NUMBERS_OCTETS = 5 * Integer.BYTES;

  private SoaSet() {}

  /// The SOA as an answer.
  public static OwnedSet of(Zone zone) {
    return of(zone.name(), zone.soa(), zone.serial());
  }

  public static OwnedSet of(DomainName apex, Soa soa, Serial serial) {
    return new OwnedSet(apex, set(soa, serial, soa.ttlSeconds()));
  }

  /// The SOA for a negative answer. Its TTL determines how long resolvers cache that answer (RFC
  /// 2308, section 3).
  static OwnedSet negative(Zone zone) {
    int ttlSeconds = Math.min(zone.soa().ttlSeconds(), zone.soa().minimumSeconds());
    return new OwnedSet(zone.name(), set(zone.soa(), zone.serial(), ttlSeconds));
  }

  private static RecordSet set(Soa soa, Serial serial, int ttlSeconds) {
    DomainName primary = soa.primary();
    DomainName mailbox = soa.mailbox();
    byte[] octets = new byte[primary.wireLength() + mailbox.wireLength() + NUMBERS_OCTETS];
    ByteBuffer.wrap(octets)
        .put(primary.toWire())
        .put(mailbox.toWire())
        .putInt(serial.bits())
        .putInt(soa.refreshSeconds())
        .putInt(soa.retrySeconds())
        .putInt(soa.expireSeconds())
        .putInt(soa.minimumSeconds());
    return RecordSet.of(RecordType.SOA, ttlSeconds, Rdata.of(octets));
  }
}
