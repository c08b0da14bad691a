package dev.holdfast.chaos.run;

import dev.holdfast.chaos.answer.Stopwatch;
import dev.holdfast.chaos.fault.ActiveFault;
import dev.holdfast.chaos.fault.FaultContext;
import dev.holdfast.chaos.fault.schedule.Schedule;
import dev.holdfast.chaos.fault.schedule.ScheduledFault;
import dev.holdfast.chaos.report.FaultBar;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Injects each fault of a schedule at its time, and undoes it.
final class Injector {

  /// The longest time that undoing a fault may take.
  private static final Duration TIMEOUT = Duration.ofMinutes(4);

  /// More than there are kinds of faults.
  private static final int MAX_ALONE = 1000;

  private static final Duration TOLERATED = Duration.ofMillis(500);

  private final FaultContext world;
  private final Stopwatch stopwatch;
  private final Consumer<String> output;
  private final Consumer<FaultBar> happened;

  /// @param happened receives each fault at its end, from several threads
  Injector(
      FaultContext world,
      Stopwatch stopwatch,
      Consumer<String> output,
      Consumer<FaultBar> happened) {
    this.world = world;
    this.stopwatch = stopwatch;
    this.output = output;
    this.happened = happened;
  }

  /// Returns when all faults are undone. Each single fault, and each group of overlapping faults,
  /// begins when the nodes have recovered from the one before. If that takes longer than scheduled,
  /// everything after it is delayed.
  void run(Schedule schedule) throws InterruptedException {
    Duration begin = stopwatch.elapsed();
    Map<Integer, List<ScheduledFault>> parts = new TreeMap<>();
    for (ScheduledFault planned : schedule.faults()) {
      // Each single fault is a part of its own; the groups come after all of them.
      int part = planned.storm() == 0 ? planned.number() : MAX_ALONE + planned.storm();
      parts.computeIfAbsent(part, _ -> new ArrayList<>()).add(planned);
    }
    for (List<ScheduledFault> part : parts.values()) {
      Duration due = begin.plus(part.getFirst().at());
      sleepUntil(due);
      world.awaitCalm();
      Duration late = stopwatch.elapsed().minus(due);
      begin = late.compareTo(TOLERATED) > 0 ? begin.plus(late) : begin;
      happen(part, begin);
    }
    sleepUntil(begin.plus(schedule.time()));
  }

  private void happen(List<ScheduledFault> part, Duration begin) throws InterruptedException {
    try (ExecutorService each = Executors.newVirtualThreadPerTaskExecutor()) {
      part.forEach(planned -> each.submit(() -> happen(planned, begin)));
      each.shutdown();
      try {
        each.awaitTermination(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
      } finally {
        each.shutdownNow();
      }
    }
  }

  private void sleepUntil(Duration at) throws InterruptedException {
    Duration left = at.minus(stopwatch.elapsed());
    if (left.isPositive()) {
      Thread.sleep(left);
    }
  }

  private void happen(ScheduledFault planned, Duration begin) {
    Duration from = begin.plus(planned.at());
    String where = "";
    String trouble = "";
    try {
      sleepUntil(from);
      from = stopwatch.elapsed();
      Optional<ActiveFault> activeFault = planned.fault().inject(world, new Random(planned.draw()));
      if (activeFault.isPresent()) {
        where = activeFault.get().where();
        output.accept(describe(planned, from, where));
        Thread.sleep(planned.time());
        activeFault.get().undo().heal();
      } else {
        output.accept(describe(planned, from, "no node left for it"));
      }
    } catch (InterruptedException _) {
      trouble = "was not undone in time";
    } catch (Exception problem) {
      trouble = problem.toString();
    }
    if (!trouble.isEmpty()) {
      output.accept(describe(planned, from, trouble));
    }
    FaultBar bar =
        new FaultBar(
            planned.number(),
            planned.fault().name(),
            planned.fault().words(),
            where,
            from,
            stopwatch.elapsed(),
            trouble);
    happened.accept(bar);
  }

  private static String describe(ScheduledFault planned, Duration at, String what) {
    return "%6.1f s  %3d %s: %s"
        .formatted(at.toMillis() / 1e3, planned.number(), planned.fault().name(), what);
  }
}
