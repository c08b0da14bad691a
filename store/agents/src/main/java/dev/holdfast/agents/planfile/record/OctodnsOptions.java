package dev.holdfast.agents.planfile.record;

import dev.holdfast.agents.planfile.problem.PlanRemarks;
import dev.holdfast.agents.planfile.yaml.Fields;
import dev.holdfast.agents.planfile.yaml.YamlPath;
import dev.holdfast.agents.planfile.yaml.YamlProblem;
import dev.holdfast.agents.planfile.yaml.YamlTree;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// Reads the key `octodns` of a record set, which has options for octoDNS and its providers. The
/// options that decide whether the record is published are followed. All others are ignored with a
/// remark.
final class OctodnsOptions {

  static final String KEY = "octodns";

  /// The provider name that stands for Holdfast in the lists `included` and `excluded`.
  private static final String PROVIDER = "holdfast";

  private static final String PRIORITY = "auto_arpa_priority";

  private OctodnsOptions() {}

  /// The priority that a record set has among the names of its addresses, if it states one.
  static Optional<Integer> ptrPriority(YamlTree record) {
    return record instanceof YamlTree.Mapping mapping
            && mapping.entries().get(KEY) instanceof YamlTree.Mapping options
        ? Optional.ofNullable(options.entries().get(PRIORITY)).flatMap(OctodnsOptions::priority)
        : Optional.empty();
  }

  private static Optional<Integer> priority(YamlTree value) {
    return value instanceof YamlTree.Text text && text.text().matches("-?[0-9]{1,9}")
        ? Optional.of(Integer.parseInt(text.text()))
        : Optional.empty();
  }

  /// Whether the record set at the path `key` is lenient by itself.
  static boolean isLenient(String key, YamlTree record) {
    return record instanceof YamlTree.Mapping mapping
        && mapping.entries().get(KEY) instanceof YamlTree.Mapping options
        && new Fields(YamlPath.below(key, KEY), options).flag("lenient");
  }

  /// Whether the record is left out of the plan, so that the live record set stays as it is.
  static boolean leavesOut(Fields record, PlanRemarks.OnFile remarks) {
    YamlTree tree = record.find(KEY).orElse(new YamlTree.Nothing(0));
    String key = YamlPath.below(record.key(), KEY);
    return switch (tree) {
      case YamlTree.Nothing _ -> false;
      case YamlTree.Mapping mapping -> {
        Fields options = new Fields(key, mapping);
        yield follow(
                record.has(PoolReader.KEY)
                    ? options.without(List.of(HealthCheckReader.KEY))
                    : options,
                remarks)
            || record.has(PoolReader.KEY) && HealthCheckReader.isOfOtherKind(record, remarks);
      }
      case YamlTree.Text _, YamlTree.Sequence _ ->
          throw new YamlProblem(
              tree.line(),
              key,
              "it is %s; write a mapping, as in {ignored: true}".formatted(tree.kind()));
    };
  }

  private static boolean follow(Fields options, PlanRemarks.OnFile remarks) {
    boolean isLeftOut = false;
    for (Map.Entry<String, YamlTree> option : options.mapping().entries().entrySet()) {
      String key = YamlPath.below(options.key(), option.getKey());
      isLeftOut |=
          switch (option.getKey()) {
            case "ignored" -> isTrue(option.getValue(), key);
            case "lenient" -> false;
            case "excluded" -> isExcluded(option.getValue(), key, remarks);
            case "included" -> false;
            case PRIORITY -> {
              if (priority(option.getValue()).isEmpty()) {
                remarks.add(
                    option.getValue().line(), key, "it is not a whole number, so it has no effect");
              }
              yield false;
            }
            case HealthCheckReader.KEY -> {
              remarks.add(
                  option.getValue().line(),
                  key,
                  "octoDNS's option 'healthcheck' has no effect here without 'dynamic', so the values are not checked; "
                      + ShortForm.ADVICE);
              yield false;
            }
            default -> {
              remark(option.getKey(), option.getValue(), key, remarks);
              yield false;
            }
          };
    }
    if (isLeftOut) {
      remarks.add(
          options.mapping().line(),
          options.key(),
          "the record is left out and the live record stays, as in octoDNS");
    } else {
      String key = YamlPath.below(options.key(), "included");
      options.find("included").ifPresent(providers -> refuseOtherProviders(providers, key));
    }
    return isLeftOut;
  }

  private static boolean isExcluded(YamlTree value, String key, PlanRemarks.OnFile remarks) {
    List<String> providers = providers(value, key);
    if (!providers.isEmpty() && !providers.contains(PROVIDER)) {
      remarks.add(
          value.line(),
          key,
          "the list names other providers of octoDNS only, so the record is answered here");
    }
    return providers.contains(PROVIDER);
  }

  private static void refuseOtherProviders(YamlTree value, String key) {
    List<String> providers = providers(value, key);
    if (!providers.isEmpty() && !providers.contains(PROVIDER)) {
      throw new YamlProblem(
          value.line(),
          key,
          "octoDNS publishes the record at %s only; to answer it here, add '%s' to the list; to leave it out, write 'ignored: true'"
              .formatted(String.join(" and ", providers), PROVIDER));
    }
  }

  private static List<String> providers(YamlTree value, String key) {
    return value instanceof YamlTree.Nothing
        ? List.of()
        : value.asList(key).stream().map(item -> item.asText(key)).toList();
  }

  private static void remark(String name, YamlTree value, String key, PlanRemarks.OnFile remarks) {
    String reason =
        value instanceof YamlTree.Mapping mapping && isTrue(mapping, "proxied")
            ? "the answer is the value in the file: Cloudflare's proxy, which hides it, is not used"
                + " here"
            : "octoDNS's option '%s' has no effect here".formatted(name);
    String advice =
        ProviderChecks.equivalent(name, value)
            .map(it -> "; the same health check settings are holdfast: " + it)
            .orElse("");
    remarks.add(value.line(), key, reason + advice);
  }

  private static boolean isTrue(YamlTree.Mapping mapping, String name) {
    return mapping.entries().get(name) instanceof YamlTree.Text text
        && text.text().toLowerCase(Locale.ROOT).equals("true");
  }

  /// Reads a boolean of YAML 1.1, the version that octoDNS uses. It has several words for each
  /// value.
  private static boolean isTrue(YamlTree value, String key) {
    if (value instanceof YamlTree.Nothing) {
      return false;
    }
    String text = value.asText(key);
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "true", "yes", "on" -> true;
      case "false", "no", "off" -> false;
      default ->
          throw new YamlProblem(
              value.line(), key, "'%s' is neither true nor false".formatted(text));
    };
  }
}
