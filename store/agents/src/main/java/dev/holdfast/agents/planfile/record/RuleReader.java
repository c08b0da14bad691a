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

/// Reads the `rules` of octoDNS's `dynamic`: any number with `subnets` or `geos`, and then the
/// default rule, which has neither.
final class RuleReader {
  static final String KEY = "rules";
  static final String POOL = "pool";

  private static final String SUBNETS = "subnets";
  private static final String GEOS = "geos";

  record Rule(Clients clients, Fields fields) {}

  record Rules(List<Rule> conditional, Fields defaultRule) {}

  private RuleReader() {}

  static Rules read(Fields dynamic) {
    String key = YamlPath.below(dynamic.key(), KEY);
    List<YamlTree> items = dynamic.required(KEY).asList(key);
    if (items.size() > RecordSet.MAX_VARIANTS + 1) {
      throw dynamic.problem(
          KEY,
          "it has %d rules; it may have %d and the default rule"
              .formatted(items.size(), RecordSet.MAX_VARIANTS));
    }
    List<Rule> rules = new ArrayList<>();
    List<Network> earlierSubnets = new ArrayList<>();
    List<GeoLocation> earlierLocations = new ArrayList<>();
    for (YamlTree item : items) {
      Fields rule = Fields.of(item, YamlPath.item(key, rules.size()));
      rule.allowOnly(List.of(POOL, SUBNETS, GEOS), "a rule");
      List<Network> subnets =
          entries(rule, SUBNETS, ConditionText::subnet, earlierSubnets, RuleReader::holds);
      List<GeoLocation> locations =
          entries(rule, GEOS, ConditionText::place, earlierLocations, GeoLocation::holds);
      if (subnets.isEmpty() && locations.isEmpty()) {
        if (rules.size() + 1 < items.size()) {
          throw new YamlProblem(
              item.line(),
              rule.key(),
              "a rule without 'subnets' and 'geos' is the default rule, and must come last");
        }
        return new Rules(rules, rule);
      }
      rules.add(new Rule(new Clients(subnets, locations), rule));
      int conditions = earlierSubnets.size() + earlierLocations.size();
      if (conditions > RecordSet.MAX_CONDITIONS) {
        throw dynamic.problem(
            KEY,
            "the rules have more than %d subnets and locations"
                .formatted(RecordSet.MAX_CONDITIONS));
      }
    }
    throw dynamic.problem(
        KEY, "it lacks a default rule; end it with a rule for all other clients, as in {pool: a}");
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
