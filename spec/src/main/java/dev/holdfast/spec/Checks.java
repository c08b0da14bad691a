package dev.holdfast.spec;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Selects checks from the tables `spec/tla/SUBJECT/checks.txt`.
public final class Checks {

  private Checks() {}

  /// How many checks a run includes.
  public enum Extent {
    /// The checks of `spec/tla/default.txt`, or the one that is named.
    DEFAULT,
    /// All checks but the long ones.
    THOROUGH,
    ALL
  }

  /// All checks, in the order of the tables.
  public static List<Check> all() {
    return Resources.checks().checks();
  }

  /// The checks with the planners or the data of earlier releases. They are the last of [#all].
  static List<Check> legacy() {
    return Resources.checks().checksOf(Resources.checksFile(Resources.LEGACY));
  }

  public static List<Check> select(Extent extent) {
    return switch (extent) {
      case DEFAULT -> CheckList.select(all(), Resources.table("default.txt"));
      case THOROUGH -> withoutLong(all());
      case ALL -> all();
    };
  }

  /// The checks for the name of a module or a configuration; empty if the name is unknown.
  ///
  /// Most modules have a configuration of the same name. By default such a name means the
  /// configuration, and with a larger extent it means the module. A module without configurations
  /// of its own, such as `Store`, stands for the checks that use it.
  public static List<Check> select(Extent extent, String name) {
    List<Check> matching = matching(name);
    if (matching.isEmpty()) {
      return using(extent, name);
    }
    List<Check> named =
        matching.stream().filter(check -> check.configuration().equals(name)).toList();
    List<Check> shorter = withoutLong(matching);
    return switch (extent) {
      case DEFAULT -> named.isEmpty() ? shorter : named;
      case THOROUGH -> shorter.isEmpty() ? named : shorter;
      case ALL -> matching;
    };
  }

  /// The checks that use a module. If `extent` has none, they come from the next larger extent.
  private static List<Check> using(Extent extent, String module) {
    if (Resources.module(module).isEmpty()) {
      return List.of();
    }
    List<String> users =
        all().stream()
            .map(Check::module)
            .distinct()
            .filter(root ->
                ModuleFamily.of(root).filter(it -> it.sources().containsKey(module)).isPresent())
            .toList();
    return EnumSet.range(extent, Extent.ALL).stream()
        .map(it -> select(it).stream().filter(check -> users.contains(check.module())).toList())
        .filter(checks -> !checks.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  /// The checks of this module, or the one with this configuration; empty if there is none.
  public static List<Check> matching(String moduleOrConfiguration) {
    return all().stream()
        .filter(check ->
            check.configuration().equals(moduleOrConfiguration)
                || check.module().equals(moduleOrConfiguration))
        .toList();
  }

  /// The check with a counterexample: the one with this configuration, or the first of this module
  /// that must find one.
  public static Optional<Check> counterexample(String moduleOrConfiguration) {
    return matching(moduleOrConfiguration).stream()
        .filter(check -> !(check.expected() instanceof Expectation.Holds))
        .findFirst();
  }

  /// What stands in for a configuration or a module that a release had.
  ///
  /// @param script the golden script that tests the rule, if no model does. The configuration is
  ///   then only the closest one
  public record Replacement(String configuration, Optional<String> script) {}

  /// The replacements by the released name.
  public static Map<String, Replacement> replaced() {
    return Resources.table("replaced.txt")
        .lines()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .map(line -> List.of(line.strip().split("\\s+")))
        .collect(
            Collectors.toUnmodifiableMap(
                List::getFirst,
                words -> new Replacement(words.get(1), words.stream().skip(2).findFirst())));
  }

  private static List<Check> withoutLong(List<Check> checks) {
    return checks.stream().filter(check -> check.set() != Check.Set.LONG).toList();
  }
}
