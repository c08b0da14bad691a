package dev.holdfast.cli.importing;

import dev.holdfast.client.HoldfastClient;
import dev.holdfast.dns.zonefile.ZoneFile;
import dev.holdfast.record.RecordSets;
import dev.holdfast.signing.Signing;
import dev.holdfast.v1.Zone;
import dev.holdfast.zone.Signatures;

/// A zone and where it was read from.
///
/// @param file the file, or the server
record FoundZone(String file, ZoneFile zone) {

  /// This zone without its signatures, proofs and keys, if the nodes sign it with their own; else
  /// this very object.
  FoundZone asStored(HoldfastClient client) {
    RecordSets apex = zone.endpoints().getOrDefault(zone.apex(), RecordSets.NONE);
    return (Signatures.unsigned(apex, true) != apex || apex.has(Signing.ZONEMD))
            && client.zones().find(zone.apex().toString()).filter(Zone::getSigned).isPresent()
        ? new FoundZone(file, zone.unsigned())
        : this;
  }
}
