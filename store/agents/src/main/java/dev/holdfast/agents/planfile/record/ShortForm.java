package dev.holdfast.agents.planfile.record;

import dev.holdfast.agents.planfile.contents.DynamicRecord;
import dev.holdfast.agents.planfile.yaml.Fields;
import dev.holdfast.agents.planfile.yaml.YamlTree;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Reads the short form of a checked pool: `{type: A, values: [...], healthcheck: URL}`, with
/// optional backups under `fallback`.
///
/// The result equals that of octoDNS's `dynamic` with the pools `main` and `spare` and one rule,
/// before which each entry of `rules` adds a rule with the pool `rule-1`, `rule-2` and so on. The
/// store keeps these names, so changing them would edit every record that has this form.
///
/// Planners of release 0.3.0 refuse the key `healthcheck`. They take a key such as `check` for a
/// note, and would publish the values without any check.
final class ShortForm {

  /// The next step in a message about a record whose author seems to want a health check.
  static final String ADVICE =
      "for a checked pool, write {type: A, ttl: 30, values: [192.0.2.1, 192.0.2.2], healthcheck: http://:8080/health}";

  /// The words with which other DNS servers and load balancers configure pools.
  private static final Pattern POOL_WORDS =
      Pattern.compile(
          "(?i)health|check|monitor|probe|pool|rules|backend|servers|members|upstream|fallback|fail.?over|spare|backup");

  /// With a longer TTL, a failover reaches most clients too late to help them.
  private static final int LONG_TTL_SECONDS = 300;

  private ShortForm() {}

  static boolean isUsedBy(Fields record) {
    return record.has(HealthCheckReader.KEY);
  }

  /// Appends [#ADVICE] to the reason of a problem if the unknown `key` suggests a pool.
  static String advised(String reason, String key) {
    return suggestsPool(key) ? reason + "; " + ADVICE : reason;
  }

  static boolean suggestsPool(String key) {
    return POOL_WORDS.matcher(key).find();
  }

  static void refuseBothForms(Fields record) {
    if (record.has(PoolReader.KEY)) {
      throw record.problem(
          HealthCheckReader.KEY,
          "the record also has 'dynamic'; remove that and list the backends in 'values', or write the check as octodns: {healthcheck: {protocol: HTTP, port: 8080, path: /health}}");
    }
    if (record.child(OctodnsOptions.KEY).has(HealthCheckReader.KEY)) {
      throw record.problem(
          HealthCheckReader.KEY, "the record has a second check below 'octodns'; remove that one");
    }
  }

  /// @param valuesKey `value` or `values`, whichever the record has
  static DynamicRecord read(
      DomainName owner, Fields record, String valuesKey, int ttlSeconds, ValueReader reader) {
    HoldfastOptions own = PoolReader.options(record, HealthCheckReader.KEY, reader.type());
    own.refuseOptionsOfLongForm();
    HealthCheck.Options check =
        HealthCheckReader.read(owner, CheckUrl.read(record), own, reader.remarks());
    CheckAddresses addresses = new CheckAddresses();
    List<Pool> pools = new ArrayList<>();
    pools.add(pool("main", record, valuesKey, reader, addresses));
    if (record.has(PoolReader.FALLBACK)) {
      pools.add(pool("spare", record, PoolReader.FALLBACK, reader, addresses));
    }
    List<Rdata> usual =
        pools.stream()
            .map(Pool::values)
            .filter(values -> !values.isEmpty())
            .findFirst()
            .orElseThrow(() ->
                record.problem(
                    valuesKey, "all values have 'status: down'; remove that from at least one"));
    RecordSet lastResort =
        new RecordSet(
            reader.type(), ttlSeconds, reader.type().isAddress() ? usual : usual.subList(0, 1));
    if (!record.has("ttl") && ttlSeconds > LONG_TTL_SECONDS) {
      reader
          .remarks()
          .add(
              record.mapping().line(),
              record.key(),
              "the pool has the default TTL, so caches keep a dead backend for %d seconds; write a 'ttl' such as 30"
                  .formatted(ttlSeconds));
    }
    return DynamicRecord.of(
        PoolReader.source(record, reader.remarks()),
        owner,
        addresses.addTo(
            new PooledSet(
                lastResort, pools, own.policy(), rules(record, reader, addresses), check)));
  }

  private static List<PooledSet.Rule> rules(
      Fields record, ValueReader reader, CheckAddresses addresses) {
    List<PooledSet.Rule> rules = new ArrayList<>();
    for (RuleReader.Rule rule : RuleReader.readWithValues(record)) {
      Pool pool =
          pool("rule-" + (rules.size() + 1), rule.fields(), rule.valuesKey(), reader, addresses);
      rules.add(new PooledSet.Rule(rule.clients(), List.of(pool)));
    }
    return rules;
  }

  /// Unlike in octoDNS's pools, `192.0.2.1` may stand for `{value: 192.0.2.1}`.
  private static Pool pool(
      String name, Fields record, String key, ValueReader reader, CheckAddresses addresses) {
    return PoolReader.pool(
        name,
        record,
        key,
        reader.type(),
        (tree, path) ->
            tree instanceof YamlTree.Mapping mapping
                ? PoolReader.member(new Fields(path, mapping), reader, addresses)
                : new Pool.Member(reader.read(tree, path), 1, Pool.Status.OBEY));
  }
}
