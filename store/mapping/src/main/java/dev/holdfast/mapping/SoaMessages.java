package dev.holdfast.mapping;

import dev.holdfast.source.FileSoa;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;

/// Converts the SOA fields of a zone to a message, and back.
public final class SoaMessages {

  private SoaMessages() {}

  public static dev.holdfast.v1.Soa message(Soa soa) {
    return dev.holdfast.v1.Soa.newBuilder()
        .setPrimaryNameServer(soa.primary().toString())
        .setResponsibleMailbox(soa.mailbox().toString())
        .setRefreshSeconds(soa.refreshSeconds())
        .setRetrySeconds(soa.retrySeconds())
        .setExpireSeconds(soa.expireSeconds())
        .setMinimumSeconds(soa.minimumSeconds())
        .setTtlSeconds(soa.ttlSeconds())
        .build();
  }

  public static Soa soa(Field field, dev.holdfast.v1.Soa message) {
    return new Soa(
        seconds(field.child("ttl_seconds"), message.getTtlSeconds()),
        Names.read(field.child("primary_name_server"), message.getPrimaryNameServer()),
        Names.read(field.child("responsible_mailbox"), message.getResponsibleMailbox()),
        seconds(field.child("refresh_seconds"), message.getRefreshSeconds()),
        seconds(field.child("retry_seconds"), message.getRetrySeconds()),
        seconds(field.child("expire_seconds"), message.getExpireSeconds()),
        seconds(field.child("minimum_seconds"), message.getMinimumSeconds()));
  }

  public static dev.holdfast.v1.FileSoa message(FileSoa soa) {
    return dev.holdfast.v1.FileSoa.newBuilder()
        .setFields(message(soa.fields()))
        .setSerial(soa.serial().bits())
        .build();
  }

  public static FileSoa fileSoa(Field field, dev.holdfast.v1.FileSoa message) {
    return new FileSoa(
        soa(field.child("fields"), message.getFields()),
        Serial.of(Integer.toUnsignedLong(message.getSerial())));
  }

  /// The one name of an import that changes only the SOA of `zone`.
  ///
  /// An import needs a name. Repeating the apex would overtake the plans that wait there, and could
  /// undo a failover, so the import states that a name which nobody has stays without records.
  public static PlannedEndpoint placeholder(String zone) {
    return PlannedEndpoint.newBuilder()
        .setName("_holdfast-set-soa." + (zone.equals(".") ? "" : zone))
        .build();
  }

  /// Why the SOA record of a zone that was imported with its signatures must not change alone.
  public static String signedElsewhere(String zone) {
    return "Zone %s was imported with its signatures, which cover the SOA record. Change the record in the zone's file, sign the file and import it."
        .formatted(zone);
  }

  private static int seconds(Field field, int unsigned) {
    return field.number(unsigned, 0, Integer.MAX_VALUE);
  }
}
