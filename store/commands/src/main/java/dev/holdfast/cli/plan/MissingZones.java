package dev.holdfast.cli.plan;

import dev.holdfast.client.HoldfastClient;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.CreateZoneRequest;
import dev.holdfast.v1.RecordSet;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.Soa;
import java.util.List;
import java.util.Set;

/// The zones that have plan files and that the store lacks.
final class MissingZones {

  private static final int TTL_SECONDS = 3600;

  private MissingZones() {}

  /// Returns each outer zone before the zones within it.
  static List<DomainName> among(Set<DomainName> zones, HoldfastClient client) {
    return zones.stream()
        .sorted()
        .filter(zone -> client.zones().find(zone.toString()).isEmpty())
        .toList();
  }

  /// Creates the zone as `holdfast zone create` does with its defaults.
  static void create(
      DomainName zone, List<String> nameServers, String reason, HoldfastClient client) {
    client
        .zones()
        .create(
            CreateZoneRequest.newBuilder()
                .setHeader(RequestHeader.newBuilder().setReason(reason))
                .setName(zone.toString())
                .setSoa(
                    Soa.newBuilder()
                        .setPrimaryNameServer(nameServers.getFirst())
                        .setResponsibleMailbox(zone.isRoot() ? "hostmaster." : "hostmaster." + zone)
                        .setRefreshSeconds(3600)
                        .setRetrySeconds(600)
                        .setExpireSeconds(1_209_600)
                        .setMinimumSeconds(60)
                        .setTtlSeconds(TTL_SECONDS))
                .addApex(
                    RecordSet.newBuilder()
                        .setType("NS")
                        .setTtlSeconds(TTL_SECONDS)
                        .addAllValues(nameServers))
                .build());
  }
}
