package dev.holdfast.replica.consistency;

/// Decides when to run a garbage collection for a reliable figure of used memory. The JVM's figure
/// dates from the last collection of the old generation and includes garbage that has gathered
/// there; while nothing is written there may be no further collection.
///
/// So a figure over the limit counts once a collection has confirmed it. While the alarm stands it
/// is checked again when the store has become a good deal smaller, and otherwise at growing
/// intervals, because other things than the store take memory too.
final class GcSchedule {

  /// Checks from the alarm to the first collection; the number doubles for each further one.
  static final int FIRST = 60;

  private static final double SMALLER = 0.95;

  private boolean confirmed;
  private long looks;
  private long next;
  private long largestState;

  /// Whether memory has been collected since it was first seen over the limit.
  boolean isConfirmed() {
    return confirmed;
  }

  /// @param over whether memory is over its limit, or not yet well below it again
  /// @return whether to run a collection before the next check
  boolean isDue(boolean over, long stateBytes) {
    if (!over) {
      confirmed = false;
      return false;
    }
    if (!confirmed) {
      confirmed = true;
      looks = 0;
      next = FIRST;
      largestState = stateBytes;
      return true;
    }
    looks++;
    largestState = Math.max(largestState, stateBytes);
    boolean smaller = stateBytes < SMALLER * largestState;
    if (looks == next) {
      next *= 2;
    } else if (!smaller) {
      return false;
    }
    largestState = stateBytes;
    return true;
  }
}
