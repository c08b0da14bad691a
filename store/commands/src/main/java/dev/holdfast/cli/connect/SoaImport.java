package dev.holdfast.cli.connect;

import dev.holdfast.client.HoldfastClient;
import dev.holdfast.mapping.SoaMessages;
import dev.holdfast.v1.GetRecordSetsRequest;
import dev.holdfast.v1.ImportZoneRequest;
import dev.holdfast.v1.Soa;
import dev.holdfast.v1.Zone;

/// Changes the SOA record of a zone, by an import that changes no name.
public final class SoaImport {

  private SoaImport() {}

  /// @param serial counts only if it is ahead of the zone's
  public static ImportZoneRequest.Builder request(Zone zone, Soa soa, int serial) {
    return ImportZoneRequest.newBuilder()
        .setZone(zone.getName())
        .setSoa(soa)
        .setSerial(serial)
        .addEndpoints(SoaMessages.placeholder(zone.getName()));
  }

  /// Whether the zone was imported with signatures, which such an import would make invalid.
  public static boolean isSignedElsewhere(Zone zone, HoldfastClient client) {
    GetRecordSetsRequest signatures =
        GetRecordSetsRequest.newBuilder().addNames(zone.getName()).addTypes("RRSIG").build();
    return !zone.getSigned()
        && client.recordSets().read(signatures).getEndpointsList().stream()
            .anyMatch(apex -> apex.getRecordSetsCount() > 0);
  }
}
