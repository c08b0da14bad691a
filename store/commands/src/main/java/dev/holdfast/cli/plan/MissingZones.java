package dev.holdfast.cli.plan;

import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planner.FileZones;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.TypedValues;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.NotPermittedException;
import dev.holdfast.mapping.NewZone;
import dev.holdfast.mapping.RecordSetMessages;
import dev.holdfast.mapping.SoaMessages;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.source.FileSoa;
import dev.holdfast.v1.GetRecordSetsRequest;
import dev.holdfast.v1.RequestHeader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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

  /// The names that have to wait for the zone of their file, each with that zone. [FileZones] has
  /// the rule.
  static SortedMap<DomainName, DomainName> awaited(
      PlanFileReader reader, PlannedContents files, HoldfastClient client, Console console) {
    FileZones rule =
        new FileZones(names -> live(names, client), text -> console.note("Warning: " + text));
    SortedMap<DomainName, DomainName> awaited = new TreeMap<>();
    for (DomainName zone : new TreeSet<>(files.zones())) {
      if (!reader.hasListed(zone) && isMissing(zone, client)) {
        Optional<DomainName> outer = zoneAbove(zone, client);
        FileZones.namesOf(zone, files)
            .forEach(owner ->
                rule.awaitedBy(owner, outer, files).ifPresent(it -> awaited.put(owner, it)));
      }
    }
    return awaited;
  }

  /// Refuses files with names that have to wait for their zone. No planner would propose those
  /// names later.
  static void refuseAwaited(
      PlanFileReader reader, PlannedContents files, HoldfastClient client, Console console) {
    SortedMap<DomainName, DomainName> awaited = awaited(reader, files, client, console);
    if (!awaited.isEmpty()) {
      DomainName zone = awaited.firstEntry().getValue();
      throw CommandException.refused(
          "The store has no zone %s, and the names of its file must not go into the zone around it. Create it with '%s', or add --create-zones. No plan was submitted."
              .formatted(zone, FileZones.createCommand(zone, files)));
    }
  }

  /// A client may have a role at some names of a zone that it may not read.
  private static boolean isMissing(DomainName zone, HoldfastClient client) {
    try {
      return client.zones().find(zone.toString()).isEmpty();
    } catch (NotPermittedException _) {
      return false;
    }
  }

  /// The innermost zone around `zone`, as far as the client may read it.
  private static Optional<DomainName> zoneAbove(DomainName zone, HoldfastClient client) {
    try {
      return Stream.iterate(zone.parent(), Optional::isPresent, it -> it.orElseThrow().parent())
          .flatMap(Optional::stream)
          .filter(above -> client.zones().find(above.toString()).isPresent())
          .findFirst();
    } catch (NotPermittedException _) {
      return Optional.empty();
    }
  }

  private static Map<DomainName, RecordSets> live(List<DomainName> names, HoldfastClient client) {
    return client
        .recordSets()
        .read(
            GetRecordSetsRequest.newBuilder()
                .addAllNames(names.stream().map(DomainName::toString).toList())
                .build())
        .getEndpointsList()
        .stream()
        .collect(
            Collectors.toMap(
                it -> DomainName.ofEndpoint(it.getName()),
                it -> RecordSetMessages.contents(it.getRecordSetsList())));
  }

  /// Creates the zone as `holdfast zone create` does, but with the SOA of its file if it has one.
  static void create(
      DomainName zone,
      Optional<FileSoa> soa,
      List<String> nameServers,
      String reason,
      HoldfastClient client) {
    var request =
        NewZone.request(
                zone.toString(),
                TypedValues.read("--create-zones", RecordType.NS, nameServers),
                NewZone.TTL_SECONDS)
            .setHeader(RequestHeader.newBuilder().setReason(reason));
    soa.ifPresent(
        it -> request.setSoa(SoaMessages.message(it.fields())).setSerial(it.serial().bits()));
    client.zones().create(request.build());
  }
}
