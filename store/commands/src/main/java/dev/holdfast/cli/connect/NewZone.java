package dev.holdfast.cli.connect;

import dev.holdfast.cli.console.TypedValues;
import dev.holdfast.record.RecordType;
import dev.holdfast.v1.CreateZoneRequest;
import dev.holdfast.v1.RecordSet;
import dev.holdfast.v1.Soa;
import java.util.List;

/// What a zone has when a command creates it.
public final class NewZone {

  public static final int TTL_SECONDS = 3_600;

  public static final int REFRESH_SECONDS = 3_600;
  public static final int RETRY_SECONDS = 600;
  public static final int EXPIRE_SECONDS = 604_800;
  public static final int MINIMUM_SECONDS = 60;

  private NewZone() {}

  /// @param option with which the user has given the name servers
  public static CreateZoneRequest.Builder request(
      String zone, String option, List<String> nameServers, int ttlSeconds) {
    List<String> servers = TypedValues.read(option, RecordType.NS, nameServers);
    return CreateZoneRequest.newBuilder()
        .setName(zone)
        .setSoa(
            Soa.newBuilder()
                .setPrimaryNameServer(servers.getFirst())
                .setResponsibleMailbox(zone.equals(".") ? "hostmaster." : "hostmaster." + zone)
                .setRefreshSeconds(REFRESH_SECONDS)
                .setRetrySeconds(RETRY_SECONDS)
                .setExpireSeconds(EXPIRE_SECONDS)
                .setMinimumSeconds(MINIMUM_SECONDS)
                .setTtlSeconds(ttlSeconds))
        .addApex(
            RecordSet.newBuilder().setType("NS").setTtlSeconds(ttlSeconds).addAllValues(servers));
  }
}
