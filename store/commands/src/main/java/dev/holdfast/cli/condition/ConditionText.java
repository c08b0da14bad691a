package dev.holdfast.cli.condition;

import dev.holdfast.cli.console.Table;
import dev.holdfast.cli.console.Texts;
import dev.holdfast.mapping.Advice;
import dev.holdfast.server.translation.FreezeText;
import dev.holdfast.v1.ConditionCount;
import dev.holdfast.v1.ConditionKind;
import dev.holdfast.v1.DriftSummary;
import dev.holdfast.v1.ListConditionsResponse;
import dev.holdfast.v1.NameCondition;
import dev.holdfast.v1.SelectionChoice;
import dev.holdfast.v1.ValueState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The conditions of names as text.
public final class ConditionText {

  private static final String UNKNOWN = "unknown to this version of the command";

  private ConditionText() {}

  static boolean needsAttention(List<ConditionCount> counts) {
    return counts.stream().anyMatch(ConditionCount::getNeedsAttention);
  }

  public static boolean needsAttention(DriftSummary summary) {
    return summary.getConditionsOutdated() || needsAttention(summary.getConditionsList());
  }

  /// A further paragraph for `status` and `drift`; empty if all names are normal.
  public static String inShort(DriftSummary summary) {
    if (summary.getConditionsCount() == 0 && !summary.getConditionsOutdated()) {
      return "";
    }
    String heading =
        !needsAttention(summary)
            ? "Some backends are out of the answers"
            : isOnlyStatic(summary)
                ? "ATTENTION: some names do not fail over"
                : "ATTENTION: clients may get no working backend";
    return Stream.concat(
            counts(summary.getConditionsList()),
            Stream.of("the node has not computed the newest conditions")
                .filter(_ -> summary.getConditionsOutdated()))
        .collect(
            Collectors.joining("\n  ", "\n\n" + heading + "; see 'holdfast conditions'.\n  ", ""));
  }

  private static boolean isOnlyStatic(DriftSummary summary) {
    return !summary.getConditionsOutdated()
        && summary.getConditionsList().stream()
            .filter(ConditionCount::getNeedsAttention)
            .allMatch(it -> it.getKind() == ConditionKind.CONDITION_KIND_STATIC);
  }

  private static Stream<String> counts(List<ConditionCount> counts) {
    return counts.stream()
        .map(it -> kind(it.getKind()) + ": " + Texts.counted(it.getCount(), "name"));
  }

  static String of(ListConditionsResponse list) {
    if (list.getNamesCount() == 0) {
      return "All names are normal.";
    }
    Table table = Table.of("NAME", "CONDITION", "STEP", "OBSTACLE", "ANSWERED", "NOT ANSWERED");
    for (NameCondition name : list.getNamesList()) {
      table.row(
          name.getName(),
          kind(name.getKind()),
          steps(name),
          obstacle(name),
          name.getKind() == ConditionKind.CONDITION_KIND_STATIC && name.getValuesCount() == 0
              ? "its static records"
              : values(name, ValueState::getAnswered),
          values(name, it -> !it.getAnswered()));
    }
    return table
        + "\n\n"
        + counts(list.getCountsList()).collect(Collectors.joining("\n"))
        + paragraph(
            "Steps of selection",
            list.getNamesList().stream()
                .flatMap(it -> it.getChoicesList().stream())
                .map(it -> it.getStep() + ": " + it.getExplanation()))
        + paragraph("What to do", nextSteps(list.getNamesList()));
  }

  private static String paragraph(String heading, Stream<String> lines) {
    String text = lines.distinct().collect(Collectors.joining("\n  "));
    return text.isEmpty() ? "" : "\n\n" + heading + ":\n  " + text;
  }

  private static Stream<String> nextSteps(List<NameCondition> names) {
    return names.stream()
        .filter(it -> !it.getNextStep().isEmpty())
        .collect(
            Collectors.groupingBy(
                NameCondition::getNextStep, LinkedHashMap::new, Collectors.toList()))
        .values()
        .stream()
        .map(alike ->
            "%s%s: %s"
                .formatted(
                    alike.getFirst().getName(),
                    alike.size() == 1 ? "" : " and %d more".formatted(alike.size() - 1),
                    Advice.of(alike.getFirst().getNextStep())
                        .with("NAME", alike.getFirst().getName())
                        .text()));
  }

  /// Types and rules are named only if their steps differ.
  private static String steps(NameCondition name) {
    Map<String, String> clientsByStep =
        name.getChoicesList().stream()
            .collect(
                Collectors.groupingBy(
                    SelectionChoice::getStep,
                    LinkedHashMap::new,
                    Collectors.mapping(
                        it ->
                            it.getType() + (it.getVariant() == 0 ? "" : " rule " + it.getVariant()),
                        Collectors.joining(", "))));
    return clientsByStep.size() <= 1
        ? clientsByStep.keySet().stream().findFirst().orElse("-")
        : clientsByStep.entrySet().stream()
            .map(it -> "%s (%s)".formatted(it.getKey(), it.getValue()))
            .collect(Collectors.joining(", "));
  }

  private static String values(NameCondition name, Predicate<ValueState> isListed) {
    List<String> values =
        name.getValuesList().stream().filter(isListed).map(ConditionText::value).toList();
    return values.isEmpty() ? "-" : String.join(", ", values);
  }

  /// The value, with its health state unless that is up.
  public static String value(ValueState value) {
    String health =
        switch (value.getHealth()) {
          case VALUE_HEALTH_NO_CHECK -> "";
          case VALUE_HEALTH_UP -> value.getOld() ? " (up, stale)" : "";
          case VALUE_HEALTH_DOWN -> value.getOld() ? " (down, stale)" : " (down)";
          case VALUE_HEALTH_UNCHECKED -> " (unchecked)";
          case VALUE_HEALTH_UNSPECIFIED, UNRECOGNIZED -> " (unknown)";
        };
    return value.getValue() + health + (value.getDrained() ? " (drained)" : "");
  }

  public static String kind(ConditionKind kind) {
    return switch (kind) {
      case CONDITION_KIND_NORMAL -> "normal";
      case CONDITION_KIND_DEGRADED -> "degraded";
      case CONDITION_KIND_ON_FALLBACK -> "on fallback";
      case CONDITION_KIND_STATIC -> "static, without failover";
      case CONDITION_KIND_UNCHECKED -> "unchecked";
      case CONDITION_KIND_ANSWERS_DRAINED -> "answers with drained backends";
      case CONDITION_KIND_ANSWERS_DEAD -> "answers with dead backends";
      case CONDITION_KIND_WITHDRAWN -> "withdrawn";
      case CONDITION_KIND_UNSPECIFIED, UNRECOGNIZED -> UNKNOWN;
    };
  }

  private static String obstacle(NameCondition name) {
    return switch (name.getObstacle()) {
      case CONDITION_OBSTACLE_UNSPECIFIED -> "-";
      case CONDITION_OBSTACLE_REFRESH_DUE -> "about to change";
      case CONDITION_OBSTACLE_FROZEN -> FreezeText.FROZEN;
      case CONDITION_OBSTACLE_GUARD -> "guard " + name.getRule();
      case CONDITION_OBSTACLE_POLICY -> "too few are healthy";
      case CONDITION_OBSTACLE_LAST_VALUE -> "no healthy replacement";
      case CONDITION_OBSTACLE_NO_DEFINITION -> "pools of release 0.2.0";
      case UNRECOGNIZED -> UNKNOWN;
    };
  }
}
