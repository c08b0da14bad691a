package dev.holdfast.agents.planfile.record;

import dev.holdfast.agents.health.TargetResolver;
import dev.holdfast.agents.planfile.contents.PlannedRecord;
import dev.holdfast.agents.planfile.layout.YamlOptions;
import dev.holdfast.agents.planfile.problem.PlanRemarks;
import dev.holdfast.agents.planfile.yaml.Fields;
import dev.holdfast.agents.planfile.yaml.YamlPath;
import dev.holdfast.agents.planfile.yaml.YamlProblem;
import dev.holdfast.agents.planfile.yaml.YamlTree;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.dns.textfile.NearestKey;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Reads one record set: `{type: A, ttl: 60, values: [192.0.2.1, 192.0.2.2]}`, with or without
/// weights and rules.
final class RecordReader {

  private static final List<String> KEYS = List.of("type", "ttl", "value", "values");

  /// The keys that other readers handle.
  private static final List<String> SECTIONS =
      List.of(OctodnsOptions.KEY, PoolReader.KEY, HoldfastOptions.KEY, RuleReader.KEY);

  private static final List<String> KEYS_OF_SHORT_FORM =
      List.of(
          "type",
          "ttl",
          "value",
          "values",
          HealthCheckReader.KEY,
          PoolReader.FALLBACK,
          RuleReader.KEY,
          HoldfastOptions.KEY,
          OctodnsOptions.KEY);

  /// Keys for notes, which are ignored without a remark.
  private static final List<String> NOTES =
      List.of("comment", "comments", "description", "note", "notes");

  /// The keys that have an effect here, or one level further down.
  private static final List<String> MEANINGFUL =
      Stream.of(
              KEYS,
              SECTIONS,
              List.of(
                  "pools",
                  "healthcheck",
                  "ignored",
                  "excluded",
                  "included",
                  "lenient",
                  "weight",
                  "fallback",
                  "policy"))
          .flatMap(List::stream)
          .toList();

  private final DomainName zone;
  private final DomainName owner;
  private final Fields fields;
  private final PlanRemarks.OnFile remarks;
  private final YamlOptions options;

  private RecordReader(
      DomainName zone,
      DomainName owner,
      Fields fields,
      PlanRemarks.OnFile remarks,
      YamlOptions options) {
    this.zone = zone;
    this.owner = owner;
    this.fields = fields;
    this.remarks = remarks;
    this.options = options;
  }

  /// @throws YamlProblem if the record set is invalid or not supported
  static PlannedRecord read(
      DomainName zone,
      DomainName owner,
      String key,
      YamlTree tree,
      PlanRemarks.OnFile remarks,
      YamlOptions options) {
    if (!(tree instanceof YamlTree.Mapping mapping)) {
      throw new YamlProblem(
          tree.line(),
          key,
          "it is %s; write {type: ..., ttl: ..., values: [...]}".formatted(tree.kind()));
    }
    return new RecordReader(zone, owner, new Fields(key, mapping), remarks, options).read();
  }

  private PlannedRecord read() {
    if (OctodnsOptions.leavesOut(fields, remarks)) {
      return new PlannedRecord.Kept(typesIfKnown(fields));
    }
    Unsupported.refuse(fields);
    HoldfastOptions.refuseWithoutPools(fields);
    Optional<AliasReader.Kind> alias = AliasReader.Kind.of(fields);
    RecordType type = alias.isPresent() ? RecordType.CNAME : type();
    refuseMisplacedRules(alias.isEmpty() && RecordSet.canVary(type));
    if (ShortForm.isUsedBy(fields)) {
      ShortForm.refuseBothForms(fields);
      fields.without(NOTES).allowOnly(KEYS_OF_SHORT_FORM, "a record set with 'healthcheck'");
    } else {
      checkKeys();
    }
    int ttlSeconds = fields.number("ttl").orElse(options.defaultTtlSeconds());
    ValueReader reader = new ValueReader(zone, type, remarks, options);
    if (alias.isPresent()) {
      return new PlannedRecord.Pooled(
          new AliasReader(owner, fields, reader).read(alias.get(), ttlSeconds));
    }
    try {
      if (ShortForm.isUsedBy(fields)) {
        return new PlannedRecord.Pooled(
            ShortForm.read(owner, fields, valuesKey(), ttlSeconds, reader));
      }
      RecordSet set = values(fields, valuesKey(), ttlSeconds, reader);
      return fields.has(PoolReader.KEY)
          ? new PlannedRecord.Pooled(PoolReader.read(owner, fields, set, reader))
          : new PlannedRecord.Stated(withVariants(set, reader));
    } catch (InvalidRecordException problem) {
      throw new YamlProblem(fields.mapping().line(), fields.key(), problem.getMessage());
    }
  }

  private void refuseMisplacedRules(boolean canVary) {
    if (fields.has(RuleReader.KEY) && !canVary) {
      throw fields.problem(
          RuleReader.KEY, "only records of type A, AAAA and CNAME can have rules; remove it");
    }
    if (fields.has(RuleReader.KEY) && fields.has(PoolReader.KEY)) {
      throw fields.problem(
          RuleReader.KEY, "the record also has 'dynamic'; write all its rules below that key");
    }
  }

  private RecordSet withVariants(RecordSet defaultRule, ValueReader reader) {
    List<RuleReader.Rule> rules = RuleReader.readWithValues(fields);
    if (rules.isEmpty()) {
      return defaultRule;
    }
    List<RecordSet> parts = new ArrayList<>(List.of(defaultRule));
    for (RuleReader.Rule rule : rules) {
      parts.add(values(rule.fields(), rule.valuesKey(), defaultRule.ttlSeconds(), reader));
    }
    return RecordSet.joined(parts, rules.stream().map(RuleReader.Rule::clients).toList());
  }

  /// octoDNS ignores every unknown key, and people use such keys for notes. A key that may be a
  /// misspelt or misplaced setting is an error here, because ignoring it would change the answer.
  private void checkKeys() {
    for (String name : fields.mapping().entries().keySet()) {
      if (KEYS.contains(name) || SECTIONS.contains(name) || NOTES.contains(name)) {
        continue;
      }
      String lower = name.toLowerCase(Locale.ROOT);
      if (NearestKey.of(lower, MEANINGFUL).isPresent()
          || MEANINGFUL.stream()
              .anyMatch(key -> lower.contains(key) || hasSameLetters(lower, key))) {
        throw fields.problem(
            name,
            ShortForm.advised(
                "a record set has no such key; it has type, ttl, value and values", name));
      }
      // In {value: a, b}, the text after the comma becomes a key without a value.
      if (fields.required(name) instanceof YamlTree.Nothing) {
        throw fields.problem(
            name,
            "a record set has no such key; if it is a part of a value, write quotes or brackets around that value");
      }
      String remark = "the key '%s' is taken for a note, and has no effect".formatted(name);
      remarks
          .all()
          .accept(fields.problem(name, ShortForm.advised(remark, name)).in(remarks.file()));
    }
  }

  private static boolean hasSameLetters(String one, String other) {
    return Arrays.equals(one.chars().sorted().toArray(), other.chars().sorted().toArray());
  }

  private RecordType type() {
    String text = fields.text(List.of("type"));
    int line = fields.mapping().entries().get("type").line();
    String key = YamlPath.below(fields.key(), "type");
    Unsupported.refuseType(text.toUpperCase(Locale.ROOT), line, key);
    try {
      return TypeText.parse(text);
    } catch (InvalidRecordException problem) {
      throw new YamlProblem(line, key, problem.getMessage());
    }
  }

  static List<RecordType> typesIfKnown(Fields fields) {
    if (AliasReader.Kind.of(fields).isPresent()) {
      return TargetResolver.FAMILIES;
    }
    try {
      return List.of(TypeText.parse(fields.text(List.of("type"))));
    } catch (InvalidRecordException _) {
      return List.of();
    }
  }

  /// As in octoDNS, both `value` and `values` may hold either one value or a list.
  private String valuesKey() {
    if (fields.has("value") != fields.has("values")) {
      return fields.has("value") ? "value" : "values";
    }
    String reason;
    if (fields.has("value")) {
      reason = "it has both 'value' and 'values'; write one";
    } else if (fields.has(PoolReader.KEY)) {
      reason =
          "it lacks 'values', the default answer if all its pools fail; add them, or do without 'dynamic': "
              + ShortForm.ADVICE;
    } else if (fields.mapping().entries().keySet().stream().anyMatch(ShortForm::suggestsPool)) {
      reason = "it lacks 'values'; " + ShortForm.ADVICE;
    } else {
      reason = "it lacks 'values'";
    }
    throw new YamlProblem(fields.mapping().line(), fields.key(), reason);
  }

  /// @param parent the record set or one of its rules
  private RecordSet values(Fields parent, String name, int ttlSeconds, ValueReader reader) {
    YamlTree given = parent.required(name);
    String key = YamlPath.below(parent.key(), name);
    ValueList values = new ValueList(reader);
    if (given instanceof YamlTree.Sequence(int line, List<YamlTree> items)) {
      if (items.isEmpty()) {
        throw new YamlProblem(
            line,
            key,
            "the list is empty; "
                + (parent.equals(fields)
                    ? "to retire the name, write [] after it"
                    : "remove the rule"));
      }
      for (int i = 0; i < items.size(); i++) {
        values.add(items.get(i), YamlPath.item(key, i));
      }
    } else {
      values.add(given, key);
    }
    return new RecordSet(reader.type(), ttlSeconds, values.rdata(), values.weights());
  }

  /// Collects the values of a record set with their weights, and drops duplicates.
  private static final class ValueList {

    private final ValueReader reader;
    private final List<Rdata> rdata = new ArrayList<>();
    private final List<Integer> weights = new ArrayList<>();
    private final Map<Rdata, Optional<Integer>> seen = new HashMap<>();

    ValueList(ValueReader reader) {
      this.reader = reader;
    }

    /// @param key the path of the value in its file
    /// @throws YamlProblem if the value is invalid
    void add(YamlTree tree, String key) {
      PlannedValue value = PlannedValue.of(reader.type(), key, tree);
      Rdata octets = reader.read(value.value(), value.key());
      Optional<Integer> earlier = seen.putIfAbsent(octets, value.weight());
      if (earlier == null) {
        rdata.add(octets);
        value.weight().ifPresent(weights::add);
      } else if (earlier.equals(value.weight())) {
        reader.remarks().add(tree.line(), key, "the value is given twice; it counts once");
      } else {
        throw new YamlProblem(
            tree.line(), key, "the value is given twice, with different weights; write one");
      }
      if (!weights.isEmpty() && weights.size() < rdata.size()) {
        throw new YamlProblem(
            tree.line(),
            key,
            "some values have a weight and some have none;"
                + " write {value: ..., weight: ...} for each, or for none");
      }
    }

    List<Rdata> rdata() {
      return rdata;
    }

    List<Integer> weights() {
      return weights;
    }
  }

  /// One value of a record set as the file gives it. An address may have a weight, as in the pools
  /// of octoDNS: `{value: 192.0.2.1, weight: 10}`.
  ///
  /// @param key the path of the value in its file
  private record PlannedValue(String key, YamlTree value, Optional<Integer> weight) {

    private static final String VALUE = "value";
    private static final String WEIGHT = "weight";

    static PlannedValue of(RecordType type, String key, YamlTree tree) {
      return type.isAddress() && tree instanceof YamlTree.Mapping mapping
          ? weighted(new Fields(key, mapping))
          : new PlannedValue(key, tree, Optional.empty());
    }

    private static PlannedValue weighted(Fields fields) {
      fields.allowOnly(List.of(VALUE, WEIGHT), "an address with a weight");
      YamlTree value = fields.required(VALUE);
      YamlTree stated = fields.required(WEIGHT);
      int weight = fields.number(WEIGHT).orElseThrow();
      if (weight > RecordSet.MAX_WEIGHT) {
        throw new YamlProblem(
            stated.line(),
            YamlPath.below(fields.key(), WEIGHT),
            "%d is not in 0..%d".formatted(weight, RecordSet.MAX_WEIGHT));
      }
      return new PlannedValue(YamlPath.below(fields.key(), VALUE), value, Optional.of(weight));
    }
  }
}
