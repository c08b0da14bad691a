package dev.holdfast.cli.connect;

import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.GetRecordSetsRequest;
import dev.holdfast.v1.ImportZoneRequest;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.Soa;
import dev.holdfast.v1.Zone;

/// Changes the SOA record of a zone, by an import that changes no name.
public final class SoaImport {

  private SoaImport() {}

  /// An import needs a name. Repeating the apex would overtake the plans that wait there, and could
  /// undo a failover, so the request states that a name which nobody has stays without records.
  ///
  /// @param serial counts only if it is ahead of the zone's
  public static ImportZoneRequest.Builder request(Zone zone, Soa soa, int serial) {
    String parent = zone.getName().equals(".") ? "" : zone.getName();
    return ImportZoneRequest.newBuilder()
        .setZone(zone.getName())
        .setSoa(soa)
        .setSerial(serial)
        .addEndpoints(PlannedEndpoint.newBuilder().setName("_holdfast-set-soa." + parent));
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
