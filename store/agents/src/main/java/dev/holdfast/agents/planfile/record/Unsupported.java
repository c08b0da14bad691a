package dev.holdfast.agents.planfile.record;

import dev.holdfast.agents.planfile.yaml.Fields;
import dev.holdfast.agents.planfile.yaml.YamlPath;
import dev.holdfast.agents.planfile.yaml.YamlProblem;
import java.util.Map;

/// Refuses features of octoDNS that Holdfast lacks, and misplaced weights. Leaving them out would
/// change answers.
final class Unsupported {

  private static final Map<String, String> KEYS =
      Map.of(
          "geo",
          "octoDNS's 'geo' is not supported; write 'dynamic' with rules that have 'geos'",
          "weight",
          "a weight stands beside the address of an A or AAAA record:"
              + " values: [{value: 192.0.2.1, weight: 10}]");

  private static final Map<String, String> TYPES =
      Map.of(
          "ANAME",
          "ANAME is not supported; write ALIAS, which does the same",
          "URLFWD",
          "URLFWD, a web redirect by a DNS provider, is not supported;"
              + " write the addresses of a web server that redirects");

  private Unsupported() {}

  static void refuse(Fields fields) {
    fields
        .mapping()
        .entries()
        .forEach((name, value) -> {
          if (KEYS.containsKey(name)) {
            throw new YamlProblem(value.line(), YamlPath.below(fields.key(), name), KEYS.get(name));
          }
        });
  }

  /// Refuses types that exist in octoDNS and not in DNS.
  static void refuseType(String type, int line, String key) {
    if (TYPES.containsKey(type)) {
      throw new YamlProblem(line, key, TYPES.get(type));
    }
    if (type.contains("/")) {
      throw new YamlProblem(
          line,
          key,
          "'%s' is a record type of one DNS provider and is not supported; write what it answers, as records of type A, AAAA or CNAME"
              .formatted(type));
    }
  }
}
