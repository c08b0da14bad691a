package dev.holdfast.agents.planfile;

import dev.holdfast.agents.health.PooledRecordSet;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.endpoint.Pools;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.PlannedPool;
import java.util.List;

/// Converts the pools of endpoints to and from API messages.
public final class PoolMessages {

  private PoolMessages() {}

  /// The endpoints of the files with their pools, in canonical order. Each iterator converts them
  /// one at a time, so that a large plan is never in memory twice.
  public static Iterable<PlannedEndpoint> planned(PlannedContents files) {
    return () ->
        files.endpoints().entrySet().stream()
            .map(it ->
                planned(
                    it.getKey(),
                    it.getValue(),
                    PooledRecordSet.stored(files.pools().getOrDefault(it.getKey(), List.of()))))
            .iterator();
  }

  public static PlannedEndpoint planned(DomainName owner, RecordSets contents, Pools pools) {
    PlannedEndpoint endpoint = EndpointMessages.planned(owner, contents);
    if (pools.isEmpty()) {
      return endpoint;
    }
    PlannedEndpoint.Builder message = endpoint.toBuilder();
    for (Pools.Pool pool : pools.inOrder()) {
      PlannedPool.Builder one =
          message
              .addPoolsBuilder()
              .setType(TypeText.print(pool.type()))
              .setTtlSeconds(pool.ttlSeconds())
              .setVariant(pool.variant());
      pool.values().forEach(value -> one.addValues(RdataText.print(pool.type(), value)));
    }
    return message.build();
  }

  public static Pools pools(List<PlannedPool> messages) {
    return messages.isEmpty()
        ? Pools.NONE
        : new Pools(messages.stream().map(PoolMessages::pool).toList());
  }

  private static Pools.Pool pool(PlannedPool message) {
    RecordType type = TypeText.parse(message.getType());
    return new Pools.Pool(
        type,
        message.getTtlSeconds(),
        EndpointMessages.values(type, message.getValuesList()),
        message.getVariant());
  }
}
