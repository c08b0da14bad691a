package dev.holdfast.server.zone;

import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.dns.text.ValueFilter;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.v1.ValueMatch;
import dev.holdfast.v1.ValueMatch.Kind;
import dev.holdfast.wanted.Alias;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// The places at one name that have a value of a search: its live records, and everything that a
/// failover could answer with. Before a server is switched off, its backup role matters as much as
/// the present answers.
final class ValueMatches {

  private record Match(RecordType type, String value, Kind kind, int variant, String pool) {}

  private final Predicate<RecordType> types;
  private final ValueFilter filter;
  private final List<Match> found = new ArrayList<>();

  ValueMatches(Endpoint endpoint, Predicate<RecordType> types, ValueFilter filter) {
    this.types = types;
    this.filter = filter;
    endpoint.live().contents().forEach(this::searchRecords);
    Definition definition = endpoint.live().definition();
    definition.pooled().forEach(this::searchPools);
    definition.aliases().forEach(this::searchAlias);
    // A planner of release 0.2.0 stores its pools without a routing policy.
    for (var pool : endpoint.pools().inOrder()) {
      if (!definition.has(pool.type()) && !endpoint.isRetired()) {
        search(pool.type(), pool.values(), Kind.KIND_POOL, 0, "");
      }
    }
  }

  private void searchRecords(RecordSet set) {
    search(set.type(), set.rdata(), Kind.KIND_RECORD, 0, "");
    for (int i = 0; i < set.variants().size(); i++) {
      search(set.type(), set.variants().get(i).rdata(), Kind.KIND_RECORD, i + 1, "");
    }
  }

  /// [Pool#values] would leave out the members with the status `down`.
  private void searchPools(PooledSet set) {
    for (Pool pool : set.allPools()) {
      for (Pool.Member member : pool.members()) {
        search(set.type(), List.of(member.value()), Kind.KIND_POOL, 0, pool.name());
      }
    }
    search(set.type(), set.lastResort().rdata(), Kind.KIND_DEFAULT_ANSWER, 0, "");
  }

  private void searchAlias(Alias alias) {
    if (types.test(alias.type())
        && filter.matches(RecordType.CNAME, Rdata.of(alias.target().toWire()))) {
      found.add(new Match(alias.type(), alias.target().toString(), Kind.KIND_ALIAS, 0, ""));
    }
  }

  private void search(RecordType type, List<Rdata> values, Kind kind, int variant, String pool) {
    if (types.test(type)) {
      for (Rdata value : values) {
        if (filter.matches(type, value)) {
          found.add(new Match(type, RdataText.print(type, value), kind, variant, pool));
        }
      }
    }
  }

  boolean isEmpty() {
    return found.isEmpty();
  }

  boolean hasType(RecordType type) {
    return found.stream().anyMatch(it -> it.type().equals(type));
  }

  List<ValueMatch> messages() {
    return found.stream()
        .distinct()
        .map(it ->
            ValueMatch.newBuilder()
                .setType(TypeText.print(it.type()))
                .setValue(it.value())
                .setKind(it.kind())
                .setVariant(it.variant())
                .setPool(it.pool())
                .build())
        .toList();
  }
}
