package dev.holdfast.rollout;

import java.time.Duration;
import java.util.List;

/// How plans may change a zone: in stages, each of which must pass a gate.
///
/// @param percents the share of the zone's endpoints that is changed at the end of each stage. The
///   shares grow, and the last one is 100
/// @param waitingTime how long after its last change a stage can pass at the earliest
public record RollOutPolicy(List<Integer> percents, Duration waitingTime, Gate gate) {

  /// The rule's name in refusals. An override of it at the apex skips the stages.
  public static final String RULE = "staged-rollout";

  public static final int MAX_STAGES = 10;
  public static final Duration MIN_WAIT = Duration.ofSeconds(1);
  public static final Duration MAX_WAIT = Duration.ofDays(7);

  public RollOutPolicy {
    percents = List.copyOf(percents);
    checkPercents(percents);
    if (waitingTime.compareTo(MIN_WAIT) < 0 || waitingTime.compareTo(MAX_WAIT) > 0) {
      throw new IllegalArgumentException("the waiting time must be from 1 second to 7 days");
    }
  }

  /// @throws IllegalArgumentException if no policy can have these shares
  public static void checkPercents(List<Integer> percents) {
    if (percents.isEmpty() || percents.size() > MAX_STAGES) {
      throw new IllegalArgumentException(
          "a rollout has 1 to %d stages, not %d".formatted(MAX_STAGES, percents.size()));
    }
    if (percents.getFirst() < 1
        || percents.getLast() != 100
        || !percents.equals(percents.stream().sorted().distinct().toList())) {
      throw new IllegalArgumentException(
          "the shares of the stages must grow from at least 1 to 100, as 1, 10, 100 do; these are "
              + percents);
    }
  }

  public boolean isLast(int stage) {
    return stage == percents.size() - 1;
  }

  /// How many changes fit into a stage, which is at least one. The last stage has no limit, because
  /// the zone may have grown since the rollout began.
  ///
  /// @param stage counted from 0
  /// @param whole the endpoints of the zone
  public int room(int stage, int whole) {
    if (isLast(stage)) {
      return Integer.MAX_VALUE;
    }
    long before = stage == 0 ? 0 : (long) percents.get(stage - 1) * whole / 100;
    return (int) Math.max(1, (long) percents.get(stage) * whole / 100 - before);
  }
}
