package dev.holdfast.server.translation.health;

import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.guard.Guards;
import dev.holdfast.guard.NeverEmpty;
import dev.holdfast.mapping.OverrideAdvice;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.translation.FreezeText;
import dev.holdfast.v1.ConditionCount;
import dev.holdfast.v1.ConditionKind;
import dev.holdfast.v1.ConditionObstacle;
import dev.holdfast.v1.ValueHealth;
import dev.holdfast.wanted.Fact;
import dev.holdfast.wanted.NameCondition;
import dev.holdfast.wanted.NameCondition.Kind;
import dev.holdfast.wanted.SelectionStep;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The conditions of names as messages.
public final class ConditionMessages {

  private ConditionMessages() {}

  public static dev.holdfast.v1.NameCondition condition(DomainName owner, NameCondition condition) {
    var message =
        dev.holdfast.v1.NameCondition.newBuilder()
            .setName(owner.toString())
            .setKind(kind(condition.kind()))
            .setObstacle(obstacle(condition.obstacle()))
            .setRule(condition.guard())
            .setNextStep(nextStep(condition));
    for (NameCondition.Choice choice : condition.choices()) {
      message
          .addChoicesBuilder()
          .setType(TypeText.print(choice.type()))
          .setVariant(choice.variant())
          .setStep(choice.step().text())
          .setExplanation(explanation(choice.step()))
          .setSparesDrained(choice.sparesDrained());
    }
    for (NameCondition.Value value : condition.values()) {
      message
          .addValuesBuilder()
          .setType(TypeText.print(value.type()))
          .setValue(RdataText.print(value.type(), value.value()))
          .setAnswered(value.isAnswered())
          .setHealth(health(value.fact().health()))
          .setOld(value.fact().isOld())
          .setDrained(value.fact().isDrained());
    }
    return message.build();
  }

  private static String explanation(SelectionStep step) {
    return switch (step) {
      case ALIAS -> "The name takes the addresses of its target.";
      case NO_VERDICT -> "No backend has a health state, so the answer stays.";
      case FIRST_POOL -> "The healthy backends of the first pool answer.";
      case FALLBACK_POOL -> "The healthy backends of a fallback pool answer.";
      case LAST_WORKING_ANSWER ->
          "Too few backends are healthy, and the last answer stays because it still works.";
      case FEW_HEALTHY -> "The few healthy backends of a pool answer.";
      case POOLS_OUT_OF_USE ->
          "All backends are drained or switched off, so the default answer is served.";
      case OTHER_POOL -> "The healthy backends of another rule's pool answer.";
      case AWAITING_CHECKS -> "An unchecked backend may be healthy, so the last answer stays.";
      case KEEP_LAST -> "No pool is healthy enough, so the last answer stays.";
      case FAIL_CLOSED ->
          "No pool is healthy enough, and the failure policy allows no dead backend in"
              + " the answer.";
      case OWN_VALUES -> "No pool is healthy enough, so the default answer is served.";
      case FAIL_OPEN ->
          "No pool is healthy enough, so a whole pool answers, dead backends included.";
    };
  }

  /// What an operator can do; empty if nothing has to be done. It contains no name, so that a list
  /// can print it once for many names.
  public static String nextStep(NameCondition condition) {
    return switch (condition.obstacle()) {
      case REFRESH_DUE -> "";
      case NO_DEFINITION ->
          "Run an upgraded planner with the name's plan file. If one runs, 'holdfast drift' shows why its plan is not live. Until then, the store cannot let the name fail over.";
      case FROZEN -> FreezeText.FAILOVER_WAITS;
      case GUARD ->
          lacksPermissionToFailClosed(condition)
              ? "To let the name fail closed, run 'holdfast override grant --rule fail-closed --at NAME --reason TEXT'."
              : "Repair the backends, or change the limit that 'holdfast guards show NAME' shows."
                  + pastGuard(condition);
      case NONE, POLICY, LAST_VALUE -> nextStepForBackends(condition);
    };
  }

  /// The command that lets a failover pass its guard, after a space; empty if no guard holds it.
  public static String pastGuard(NameCondition condition) {
    if (!Guards.LIFTABLE.contains(condition.guard())) {
      return "";
    }
    return " The guard holds up a failover. %s."
        .formatted(OverrideAdvice.forNames(OverrideAdvice.needed(condition.guard(), "NAME"), true));
  }

  public static boolean lacksPermissionToFailClosed(NameCondition condition) {
    return condition.guard().equals(NeverEmpty.RULE)
        && condition.choices().stream().anyMatch(it -> it.step() == SelectionStep.FAIL_CLOSED);
  }

  private static String nextStepForBackends(NameCondition condition) {
    if (condition.values().stream().anyMatch(it -> it.fact().isUnchecked())) {
      return "Start a planner for the zone, or read the log of the one that runs. Nobody checks some of the backends.";
    }
    if (condition.kind() == Kind.STATIC) {
      return "A manual change has replaced the pools or the ALIAS. To let the name fail over again, run 'holdfast records give-back NAME'.";
    }
    if (condition.kind() == Kind.UNCHECKED) {
      return "Check that the target of the ALIAS has addresses. For a target outside the store, 'holdfast health NAME' shows the planners' lookups.";
    }
    if (condition.kind() == Kind.ANSWERS_DRAINED) {
      return "Repair or add another backend before you switch the drained one off.";
    }
    return condition.values().stream().anyMatch(it -> it.fact().isDown() && !it.fact().isDrained())
        ? "Repair the backends. 'holdfast health NAME' shows why their checks fail."
        : "";
  }

  /// The counts by kind, the worst first.
  public static List<ConditionCount> counts(Stream<NameCondition> conditions) {
    Map<Kind, Long> counts = new TreeMap<>(Comparator.reverseOrder());
    conditions.forEach(condition -> counts.merge(condition.kind(), 1L, Long::sum));
    return counts.entrySet().stream()
        .map(count ->
            ConditionCount.newBuilder()
                .setKind(kind(count.getKey()))
                .setCount(count.getValue())
                .setNeedsAttention(needsAttention(count.getKey()))
                .build())
        .toList();
  }

  private static boolean needsAttention(Kind kind) {
    return switch (kind) {
      case NORMAL, DEGRADED, ON_FALLBACK -> false;
      case STATIC, UNCHECKED, ANSWERS_DRAINED, ANSWERS_DEAD, WITHDRAWN -> true;
    };
  }

  private static ConditionKind kind(Kind kind) {
    return switch (kind) {
      case NORMAL -> ConditionKind.CONDITION_KIND_NORMAL;
      case DEGRADED -> ConditionKind.CONDITION_KIND_DEGRADED;
      case ON_FALLBACK -> ConditionKind.CONDITION_KIND_ON_FALLBACK;
      case STATIC -> ConditionKind.CONDITION_KIND_STATIC;
      case UNCHECKED -> ConditionKind.CONDITION_KIND_UNCHECKED;
      case ANSWERS_DRAINED -> ConditionKind.CONDITION_KIND_ANSWERS_DRAINED;
      case ANSWERS_DEAD -> ConditionKind.CONDITION_KIND_ANSWERS_DEAD;
      case WITHDRAWN -> ConditionKind.CONDITION_KIND_WITHDRAWN;
    };
  }

  private static ConditionObstacle obstacle(NameCondition.Obstacle obstacle) {
    return switch (obstacle) {
      case NO_DEFINITION -> ConditionObstacle.CONDITION_OBSTACLE_NO_DEFINITION;
      case NONE -> ConditionObstacle.CONDITION_OBSTACLE_UNSPECIFIED;
      case REFRESH_DUE -> ConditionObstacle.CONDITION_OBSTACLE_REFRESH_DUE;
      case FROZEN -> ConditionObstacle.CONDITION_OBSTACLE_FROZEN;
      case GUARD -> ConditionObstacle.CONDITION_OBSTACLE_GUARD;
      case POLICY -> ConditionObstacle.CONDITION_OBSTACLE_POLICY;
      case LAST_VALUE -> ConditionObstacle.CONDITION_OBSTACLE_LAST_VALUE;
    };
  }

  private static ValueHealth health(Fact.Health health) {
    return switch (health) {
      case NO_CHECK -> ValueHealth.VALUE_HEALTH_NO_CHECK;
      case UNCHECKED -> ValueHealth.VALUE_HEALTH_UNCHECKED;
      case UP -> ValueHealth.VALUE_HEALTH_UP;
      case DOWN -> ValueHealth.VALUE_HEALTH_DOWN;
    };
  }
}
