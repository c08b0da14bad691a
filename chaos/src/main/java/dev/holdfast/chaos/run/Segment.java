package dev.holdfast.chaos.run;

import dev.holdfast.chaos.fault.Fault;
import dev.holdfast.chaos.fault.schedule.Schedule;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;

/// A part of a run that has its own clients and faults, and is judged on its own. An ordinary run
/// is one segment.
///
/// A soak run ends by the clock. On a busy machine a segment takes much longer than its schedule,
/// because each fault waits until the nodes have recovered, so the number of segments is not known
/// in advance.
///
/// @param number from 1 on
/// @param restarting how many segments so far may end the processes of nodes. The later ones keep
///   them running, so that a leak can add up
record Segment(int number, int restarting, boolean isLast) {

  /// Growth needs a baseline and two more samples of one process.
  private static final int MIN_WITHOUT_RESTARTS = 1 + GrowthJudge.CONFIRMATIONS;

  static final int MIN_IN_SOAK = 1 + MIN_WITHOUT_RESTARTS;

  static Segment first(RunOptions options) {
    return new Segment(1, 1, options.segment().isEmpty());
  }

  /// @param elapsed the time that the run has taken up to the end of this segment
  Segment next(RunOptions options, Duration elapsed) {
    Duration left = options.time().minus(elapsed);
    if (mayEndNodes()
        && left.compareTo(elapsed) > 0
        && left.compareTo(options.segmentTime().multipliedBy(MIN_IN_SOAK)) >= 0) {
      return new Segment(number + 1, number + 1, false);
    }
    return new Segment(
        number + 1,
        restarting,
        number + 1 - restarting >= MIN_WITHOUT_RESTARTS
            && left.compareTo(options.segmentTime()) <= 0);
  }

  boolean isFirst() {
    return number == 1;
  }

  boolean mayEndNodes() {
    return number <= restarting;
  }

  boolean endsWithRestart() {
    return mayEndNodes() || isLast();
  }

  /// Whether the nodes start just before it, and so begin new traces.
  boolean beginsWithStart() {
    return number <= restarting + 1;
  }

  Schedule schedule(RunOptions options, List<Fault> faults) {
    long seed =
        isFirst()
            ? options.seed()
            : new SplittableRandom(options.seed()).longs().skip(number).findFirst().orElseThrow();
    return Schedule.of(seed, options.segmentTime(), faults(faults));
  }

  List<Fault> faults(List<Fault> chosen) {
    return chosen.stream().filter(fault -> mayEndNodes() || !fault.endsNode()).toList();
  }
}
