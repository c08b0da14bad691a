package dev.holdfast.mapping;

import dev.holdfast.v1.CreateZoneRequest;
import dev.holdfast.v1.RecordSet;
import dev.holdfast.zone.Soa;
import java.util.List;

/// The request for a zone that a command or the console creates, with the default SOA fields.
public final class NewZone {

  public static final int TTL_SECONDS = 3_600;

  private NewZone() {}

  /// @param servers the name servers, of which the first is the primary
  public static CreateZoneRequest.Builder request(
      String zone, List<String> servers, int ttlSeconds) {
    return CreateZoneRequest.newBuilder()
        .setName(zone)
        .setSoa(
            dev.holdfast.v1.Soa.newBuilder()
                .setPrimaryNameServer(servers.getFirst())
                .setResponsibleMailbox(Soa.defaultMailbox(zone))
                .setRefreshSeconds(Soa.DEFAULT_REFRESH_SECONDS)
                .setRetrySeconds(Soa.DEFAULT_RETRY_SECONDS)
                .setExpireSeconds(Soa.DEFAULT_EXPIRE_SECONDS)
                .setMinimumSeconds(Soa.DEFAULT_MINIMUM_SECONDS)
                .setTtlSeconds(ttlSeconds))
        .addApex(
            RecordSet.newBuilder().setType("NS").setTtlSeconds(ttlSeconds).addAllValues(servers));
  }
}
