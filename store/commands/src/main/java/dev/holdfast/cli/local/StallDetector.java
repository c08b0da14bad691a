package dev.holdfast.cli.local;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Decides whether a start still makes progress, however slow the machine is.
///
/// Progress is a state that has not been seen before, or a minute in which a process was busy. A
/// busy process uses a quarter of a CPU, or nearly always waits for a CPU or the disk. A process
/// that only idles or retries does neither.
final class StallDetector {

  static final Duration WINDOW = Duration.ofSeconds(60);

  /// A process that uses this much CPU time without reaching a new state is in a loop.
  static final Duration MAX_WORK = Duration.ofMinutes(5);

  /// A node that finds no leader uses about a tenth of a CPU for its elections.
  private static final Duration MIN_WORK = WINDOW.dividedBy(4);

  private static final double MIN_RUNNABLE = 0.8;

  /// A window with fewer samples is extended, because the whole machine may have been paused.
  private static final int MIN_SAMPLES = 5;

  private final Set<String> seen = new HashSet<>();
  private final Map<Long, Duration> workAtNewState = new HashMap<>();
  private final Map<Long, Duration> workAtWindowStart = new HashMap<>();
  private final Map<Long, Integer> runnableSamples = new HashMap<>();
  private Duration windowStart = Duration.ZERO;
  private int samples;

  /// Takes one sample.
  ///
  /// @param now the time since the start began
  /// @param state names the step of the start; there must be a limited number of them
  boolean isStalled(Duration now, String state, List<ProcessActivity> processes) {
    if (seen.add(state)) {
      processes.forEach(process -> workAtNewState.put(process.pid(), process.work()));
      beginWindow(now, processes);
      return false;
    }
    samples++;
    processes.stream()
        .filter(ProcessActivity::isRunnable)
        .forEach(process -> runnableSamples.merge(process.pid(), 1, Integer::sum));
    if (now.minus(windowStart).compareTo(WINDOW) < 0 || samples < MIN_SAMPLES) {
      return false;
    }
    boolean hasProgress = processes.stream().anyMatch(this::wasBusy);
    beginWindow(now, processes);
    return !hasProgress;
  }

  private boolean wasBusy(ProcessActivity process) {
    return workSince(workAtNewState, process).compareTo(MAX_WORK) < 0
        && (workSince(workAtWindowStart, process).compareTo(MIN_WORK) >= 0
            || (workSince(workAtWindowStart, process).isPositive()
                && runnableSamples.getOrDefault(process.pid(), 0) >= MIN_RUNNABLE * samples));
  }

  private static Duration workSince(Map<Long, Duration> earlier, ProcessActivity process) {
    return process.work().minus(earlier.getOrDefault(process.pid(), Duration.ZERO));
  }

  private void beginWindow(Duration now, List<ProcessActivity> processes) {
    windowStart = now;
    samples = 0;
    runnableSamples.clear();
    processes.forEach(process -> workAtWindowStart.put(process.pid(), process.work()));
  }
}
