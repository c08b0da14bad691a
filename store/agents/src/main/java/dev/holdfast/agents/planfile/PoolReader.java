package dev.holdfast.agents.planfile;

import dev.holdfast.agents.health.HealthCheck;
import dev.holdfast.agents.health.Pool;
import dev.holdfast.agents.health.PooledRecordSet;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.SequencedMap;

/// Reads octoDNS's `dynamic`: pools of addresses, their fallbacks, and one rule that names the
/// first pool.
final class PoolReader {

  static final String KEY = "dynamic";

  /// octoDNS's limit.
  static final int MAX_WEIGHT = 100;

  private static final String POOLS = "pools";
  private static final String RULES = "rules";
  private static final String POOL = "pool";
  private static final String VALUES = "values";
  private static final String FALLBACK = "fallback";
  private static final String VALUE = "value";
  private static final String WEIGHT = "weight";
  private static final String STATUS = "status";

  private final Fields pools;
  private final RecordSet lastResort;
  private final HealthCheck.Options options;
  private final ValueReader reader;

  private PoolReader(
      Fields pools, RecordSet lastResort, HealthCheck.Options options, ValueReader reader) {
    this.pools = pools;
    this.lastResort = lastResort;
    this.options = options;
    this.reader = reader;
  }

  /// @param lastResort the record's own values
  static PooledRecordSet read(
      DomainName owner, Fields record, RecordSet lastResort, ValueReader reader) {
    if (!lastResort.type().isAddress()) {
      throw record.problem(KEY, "only records of type A and AAAA can have pools");
    }
    Fields dynamic = record.child(KEY);
    dynamic.allowOnly(List.of(POOLS, RULES), "'dynamic'");
    HoldfastOptions own = HoldfastOptions.of(record);
    HealthCheck.Options options = HealthCheckReader.read(owner, record, own, reader.remarks());
    PoolReader pools = new PoolReader(dynamic.child(POOLS), lastResort, options, reader);
    String source =
        "%s:%d: %s".formatted(reader.remarks().file(), record.mapping().line(), record.key());
    return new PooledRecordSet(source, owner, lastResort, pools.chain(dynamic), own.policy());
  }

  /// Returns the pool that the rule names, followed by its chain of fallbacks.
  private List<Pool> chain(Fields dynamic) {
    SequencedMap<String, Pool> all = new LinkedHashMap<>();
    pools.mapping().entries().keySet().forEach(name -> all.put(name, pool(name)));
    List<Pool> chain = new ArrayList<>();
    Fields from = rule(dynamic);
    String key = POOL;
    String name = from.text(List.of(POOL));
    do {
      if (!all.containsKey(name)) {
        throw from.problem(key, "there is no pool '%s'".formatted(name));
      }
      if (chain.contains(all.get(name))) {
        throw from.problem(key, "the fallbacks lead back to pool '%s'".formatted(name));
      }
      chain.add(all.get(name));
      from = pools.child(name);
      key = FALLBACK;
      name = from.text(key, "");
    } while (!name.isEmpty());
    all.values().removeAll(chain);
    all.keySet().forEach(this::remarkUnused);
    return chain;
  }

  private void remarkUnused(String name) {
    Fields pool = pools.child(name);
    reader
        .remarks()
        .add(pool.mapping().line(), pool.key(), "the pool is not used: no rule leads to it");
  }

  private static Fields rule(Fields dynamic) {
    YamlTree tree = dynamic.required(RULES);
    String key = YamlPath.below(dynamic.key(), RULES);
    List<YamlTree> rules = tree.asList(key);
    for (int i = 0; i < rules.size(); i++) {
      Fields rule = Fields.of(rules.get(i), YamlPath.item(key, i));
      for (String place : List.of("geos", "subnets")) {
        if (rule.has(place)) {
          throw rule.problem(
              place,
              "answers by '%s' are not supported; write one rule with a pool only"
                  .formatted(place));
        }
      }
      rule.allowOnly(List.of(POOL), "a rule");
    }
    if (rules.size() != 1) {
      throw new YamlProblem(
          tree.line(),
          key,
          "it has %d rules; write one, as in [{pool: a}]".formatted(rules.size()));
    }
    return Fields.of(rules.getFirst(), YamlPath.item(key, 0));
  }

  private Pool pool(String name) {
    Fields pool = pools.child(name);
    pool.allowOnly(List.of(VALUES, FALLBACK), "a pool");
    String key = YamlPath.below(pool.key(), VALUES);
    List<Pool.Member> members = new ArrayList<>();
    for (YamlTree value : pool.required(VALUES).asList(key)) {
      members.add(member(Fields.of(value, YamlPath.item(key, members.size()))));
    }
    if (members.isEmpty()) {
      throw pool.problem(VALUES, "the list is empty");
    }
    if (members.stream().map(Pool.Member::address).distinct().count() < members.size()) {
      throw pool.problem(VALUES, "an address is given twice");
    }
    return new Pool(name, members);
  }

  private Pool.Member member(Fields member) {
    member.allowOnly(List.of(VALUE, WEIGHT, STATUS), "an address of a pool");
    int weight = member.number(WEIGHT, 1, MAX_WEIGHT).orElse(1);
    Rdata address = reader.read(member.required(VALUE), YamlPath.below(member.key(), VALUE));
    return Pool.Member.of(address, weight, status(member), options);
  }

  private static Pool.Status status(Fields member) {
    String text = member.text(STATUS, "obey");
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "up" -> Pool.Status.UP;
      case "down" -> Pool.Status.DOWN;
      case "obey" -> Pool.Status.OBEY;
      default ->
          throw member.problem(
              STATUS, "'%s' is not supported; write up, down or obey".formatted(text));
    };
  }
}
