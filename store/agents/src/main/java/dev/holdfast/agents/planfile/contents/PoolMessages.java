package dev.holdfast.agents.planfile.contents;

import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.protocol.legacy.Pools;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.PlannedPool;
import java.util.List;

/// Converts the pools that format 6 has in place of definitions to and from API messages.
public final class PoolMessages {

  private PoolMessages() {}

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
