package dev.holdfast.cli.plan;

import dev.holdfast.agents.planfile.contents.Delegation;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.cli.connect.NewZone;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.RequestHeader;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// The zones that have plan files and that the store lacks.
final class MissingZones {

  private MissingZones() {}

  /// Returns each outer zone before the zones within it.
  static List<DomainName> among(Set<DomainName> zones, HoldfastClient client) {
    return zones.stream()
        .sorted()
        .filter(zone -> client.zones().find(zone.toString()).isEmpty())
        .toList();
  }

  /// Refuses files that have a name on both sides of a cut that the store lacks. The store would
  /// take both for the same endpoint, and keep only one of them.
  static void refuseAtCuts(PlannedContents files, HoldfastClient client) {
    Set<DomainName> inner =
        files.endpoints().keySet().stream()
            .filter(owner -> owner.isOuterSide() && files.endpoints().containsKey(owner.plain()))
            .flatMap(side -> Delegation.zoneOf(side.plain(), files).stream())
            .collect(Collectors.toSet());
    List<DomainName> missing = among(inner, client);
    if (!missing.isEmpty()) {
      throw CommandException.refused(
          "The files of an outer zone delegate %s, which has files too, but the store has no such zone. Create it, or add --create-zones. No plan was submitted."
              .formatted(missing.getFirst()));
    }
  }

  /// Creates the zone as `holdfast zone create` does with its defaults.
  static void create(
      DomainName zone, List<String> nameServers, String reason, HoldfastClient client) {
    client
        .zones()
        .create(
            NewZone.request(zone.toString(), "--create-zones", nameServers, NewZone.TTL_SECONDS)
                .setHeader(RequestHeader.newBuilder().setReason(reason))
                .build());
  }
}
