package dev.holdfast.server.translation;

import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.ConditionCount;
import dev.holdfast.v1.ConditionKind;
import dev.holdfast.v1.ConditionObstacle;
import dev.holdfast.v1.ValueHealth;
import dev.holdfast.wanted.Fact;
import dev.holdfast.wanted.NameCondition;
import dev.holdfast.wanted.NameCondition.Kind;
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
            .setRule(condition.guard());
    for (NameCondition.Value value : condition.values()) {
      message
          .addValuesBuilder()
          .setType(TypeText.print(value.type()))
          .setValue(RdataText.print(value.type(), value.value()))
          .setAnswered(value.isAnswered())
          .setHealth(health(value.fact().health()))
          .setDrained(value.fact().isDrained());
    }
    return message.build();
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
      case UNCHECKED, ANSWERS_DRAINED, ANSWERS_DEAD, WITHDRAWN -> true;
    };
  }

  private static ConditionKind kind(Kind kind) {
    return switch (kind) {
      case NORMAL -> ConditionKind.CONDITION_KIND_NORMAL;
      case DEGRADED -> ConditionKind.CONDITION_KIND_DEGRADED;
      case ON_FALLBACK -> ConditionKind.CONDITION_KIND_ON_FALLBACK;
      case UNCHECKED -> ConditionKind.CONDITION_KIND_UNCHECKED;
      case ANSWERS_DRAINED -> ConditionKind.CONDITION_KIND_ANSWERS_DRAINED;
      case ANSWERS_DEAD -> ConditionKind.CONDITION_KIND_ANSWERS_DEAD;
      case WITHDRAWN -> ConditionKind.CONDITION_KIND_WITHDRAWN;
    };
  }

  private static ConditionObstacle obstacle(NameCondition.Obstacle obstacle) {
    return switch (obstacle) {
      case NONE, NO_DEFINITION -> ConditionObstacle.CONDITION_OBSTACLE_UNSPECIFIED;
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
