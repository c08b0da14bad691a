package dev.holdfast.cli.importing;

import dev.holdfast.cli.export.ExportedZone;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.NotFoundException;
import dev.holdfast.client.ZoneExport;
import dev.holdfast.dns.zonefile.ZoneFile;
import dev.holdfast.mapping.EndpointMessages;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.SoaMessages;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.v1.EndpointDiff;
import dev.holdfast.v1.ExportZoneRequest;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.Verdict;
import dev.holdfast.v1.Zone;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Signatures;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// How a zone's file differs from what is live.
///
/// @param live the zone as it is; absent where there is none yet
/// @param revision at which it was read
/// @param settings whether its SOA differs, or the file's serial is ahead
/// @param changed names that are new or hold something else in the file
/// @param missing what is live at names that are not in the file
/// @param details what is live at the changed names and what the file has there, if asked for
record Difference(
    Optional<Zone> live,
    long revision,
    boolean settings,
    Set<DomainName> changed,
    List<LiveEndpoint> missing,
    List<EndpointDiff> details) {

  /// Compares `file` with its zone as it is at one moment.
  static Difference of(HoldfastClient client, ZoneFile file, boolean detailed) {
    ExportZoneRequest request =
        ExportZoneRequest.newBuilder().setName(file.apex().toString()).build();
    try (ZoneExport export = client.zones().export(request)) {
      return between(export, file, detailed);
    } catch (NotFoundException _) {
      return ofNew(file);
    }
  }

  static Difference ofNew(ZoneFile file) {
    return new Difference(
        Optional.empty(), 0, true, file.endpoints().keySet(), List.of(), List.of());
  }

  private static Difference between(ZoneExport export, ZoneFile file, boolean detailed) {
    Set<DomainName> changed = new TreeSet<>(file.endpoints().keySet());
    List<LiveEndpoint> missing = new ArrayList<>();
    List<EndpointDiff> details = new ArrayList<>();
    while (export.hasNext()) {
      LiveEndpoint endpoint = export.next();
      DomainName owner = DomainName.of(endpoint.getName());
      RecordSets planned = file.endpoints().get(owner);
      if (planned == null) {
        // An import replaces all signatures and proofs of absence.
        if (!Signatures.areAllOf(ExportedZone.contents(endpoint))) {
          missing.add(endpoint);
        }
      } else if (ExportedZone.contents(endpoint).equals(planned)) {
        changed.remove(owner);
      } else if (detailed) {
        details.add(change(owner, planned).setLive(endpoint).build());
      }
    }
    if (detailed) {
      Set<DomainName> added = new TreeSet<>(changed);
      details.forEach(detail -> added.remove(DomainName.of(detail.getName())));
      added.forEach(owner -> details.add(change(owner, file.endpoints().get(owner)).build()));
    }
    Zone zone = export.zone();
    boolean ahead = Serial.of(file.serial()).isAfter(new Serial(zone.getSerial()));
    return new Difference(
        Optional.of(zone),
        export.revision(),
        ahead || !SoaMessages.soa(Field.FROM_NODE, zone.getSoa()).equals(file.soa()),
        changed,
        missing,
        details);
  }

  private static EndpointDiff.Builder change(DomainName owner, RecordSets planned) {
    return EndpointDiff.newBuilder()
        .setName(owner.toString())
        .setPlanned(EndpointMessages.planned(owner, planned))
        .setOutcome(Verdict.Outcome.OUTCOME_ENACTED)
        .setChangesContent(true);
  }

  boolean isNew() {
    return live.isEmpty();
  }

  /// Whether an import would change anything.
  boolean isAny(boolean replace) {
    return settings || !changed.isEmpty() || (replace && !missing.isEmpty());
  }

  /// Without names that the zone does not answer for, because another zone does.
  Difference without(Set<DomainName> elsewhere) {
    Set<DomainName> left = new TreeSet<>(changed);
    left.removeAll(elsewhere);
    return new Difference(
        live,
        revision,
        settings,
        left,
        missing.stream().filter(it -> !elsewhere.contains(DomainName.of(it.getName()))).toList(),
        details);
  }
}
