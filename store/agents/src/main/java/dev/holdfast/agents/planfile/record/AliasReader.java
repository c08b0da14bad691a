package dev.holdfast.agents.planfile.record;

import dev.holdfast.agents.health.TargetResolver;
import dev.holdfast.agents.planfile.contents.DynamicRecord;
import dev.holdfast.agents.planfile.yaml.Fields;
import dev.holdfast.agents.planfile.yaml.YamlPath;
import dev.holdfast.agents.planfile.yaml.YamlTree;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Alias;
import dev.holdfast.wanted.HealthCheck.Target.Lookup;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Reads a record of type `ALIAS` or `Route53Provider/ALIAS`.
///
/// @param names reads values as those of a CNAME
record AliasReader(DomainName owner, Fields fields, ValueReader names) {

  /// A Route 53 alias has no TTL, and exports write a dummy such as 942942942. This is the TTL of
  /// Amazon's load balancers and of CloudFront.
  private static final int ROUTE_53_TTL_SECONDS = 60;

  /// Caches that keep an address for longer may send clients to another customer of a cloud.
  private static final int LONG_TTL_SECONDS = 300;

  private static final String NAME = "name";
  private static final String TYPE = "type";
  private static final String HOSTED_ZONE = "hosted-zone-id";
  private static final String TARGET_HEALTH = "evaluate-target-health";

  enum Kind {
    PLAIN,
    ROUTE_53;

    /// Empty if the record is of another type.
    static Optional<Kind> of(Fields record) {
      return switch (record.text(List.of(TYPE)).toUpperCase(Locale.ROOT)) {
        case "ALIAS" -> Optional.of(PLAIN);
        case "ROUTE53PROVIDER/ALIAS" -> Optional.of(ROUTE_53);
        default -> Optional.empty();
      };
    }
  }

  DynamicRecord read(Kind kind, int ttlSeconds) {
    for (String key : List.of(PoolReader.KEY, HealthCheckReader.KEY)) {
      if (fields.has(key)) {
        throw fields.problem(
            key, "an ALIAS cannot have pools or a health check; give them to its target");
      }
    }
    if (fields.has("value") && fields.has("values")) {
      throw fields.problem("values", "the record has both 'value' and 'values'; write one");
    }
    String key = fields.has("values") ? "values" : "value";
    List<Lookup> lookups = kind == Kind.PLAIN ? plain(key) : ofRoute53(key);
    int ttl = kind == Kind.PLAIN ? ttlSeconds : ROUTE_53_TTL_SECONDS;
    if (lookups.stream().anyMatch(lookup -> lookup.name().equals(owner))) {
      throw fields.problem(key, "the target is the record's own name; write another name");
    }
    if (!fields.has("ttl") && ttl > LONG_TTL_SECONDS) {
      names
          .remarks()
          .add(
              fields.mapping().line(),
              fields.key(),
              "the ALIAS has the default TTL, so caches keep an address for %d seconds after its target has dropped it; write a 'ttl' such as 60"
                  .formatted(ttl));
    }
    return DynamicRecord.of(
        PoolReader.source(fields, names.remarks()),
        owner,
        lookups.stream().map(it -> new Alias(it.type(), ttl, it.name())).toArray(Alias[]::new));
  }

  private List<YamlTree> values(String key) {
    YamlTree given = fields.required(key);
    return given instanceof YamlTree.Sequence(_, List<YamlTree> items) ? items : List.of(given);
  }

  private List<Lookup> plain(String key) {
    List<YamlTree> values = values(key);
    if (values.size() != 1) {
      throw fields.problem(key, "it has %d targets; write one".formatted(values.size()));
    }
    DomainName target = name(values.getFirst(), YamlPath.below(fields.key(), key));
    return TargetResolver.FAMILIES.stream().map(type -> new Lookup(target, type)).toList();
  }

  private List<Lookup> ofRoute53(String key) {
    String path = YamlPath.below(fields.key(), key);
    boolean isList = fields.required(key) instanceof YamlTree.Sequence;
    List<Lookup> lookups = new ArrayList<>();
    for (YamlTree tree : values(key)) {
      Fields value = Fields.of(tree, isList ? YamlPath.item(path, lookups.size()) : path);
      value.allowOnly(List.of(NAME, TYPE, HOSTED_ZONE, TARGET_HEALTH), "a Route 53 alias");
      RecordType type = family(value);
      if (lookups.stream().anyMatch(other -> other.type().equals(type))) {
        throw value.problem(TYPE, "the record has two targets for %s; write one".formatted(type));
      }
      lookups.add(new Lookup(target(value), type));
    }
    if (lookups.isEmpty()) {
      throw fields.problem(key, "the list is empty");
    }
    return lookups;
  }

  private static RecordType family(Fields value) {
    String text = value.text(List.of(TYPE));
    return switch (text.toUpperCase(Locale.ROOT)) {
      case "A" -> RecordType.A;
      case "AAAA" -> RecordType.AAAA;
      default ->
          throw value.problem(
              TYPE,
              "an alias of type '%s' is not supported, only A and AAAA are; write the records of its target"
                  .formatted(text));
    };
  }

  /// As in octoDNS, the name of a service is a whole name. Any other name is relative to the zone,
  /// and an empty one is the apex.
  private DomainName target(Fields value) {
    String text = value.text(NAME, "");
    if (text.isEmpty()) {
      return names.zone();
    }
    boolean isService = !value.text(HOSTED_ZONE, "").isEmpty();
    String end =
        text.endsWith(".") ? "" : isService || names.zone().isRoot() ? "." : "." + names.zone();
    return name(
        new YamlTree.Text(value.required(NAME).line(), text + end),
        YamlPath.below(value.key(), NAME));
  }

  private DomainName name(YamlTree value, String key) {
    return DomainName.fromWire(names.read(value, key).toBytes());
  }
}
