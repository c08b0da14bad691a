package dev.holdfast.spec;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Translates the values that `Without`, `Parts` and `Disturbances` had in earlier releases, so
/// that users' configurations and scripts keep working. TLC would refuse most of them as a false
/// assumption, and would silently check less with the former value of `Parts`.
///
/// A value stays as it is while its module still has it. That is the case if a user has exported
/// the modules of such a release, and keeps them beside the configuration.
public final class FormerValues {

  /// @param module the one that defined the value
  /// @param successor empty if the models no longer have the rule
  record Former(String constant, String module, String value, Optional<String> successor) {}

  private static final String WITHOUT = "Without";

  /// The rules that were removed from `Rules` with the only models that checked them.
  private static final List<String> REMOVED =
      List.of(
          "abandon",
          "caller limit",
          "guards see live",
          "idle given up",
          "leases need override",
          "leases only",
          "open makes room",
          "own sides",
          "serials outlive",
          "silent reports stay",
          "single changes",
          "undo passes",
          "variant targets",
          "variants judged",
          "variants kept",
          "window adds up",
          "window is kept");

  /// The rules of `UndoRules` that golden scripts test in place of a model.
  private static final List<String> REMOVED_FROM_UNDO =
      List.of(
          "added go singly",
          "carried is spared",
          "carried name is deleted",
          "first sets are edits",
          "gate checks wildcard",
          "gate keeps working",
          "manual repeat is rejected",
          "only first is spared",
          "partial return counts",
          "sparing ends");

  static final List<Former> ALL =
      Stream.of(
              Stream.of(
                  renamed("Disturbances", "Wanted", "clean-up", "cleanup"),
                  renamed("Parts", "Consensus", "folders", "directories"),
                  renamed(WITHOUT, "ConsensusRules", "folders checked", "directories checked"),
                  renamed(WITHOUT, "Rules", "fail-over is free", "failover is free"),
                  renamed(WITHOUT, "Rules", "fail-overs skip stages", "failovers skip stages"),
                  renamed(WITHOUT, "Rules", "fail-overs stay in pools", "failovers stay in pools"),
                  renamed(WITHOUT, "Rules", "one fail-over stays", "one failover stays"),
                  renamed(WITHOUT, "Rules", "roll-back draws", "rollback draws"),
                  renamed(WITHOUT, "Rules", "roll-back freezes", "rollback freezes"),
                  renamed(WITHOUT, "Rules", "roll-back is free", "rollback is free"),
                  renamed(
                      WITHOUT, "Rules", "roll-back outlives refresh", "rollback outlives refresh"),
                  renamed(WITHOUT, "SourceRules", "roll-back holds", "rollback holds"),
                  renamed(
                      WITHOUT, "UndoRules", "fail-over passes freeze", "failover passes freeze"),
                  renamed(WITHOUT, "UndoRules", "roll-out is rejected", "rollout is rejected")),
              removed("Rules", REMOVED),
              removed("UndoRules", REMOVED_FROM_UNDO))
          .flatMap(Function.identity())
          .toList();

  private static final Pattern TEXT = Pattern.compile("\"[^\"]*\"");
  private static final Pattern SET_OF_TEXTS = Pattern.compile("=\\s*\\{(?:\"[^\"]*\"|[\\s,])*+}");

  private FormerValues() {}

  private static Former renamed(String constant, String module, String value, String successor) {
    return new Former(constant, module, value, Optional.of(successor));
  }

  private static Stream<Former> removed(String module, List<String> rules) {
    return rules.stream().map(rule -> new Former(WITHOUT, module, rule, Optional.empty()));
  }

  /// `model` with the present values in place of the former ones.
  ///
  /// @param remarks receives a sentence for each value that is left out, because it has no
  ///   successor
  public static Model translate(Model model, Consumer<String> remarks) {
    Map<String, String> modules = model.family().map(ModuleFamily::sources).orElse(Map.of());
    Model translated = model;
    for (Former former : ALL) {
      String old = quoted(former.value());
      String module = modules.get(former.module());
      List<String> values = values(translated, former.constant());
      if (module == null || module.contains(old) || !values.contains(old)) {
        continue;
      }
      if (former.successor().isEmpty()) {
        remarks.accept(
            "The models no longer have the rule %s, so it has no effect in %s."
                .formatted(old, former.constant()));
      }
      translated =
          translated.with(
              former.constant(),
              values.stream()
                  .flatMap(value ->
                      value.equals(old)
                          ? former.successor().map(FormerValues::quoted).stream()
                          : Stream.of(value))
                  .collect(Collectors.joining(", ", "{", "}")));
    }
    return translated;
  }

  /// The texts with their quotes; none if the constant is not given as a set of texts.
  private static List<String> values(Model model, String constant) {
    String setting = Configuration.settings(model.configuration()).getOrDefault(constant, "");
    return SET_OF_TEXTS.matcher(setting).matches()
        ? TEXT.matcher(setting).results().map(MatchResult::group).toList()
        : List.of();
  }

  private static String quoted(String value) {
    return '"' + value + '"';
  }
}
