package dev.holdfast.mapping;

import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.v1.PlannedPool;
import dev.holdfast.wanted.Pools;
import java.util.ArrayList;
import java.util.List;

/// Converts the pools that format 6 has in place of definitions to messages, and back.
final class PoolMessages {

  private PoolMessages() {}

  static List<PlannedPool> messages(Pools pools) {
    List<PlannedPool> messages = new ArrayList<>(pools.inOrder().size());
    for (Pools.Pool pool : pools.inOrder()) {
      PlannedPool.Builder message =
          PlannedPool.newBuilder()
              .setType(TypeText.print(pool.type()))
              .setTtlSeconds(pool.ttlSeconds())
              .setVariant(pool.variant());
      pool.values().forEach(value -> message.addValues(RdataText.print(pool.type(), value)));
      messages.add(message.build());
    }
    return messages;
  }

  static Pools pools(Field field, List<PlannedPool> messages) {
    if (messages.isEmpty()) {
      return Pools.NONE;
    }
    List<Pools.Pool> pools = new ArrayList<>(messages.size());
    for (int i = 0; i < messages.size(); i++) {
      PlannedPool message = messages.get(i);
      Field pool = field.at(i);
      RecordType type = RecordSetMessages.type(pool.child("type"), message.getType());
      if (!RecordSet.canVary(type)) {
        throw pool.child("type").invalid("only A, AAAA and CNAME can have pools");
      }
      pools.add(
          new Pools.Pool(
              type,
              pool.child("ttl_seconds")
                  .number(message.getTtlSeconds(), 0, RecordSet.MAX_TTL_SECONDS),
              RecordSetMessages.values(pool.child("values"), type, message.getValuesList()),
              pool.child("variant").number(message.getVariant(), 0, RecordSet.MAX_VARIANTS)));
    }
    return new Pools(pools);
  }
}
