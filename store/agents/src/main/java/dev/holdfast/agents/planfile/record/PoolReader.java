package dev.holdfast.agents.planfile.record;

import dev.holdfast.agents.planfile.contents.DynamicRecord;
import dev.holdfast.agents.planfile.problem.PlanRemarks;
import dev.holdfast.agents.planfile.yaml.Fields;
import dev.holdfast.agents.planfile.yaml.YamlPath;
import dev.holdfast.agents.planfile.yaml.YamlTree;
import dev.holdfast.contract.Limits;
import dev.holdfast.mapping.DefinitionLimits;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BiFunction;

/// Reads octoDNS's `dynamic`: pools of addresses or names, their fallbacks, and the rules that name
/// the first pool for each client.
final class PoolReader {

  static final String KEY = "dynamic";
  static final String FALLBACK = "fallback";

  /// octoDNS's limit.
  static final int MAX_WEIGHT = 100;

  private static final String POOLS = "pools";

  private static final String VALUES = "values";
  private static final String VALUE = "value";
  private static final String WEIGHT = "weight";
  private static final String STATUS = "status";

  private final Fields pools;
  private final ValueReader reader;
  private final CheckAddresses addresses = new CheckAddresses();

  private PoolReader(Fields pools, ValueReader reader) {
    this.pools = pools;
    this.reader = reader;
  }

  /// @param lastResort the record's default answer
  static DynamicRecord read(
      DomainName owner, Fields record, RecordSet lastResort, ValueReader reader) {
    HoldfastOptions own = options(record, KEY, lastResort.type());
    Fields dynamic = record.child(KEY);
    for (String part : List.of(POOLS, RuleReader.KEY)) {
      if (!dynamic.has(part)) {
        throw record.problem(
            KEY,
            "it lacks '%s'; add them, or do without 'dynamic': %s"
                .formatted(part, ShortForm.ADVICE));
      }
    }
    dynamic.allowOnly(List.of(POOLS, RuleReader.KEY), "'dynamic'");
    HealthCheck.Options options = HealthCheckReader.read(owner, record, own, reader.remarks());
    PoolReader pools = new PoolReader(dynamic.child(POOLS), reader);
    SequencedMap<String, Pool> all = new LinkedHashMap<>();
    pools.pools.mapping().entries().keySet().forEach(name -> all.put(name, pools.pool(name)));
    RuleReader.Rules stated = RuleReader.read(dynamic);
    List<PooledSet.Rule> rules = new ArrayList<>();
    for (RuleReader.Rule rule : stated.conditional()) {
      rules.add(new PooledSet.Rule(rule.clients(), pools.chain(rule.fields(), all)));
    }
    List<Pool> chain = pools.chain(stated.defaultRule(), all);
    PooledSet set = new PooledSet(lastResort, chain, own.policy(), rules, options);
    all.values().removeAll(set.allPools());
    all.keySet().forEach(pools::remarkUnused);
    return DynamicRecord.of(source(record, reader.remarks()), owner, pools.addresses.addTo(set));
  }

  /// Reads the options below `holdfast`, and checks that they and pools suit the record's type.
  ///
  /// @param key the key that gives the record its pools
  static HoldfastOptions options(Fields record, String key, RecordType type) {
    if (!RecordSet.canVary(type)) {
      throw record.problem(
          key,
          "only records of type A, AAAA and CNAME can have pools and health checks; remove it");
    }
    HoldfastOptions own = HoldfastOptions.of(record);
    if (!type.isAddress()) {
      own.refuseCapacity();
    }
    return own;
  }

  /// The file, line and key of a record, for the planner's log.
  static String source(Fields record, PlanRemarks.OnFile remarks) {
    return remarks.file() + ":" + record.mapping().line() + ": " + record.key();
  }

  /// Returns the pool that the rule names, followed by its chain of fallbacks.
  private List<Pool> chain(Fields rule, SequencedMap<String, Pool> all) {
    List<Pool> chain = new ArrayList<>();
    Fields from = rule;
    String key = RuleReader.POOL;
    String name = from.text(List.of(key));
    do {
      if (!all.containsKey(name)) {
        throw from.problem(key, "there is no pool '%s'".formatted(name));
      }
      if (chain.contains(all.get(name))) {
        throw from.problem(key, "the fallbacks lead back to pool '%s'".formatted(name));
      }
      if (chain.size() == DefinitionLimits.MAX_POOLS) {
        throw from.problem(
            key, "a rule can lead to at most %d pools; join some".formatted(chain.size()));
      }
      chain.add(all.get(name));
      from = pools.child(name);
      key = FALLBACK;
      name = from.text(key, "");
    } while (!name.isEmpty());

    return chain;
  }

  private void remarkUnused(String name) {
    Fields pool = pools.child(name);
    reader
        .remarks()
        .add(pool.mapping().line(), pool.key(), "the pool is not used: no rule leads to it");
  }

  private Pool pool(String name) {
    Fields pool = pools.child(name);
    line(pools, name, name, DefinitionLimits.MAX_POOL_NAME);
    pool.allowOnly(List.of(VALUES, FALLBACK), "a pool");
    return pool(
        name,
        pool,
        VALUES,
        reader.type(),
        (tree, path) -> member(Fields.of(tree, path), reader, addresses));
  }

  /// Reads the pool whose members are listed under `key` in `parent`.
  ///
  /// @param member reads one member from its node and its path
  static Pool pool(
      String name,
      Fields parent,
      String key,
      RecordType type,
      BiFunction<YamlTree, String, Pool.Member> member) {
    String path = YamlPath.below(parent.key(), key);
    List<Pool.Member> members = new ArrayList<>();
    Set<Rdata> distinct = new HashSet<>();
    for (YamlTree value : parent.required(key).asList(path)) {
      members.add(member.apply(value, YamlPath.item(path, members.size())));
      distinct.add(members.getLast().value());
    }
    if (members.isEmpty()) {
      throw parent.problem(key, "the list is empty");
    }
    if (members.size() > Limits.VALUES_PER_RECORD_SET) {
      throw parent.problem(
          key,
          "it has %d values; a pool can have at most %d"
              .formatted(members.size(), Limits.VALUES_PER_RECORD_SET));
    }
    if (distinct.size() < members.size()) {
      throw parent.problem(
          key, type.isAddress() ? "an address is given twice" : "a name is given twice");
    }
    return new Pool(name, members);
  }

  /// Returns `text`, which stands at `key`, if the nodes accept it in a routing policy. They would
  /// otherwise refuse the whole plan, without naming a file.
  static String line(Fields parent, String key, String text, int longest) {
    if (text.length() > longest) {
      throw parent.problem(
          key, "it has %d characters; write at most %d".formatted(text.length(), longest));
    }
    if (!DefinitionLimits.LINE.matcher(text).matches()) {
      throw parent.problem(key, "it has a line break or another control character; remove that");
    }
    return text;
  }

  static Pool.Member member(Fields member, ValueReader reader, CheckAddresses addresses) {
    member.allowOnly(List.of(VALUE, WEIGHT, STATUS, CheckAddresses.KEY), "a value of a pool");
    int weight = member.number(WEIGHT, 1, MAX_WEIGHT).orElse(1);
    Rdata address = reader.read(member.required(VALUE), YamlPath.below(member.key(), VALUE));
    addresses.read(member, address);
    return new Pool.Member(address, weight, status(member));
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
