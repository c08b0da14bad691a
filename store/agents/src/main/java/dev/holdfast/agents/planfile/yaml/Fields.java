package dev.holdfast.agents.planfile.yaml;

import dev.holdfast.agents.planfile.problem.PlanRemarks;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SequencedMap;

/// A YAML mapping with a fixed set of keys. Its errors name the key that is missing or unknown, or
/// whose value is of the wrong kind.
///
/// @param key the path of the mapping in its file, such as `www.values[1]`
public record Fields(String key, YamlTree.Mapping mapping) {

  /// @param key the path of `tree` in its file
  /// @throws YamlProblem if `tree` is not a mapping
  public static Fields of(YamlTree tree, String key) {
    if (tree instanceof YamlTree.Mapping mapping) {
      return new Fields(key, mapping);
    }
    throw new YamlProblem(tree.line(), key, "it is %s; write a mapping".formatted(tree.kind()));
  }

  /// The mapping under `name`, or an empty mapping if that key is missing or has no value.
  public Fields child(String name) {
    String below = YamlPath.below(key, name);
    return given(name)
        .map(tree -> of(tree, below))
        .orElseGet(
            () -> new Fields(below, new YamlTree.Mapping(mapping.line(), new LinkedHashMap<>())));
  }

  /// This mapping without the given keys.
  public Fields without(Collection<String> names) {
    if (Collections.disjoint(mapping.entries().keySet(), names)) {
      return this;
    }
    SequencedMap<String, YamlTree> others = new LinkedHashMap<>(mapping.entries());
    others.keySet().removeAll(names);
    return new Fields(key, new YamlTree.Mapping(mapping.line(), others));
  }

  /// Throws if the mapping has a key that is not `known`.
  ///
  /// @param what names the mapping in the message
  public void allowOnly(Collection<String> known, String what) {
    mapping
        .entries()
        .forEach((name, value) -> {
          if (!known.contains(name)) {
            throw new YamlProblem(
                value.line(),
                YamlPath.below(key, name),
                "%s has no such key; it has %s".formatted(what, listed(known)));
          }
        });
  }

  /// Adds a remark for each key that is not `known`.
  public void remarkOthers(Collection<String> known, String what, PlanRemarks.OnFile remarks) {
    mapping
        .entries()
        .forEach((name, value) -> {
          if (!known.contains(name)) {
            remarks.add(
                value.line(),
                YamlPath.below(key, name),
                "%s has no such key, so it is left out; it has %s".formatted(what, listed(known)));
          }
        });
  }

  public Optional<YamlTree> find(String name) {
    return Optional.ofNullable(mapping.entries().get(name));
  }

  private Optional<YamlTree> given(String name) {
    return find(name).filter(tree -> !(tree instanceof YamlTree.Nothing));
  }

  public YamlTree required(String name) {
    return find(name)
        .orElseThrow(() -> new YamlProblem(mapping.line(), key, "it lacks '%s'".formatted(name)));
  }

  /// Creates a problem that points to the value under `name`, or to the mapping if that is missing.
  public YamlProblem problem(String name, String reason) {
    int line = find(name).map(YamlTree::line).orElse(mapping.line());
    return new YamlProblem(line, YamlPath.below(key, name), reason);
  }

  public boolean has(String name) {
    return mapping.entries().containsKey(name);
  }

  /// The text under the first of `names` that is present. The names are synonyms, and one of them
  /// is required.
  public String text(List<String> names) {
    for (String name : names) {
      if (has(name)) {
        return text(name);
      }
    }
    throw new YamlProblem(mapping.line(), key, "it lacks '" + names.getFirst() + "'");
  }

  /// The text under `name`, or `otherwise` if that key is missing or has no value.
  public String text(String name, String otherwise) {
    return given(name).isPresent() ? text(name) : otherwise;
  }

  private String text(String name) {
    YamlTree tree = mapping.entries().get(name);
    return tree instanceof YamlTree.Text text
        ? text.text()
        : tree.asText(YamlPath.below(key, name));
  }

  /// A whole number from 0 to [Integer#MAX_VALUE]. It may also be written `3_600`, as in YAML 1.1,
  /// or `3600.0`, as spreadsheets export it.
  public OptionalInt number(String name) {
    if (!has(name)) {
      return OptionalInt.empty();
    }
    String written = text(name);
    if (!written.isEmpty() && leadingDigits(written) == written.length()) {
      return OptionalInt.of(Integer.parseInt(written));
    }
    String text = written.strip().replaceFirst("\\.0*$", "").replaceAll("(?<=[0-9])_(?=[0-9])", "");
    if (!text.matches("[0-9]{1,10}") || Long.parseLong(text) > Integer.MAX_VALUE) {
      throw new YamlProblem(
          mapping.entries().get(name).line(),
          YamlPath.below(key, name),
          "'%s' is not a whole number in 0..%d".formatted(written, Integer.MAX_VALUE));
    }
    return OptionalInt.of(Integer.parseInt(text));
  }

  /// A whole number from `least` to `most`.
  public OptionalInt number(String name, int least, int most) {
    OptionalInt number = number(name);
    if (number.isPresent() && (number.getAsInt() < least || number.getAsInt() > most)) {
      throw problem(name, "%d is not in %d..%d".formatted(number.getAsInt(), least, most));
    }
    return number;
  }

  /// Reads a boolean of YAML 1.1, the version that octoDNS uses. A missing value is false.
  public boolean flag(String name) {
    String text = text(name, "false");
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "true", "yes", "on" -> true;
      case "false", "no", "off" -> false;
      default -> throw problem(name, "'%s' is neither true nor false".formatted(text));
    };
  }

  /// A share such as `50%`, or `50` for short.
  public OptionalInt percentage(String name) {
    String written = text(name, "");
    if (written.isEmpty()) {
      return OptionalInt.empty();
    }
    String text = written.replaceFirst("\\s*%$", "");
    if (!text.matches("[0-9]{1,3}") || Integer.parseInt(text) > 100) {
      throw problem(name, "'%s' is not a percentage; write 0%% to 100%%".formatted(written));
    }
    return OptionalInt.of(Integer.parseInt(text));
  }

  /// A time such as `500ms`, `10s` or `5m`.
  public Optional<Duration> duration(String name, Duration least, Duration most) {
    String written = text(name, "");
    if (written.isEmpty()) {
      return Optional.empty();
    }
    int digits = leadingDigits(written);
    String unit = written.substring(digits);
    if (digits == 0 || !List.of("ms", "s", "m").contains(unit)) {
      throw problem(
          name, "'%s' is not a duration; write it as 500ms, 10s or 5m".formatted(written));
    }
    long number = Long.parseLong(written, 0, digits, 10);
    Duration time =
        switch (unit) {
          case "ms" -> Duration.ofMillis(number);
          case "s" -> Duration.ofSeconds(number);
          default -> Duration.ofMinutes(number);
        };
    if (time.compareTo(least) < 0 || time.compareTo(most) > 0) {
      throw problem(
          name,
          "%s is not between %d ms and %d minutes"
              .formatted(written, least.toMillis(), most.toMinutes()));
    }
    return Optional.of(time);
  }

  /// Counts at most nine digits, which always fit into an int.
  private static int leadingDigits(String text) {
    int digits = 0;
    while (digits < Math.min(9, text.length())
        && text.charAt(digits) >= '0'
        && text.charAt(digits) <= '9') {
      digits++;
    }
    return digits;
  }

  private static String listed(Collection<String> names) {
    List<String> all = names.stream().toList();
    return all.size() == 1
        ? all.getFirst()
        : String.join(", ", all.subList(0, all.size() - 1)) + " and " + all.getLast();
  }
}
