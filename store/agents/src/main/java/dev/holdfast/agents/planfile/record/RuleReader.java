package dev.holdfast.agents.planfile.record;

import dev.holdfast.agents.planfile.yaml.Fields;
import dev.holdfast.agents.planfile.yaml.YamlPath;
import dev.holdfast.agents.planfile.yaml.YamlProblem;
import dev.holdfast.agents.planfile.yaml.YamlTree;
import dev.holdfast.dns.text.ConditionText;
import dev.holdfast.record.Clients;
import dev.holdfast.record.GeoLocation;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.Network;
import dev.holdfast.record.RecordSet;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Function;

/// Reads `rules`, which select clients by `subnets` or `geos`.
///
/// In octoDNS's `dynamic`, each rule names a pool, and the last is the default rule, which selects
/// no clients. In a record set itself, each rule has its values, and the record's own values are
/// the default rule. Planners of release 0.4.0 refuse the key there. They would take a key such as
/// `internal` for a note, and remove the variants.
final class RuleReader {
  static final String KEY = "rules";
  static final String POOL = "pool";

  private static final String SUBNETS = "subnets";
  private static final String GEOS = "geos";
  private static final String VALUE = "value";
  private static final String VALUES = "values";

  record Rule(Clients clients, Fields fields) {
    String valuesKey() {
      return fields.has(VALUE) ? VALUE : VALUES;
    }
  }

  record Rules(List<Rule> conditional, Fields defaultRule) {}

  private final Fields parent;
  private final List<Network> earlierSubnets = new ArrayList<>();
  private final List<GeoLocation> earlierLocations = new ArrayList<>();
  private final List<Rule> rules = new ArrayList<>();

  private RuleReader(Fields parent) {
    this.parent = parent;
  }

  static Rules read(Fields dynamic) {
    RuleReader reader = new RuleReader(dynamic);
    List<YamlTree> items = reader.items(RecordSet.MAX_VARIANTS + 1);
    for (YamlTree item : items) {
      Fields rule = reader.fields(item, List.of(POOL, SUBNETS, GEOS));
      if (!reader.addIfConditional(rule)) {
        if (reader.rules.size() + 1 < items.size()) {
          throw new YamlProblem(
              item.line(),
              rule.key(),
              "a rule without 'subnets' and 'geos' is the default rule, and must come last");
        }
        return new Rules(reader.rules, rule);
      }
    }
    throw dynamic.problem(
        KEY, "it lacks a default rule; end it with a rule for all other clients, as in {pool: a}");
  }

  /// The rules of a record set itself, if it has any. Each has either `value` or `values`.
  static List<Rule> readWithValues(Fields record) {
    if (!record.has(KEY)) {
      return List.of();
    }
    RuleReader reader = new RuleReader(record);
    for (YamlTree item : reader.items(RecordSet.MAX_VARIANTS)) {
      Fields rule = reader.fields(item, List.of(SUBNETS, GEOS, VALUE, VALUES));
      if (!reader.addIfConditional(rule) || rule.has(VALUE) == rule.has(VALUES)) {
        throw new YamlProblem(
            item.line(),
            rule.key(),
            "a rule needs 'subnets' or 'geos', and either 'value' or 'values', as in {subnets: [10.0.0.0/8], value: 10.0.0.1}");
      }
    }
    return reader.rules;
  }

  private List<YamlTree> items(int most) {
    List<YamlTree> items = parent.required(KEY).asList(YamlPath.below(parent.key(), KEY));
    if (items.size() > most) {
      throw parent.problem(
          KEY,
          "it has %d rules; it may have %d and the default rule"
              .formatted(items.size(), RecordSet.MAX_VARIANTS));
    }
    return items;
  }

  private Fields fields(YamlTree item, List<String> keys) {
    Fields rule = Fields.of(item, YamlPath.item(YamlPath.below(parent.key(), KEY), rules.size()));
    rule.allowOnly(keys, "a rule");
    return rule;
  }

  /// Returns false for a rule without subnets and locations.
  private boolean addIfConditional(Fields rule) {
    List<Network> subnets =
        entries(rule, SUBNETS, ConditionText::subnet, earlierSubnets, RuleReader::holds);
    List<GeoLocation> locations =
        entries(rule, GEOS, ConditionText::place, earlierLocations, GeoLocation::holds);
    if (subnets.isEmpty() && locations.isEmpty()) {
      return false;
    }
    rules.add(new Rule(new Clients(subnets, locations), rule));
    if (earlierSubnets.size() + earlierLocations.size() > RecordSet.MAX_CONDITIONS) {
      throw parent.problem(
          KEY,
          "the rules have more than %d subnets and locations".formatted(RecordSet.MAX_CONDITIONS));
    }
    return true;
  }

  private static boolean holds(Network outer, Network inner) {
    return outer.prefixBits() <= inner.prefixBits() && outer.holds(inner.base());
  }

  /// Reads the subnets or locations of one rule, and adds them to `earlier`. One that an earlier
  /// rule covers would never match, so it is a mistake.
  private static <T> List<T> entries(
      Fields rule,
      String name,
      Function<String, T> parse,
      List<T> earlier,
      BiPredicate<T, T> covers) {
    String key = YamlPath.below(rule.key(), name);
    List<T> entries = new ArrayList<>();
    for (YamlTree item :
        rule.find(name)
            .filter(it -> !(it instanceof YamlTree.Nothing))
            .map(it -> it.asList(key))
            .orElse(List.of())) {
      String path = YamlPath.item(key, entries.size());
      try {
        entries.add(parse.apply(item.asText(path)));
      } catch (InvalidRecordException problem) {
        throw new YamlProblem(item.line(), path, problem.getMessage());
      }
      for (T wider : earlier) {
        if (covers.test(wider, entries.getLast())) {
          throw new YamlProblem(
              item.line(),
              path,
              "%s never matches, because an earlier rule has %s; list each only once, and the narrower one first"
                  .formatted(entries.getLast(), wider));
        }
      }
    }
    earlier.addAll(entries);
    return entries;
  }
}
