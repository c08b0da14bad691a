package dev.holdfast.chaos.delayed;

import dev.holdfast.agents.enactor.EnactorStep;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// The step at which an enactor is held.
enum Hold {
  HAVING_READ_THE_PLAN(3),
  BEFORE_ITS_FIRST_WRITE(3),
  BEFORE_ITS_SECOND_WRITE(2),
  BEFORE_ITS_THIRD_WRITE(1),
  /// After the response to its last write.
  AFTER_ITS_LAST_WRITE(0),
  /// After it has composed its cleanup request, before it sends it.
  BEFORE_CLEAN_UP(0),
  /// After the store has cleaned up, before the response arrives.
  INSIDE_CLEAN_UP(0),
  NOWHERE(0);

  private final int writesLeft;

  Hold(int writesLeft) {
    this.writesLeft = writesLeft;
  }

  /// The steps that an enactor of this mode reaches.
  static List<Hold> of(Mode mode) {
    return Stream.of(values())
        .filter(hold ->
            switch (hold) {
              case BEFORE_ITS_SECOND_WRITE, BEFORE_ITS_THIRD_WRITE -> mode == Mode.INDEPENDENT;
              case NOWHERE -> false;
              default -> true;
            })
        .toList();
  }

  boolean isAt(EnactorStep step, Mode mode) {
    return switch (this) {
      case HAVING_READ_THE_PLAN -> step instanceof EnactorStep.TookPlan;
      case BEFORE_ITS_FIRST_WRITE -> isBeforeWrite(step, 1);
      case BEFORE_ITS_SECOND_WRITE -> isBeforeWrite(step, 2);
      case BEFORE_ITS_THIRD_WRITE -> isBeforeWrite(step, 3);
      case AFTER_ITS_LAST_WRITE ->
          step instanceof EnactorStep.Wrote wrote
              && wrote.slice()
                  == (mode == Mode.ATOMIC ? 1 : DelayedEnactorCluster.ENDPOINTS.size());
      case BEFORE_CLEAN_UP -> step instanceof EnactorStep.BeforeCleanUp;
      case INSIDE_CLEAN_UP, NOWHERE -> false;
    };
  }

  private static boolean isBeforeWrite(EnactorStep step, int slice) {
    return step instanceof EnactorStep.BeforeWrite write && write.slice() == slice;
  }

  /// How many writes of its plan are left at this step.
  int writesLeft(Mode mode) {
    return mode == Mode.ATOMIC ? Math.min(1, writesLeft) : writesLeft;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
