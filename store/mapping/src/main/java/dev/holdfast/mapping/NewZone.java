package dev.holdfast.mapping;

import dev.holdfast.v1.CreateZoneRequest;
import dev.holdfast.v1.RecordSet;
import dev.holdfast.v1.Soa;
import java.util.List;

/// The request for a zone that a command or the console creates, with the default SOA fields.
public final class NewZone {

  public static final int TTL_SECONDS = 3_600;

  public static final int REFRESH_SECONDS = 3_600;
  public static final int RETRY_SECONDS = 600;
  public static final int EXPIRE_SECONDS = 604_800;
  public static final int MINIMUM_SECONDS = 60;

  private NewZone() {}

  /// @param servers the name servers, of which the first is the primary
  public static CreateZoneRequest.Builder request(
      String zone, List<String> servers, int ttlSeconds) {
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
