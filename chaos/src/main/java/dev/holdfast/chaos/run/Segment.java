package dev.holdfast.chaos.run;

import dev.holdfast.chaos.fault.Fault;
import dev.holdfast.chaos.fault.schedule.Schedule;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/// A part of a run that has its own clients and faults, and is judged on its own. An ordinary run
/// is one segment.
///
/// @param number from 1 to `count`
/// @param restarting how many segments, from the first on, may end the processes of nodes. The
///   later ones keep them running, so that a leak can add up
record Segment(int number, int count, int restarting) {

  /// Growth needs a baseline and two more samples of one process.
  private static final int MIN_WITHOUT_RESTARTS = 1 + GrowthJudge.CONFIRMATIONS;

  static final int MIN_IN_SOAK = 1 + MIN_WITHOUT_RESTARTS;

  static List<Segment> of(RunOptions options) {
    if (options.segment().isEmpty()) {
      return List.of(new Segment(1, 1, 1));
    }
    int count = (int) Math.ceilDiv(options.time().toMillis(), options.segmentTime().toMillis());
    int restarting = count - Math.max(MIN_WITHOUT_RESTARTS, count / 2);
    return IntStream.rangeClosed(1, count)
        .mapToObj(number -> new Segment(number, count, restarting))
        .toList();
  }

  boolean isFirst() {
    return number == 1;
  }

  boolean isLast() {
    return number == count;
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
