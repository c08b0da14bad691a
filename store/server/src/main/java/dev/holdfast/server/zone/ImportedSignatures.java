package dev.holdfast.server.zone;

import dev.holdfast.dns.zonefile.FileSignatures;
import dev.holdfast.dns.zonefile.SignatureEnd;
import dev.holdfast.dns.zonefile.ZoneFile;
import dev.holdfast.plan.PlanContents;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// Checks the signatures of a zone that was signed elsewhere. The check runs before the import
/// enters the log, because inside the log it would delay all nodes. An import replaces the whole
/// signed zone, so its contents are enough for the check.
final class ImportedSignatures {

  private ImportedSignatures() {}

  /// Whether the import brings signatures, and the nodes do not replace them with their own.
  static boolean areKept(DomainName zone, PlanContents contents, Zones zones) {
    return contents.endpoints().getOrDefault(zone, RecordSets.NONE).has(RecordType.RRSIG)
        && zones.find(zone).flatMap(Zone::signing).isEmpty();
  }

  /// The zone as it would go live. Empty endpoints in the plan are names to delete, and are left
  /// out.
  static ZoneFile file(Command.ImportZone command, PlanContents contents) {
    SortedMap<DomainName, RecordSets> endpoints = new TreeMap<>();
    contents
        .endpoints()
        .forEach((owner, sets) -> {
          if (!sets.isEmpty()) {
            endpoints.put(owner.plain(), sets);
          }
        });
    return new ZoneFile(command.zone(), command.soa(), command.serial().value(), endpoints);
  }

  static Optional<Refusal> refusal(ZoneFile zone) {
    return FileSignatures.problemForNode(zone)
        .map(problem -> new Refusal.BadSignatures(zone.apex(), problem));
  }

  /// Warnings about signatures that have expired or will soon.
  static List<String> warnings(ZoneFile zone, Instant now) {
    return SignatureEnd.of(zone).flatMap(end -> end.warning(now)).stream().toList();
  }
}
