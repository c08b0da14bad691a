package dev.holdfast.replica.heap;

import dev.holdfast.backend.CheckResult;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Pools;
import dev.holdfast.record.Clients;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.Variant;
import dev.holdfast.wanted.Alias;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import java.util.List;

/// Octets of heap that values take in a JVM with compact object headers, as the launcher starts it.
final class HeapSizes {

  /// A key and its value in a table, with their share of its nodes.
  static final int SLOT = 10;

  /// One content of an endpoint without its record sets.
  static final int LIVE = 32;

  /// An endpoint without its contents.
  static final int ENDPOINT = 32;

  /// An endpoint that becomes live and shares its record sets with a plan.
  static final long NEW_ENDPOINT = SLOT + ENDPOINT + LIVE;

  /// One of the smaller things in a state: a remembered reply, an audit entry, a freeze, a report.
  static final int ITEM = 320;

  private static final int SMALL_OBJECT = 16;
  private static final int STRING = 24;
  private static final int CHECK_RESULT = 96;
  private static final int RECORD_SET = 32;
  private static final int POOL = 24;
  private static final int DEFINITION = 200;
  private static final int POOLED_SET = 160;
  private static final int INDEXED_CHECK = 64;
  private static final int INDEXED_NAME = 40;
  private static final int VARIANT = 24;
  private static final int ARRAY_HEADER = 12;
  private static final int REFERENCE = 4;

  private HeapSizes() {}

  static long of(DomainName name) {
    return SMALL_OBJECT + array(name.sortKeyLength());
  }

  static long of(RecordSets contents) {
    if (contents.isEmpty()) {
      return 0;
    }
    if (contents.isPacked()) {
      return SMALL_OBJECT + array(contents.packedLength());
    }
    long octets = SMALL_OBJECT + list(contents.size());
    for (RecordSet set : contents) {
      octets += RECORD_SET + of(set.rdata(), set.weights());
      if (set.hasVariants()) {
        octets +=
            list(set.variants().size()) + set.variants().stream().mapToLong(HeapSizes::of).sum();
      }
    }
    return octets;
  }

  private static long of(List<Rdata> values, List<Integer> weights) {
    long octets = list(values.size());
    for (Rdata value : values) {
      octets += SMALL_OBJECT + array(value.length());
    }
    return weights.isEmpty()
        ? octets
        : octets + list(values.size()) + (long) SMALL_OBJECT * values.size();
  }

  private static long of(Variant variant) {
    Clients clients = variant.clients();
    long octets = VARIANT + of(variant.rdata(), variant.weights());
    octets += SMALL_OBJECT + list(clients.subnets().size()) + list(clients.places().size());
    octets +=
        clients.subnets().stream()
            .mapToLong(it -> 2 * SMALL_OBJECT + array(it.base().length()))
            .sum();
    return octets + clients.places().stream().mapToLong(it -> SMALL_OBJECT + of(it.code())).sum();
  }

  static long of(Pools pools) {
    long octets = SMALL_OBJECT + list(pools.inOrder().size());
    for (Pools.Pool pool : pools.inOrder()) {
      octets += POOL + list(pool.values().size());
      for (Rdata value : pool.values()) {
        octets += SMALL_OBJECT + array(value.length());
      }
    }
    return octets;
  }

  /// A definition, with what a node keeps beside the state to find its names.
  static long of(Definition definition) {
    long octets = DEFINITION;
    for (Alias alias : definition.aliases()) {
      octets += POOL + INDEXED_CHECK + of(alias.target());
    }
    for (PooledSet set : definition.pooled()) {
      octets +=
          POOLED_SET
              + of(set.lastResort().rdata(), List.of())
              + of(set.check().host())
              + of(set.check().path());
      for (int variant = 0; variant <= set.rules().size(); variant++) {
        for (Pool pool : set.poolsOf(variant)) {
          octets +=
              POOL
                  + of(pool.name())
                  + of(pool.values(), List.of())
                  + (long) (POOL + INDEXED_CHECK) * pool.members().size();
        }
      }
    }
    return octets;
  }

  /// A backend in the report of a planner, with what a node keeps beside the state to list it.
  static long of(String check, CheckResult result) {
    long octets = SLOT + CHECK_RESULT + of(check) + of(result.problem());
    for (String pool : result.pools()) {
      octets += of(pool);
    }
    return octets
        + list(result.pools().size())
        + result.found().map(it -> of(it, List.of())).orElse(0L);
  }

  /// A character takes one octet if all of the text is Latin-1, and otherwise two.
  private static long of(String text) {
    int width = text.chars().allMatch(it -> it <= 0xff) ? 1 : 2;
    return text.isEmpty() ? 0 : STRING + array((long) width * text.length());
  }

  /// An endpoint with its slot, without the record sets.
  static long frame(Endpoint endpoint) {
    int past = endpoint.history().size();
    return SLOT
        + ENDPOINT
        + (endpoint.live().definition().isEmpty() ? 0 : INDEXED_NAME)
        + (long) LIVE * (1 + past)
        + (past == 0 ? 0 : list(past))
        + (long) SMALL_OBJECT * 2 * endpoint.removals().oldestFirst().size();
  }

  private static long list(int size) {
    return size <= 2 ? SMALL_OBJECT : SMALL_OBJECT + array((long) REFERENCE * size);
  }

  private static long array(long octets) {
    return (ARRAY_HEADER + octets + 7) & ~7L;
  }
}
