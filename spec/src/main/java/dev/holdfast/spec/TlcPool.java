package dev.holdfast.spec;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongConsumer;

/// JVMs for runs of TLC, each used again when it is free.
public final class TlcPool implements AutoCloseable {

  /// TLC's exit codes for a model that holds or has a counterexample. After any other end, TLC may
  /// have left threads or a half-read module behind.
  private static final Set<Integer> REGULAR_ENDS = Set.of(0, 12, 13);

  private final List<String> options;
  private final Queue<TlcProcess> idle = new ConcurrentLinkedQueue<>();

  private TlcPool(List<String> options) {
    this.options = options;
  }

  /// For runs that take a few seconds in all.
  public static TlcPool forShortUse() {
    return new TlcPool(TlcProcess.SHORT);
  }

  /// For enough work to repay the optimising compiler.
  static TlcPool forLongUse() {
    return new TlcPool(TlcProcess.LONG_WITH_ONE_THREAD);
  }

  /// The pool that runs `checks` in the least time.
  public static TlcPool of(List<Check> checks) {
    boolean allFast = checks.stream().allMatch(check -> check.set() == Check.Set.FAST);
    return allFast ? forShortUse() : forLongUse();
  }

  /// As [TlcProcess#run]; an interrupted run ends its JVM.
  TlcReport run(Path directory, List<String> arguments, LongConsumer states)
      throws IOException, InterruptedException {
    TlcProcess process = idle.poll();
    if (process == null) {
      process = TlcProcess.start(options);
    }
    boolean reusable = false;
    try {
      TlcReport report = process.run(directory, arguments, states);
      reusable = REGULAR_ENDS.contains(report.exitCode());
      return report;
    } finally {
      if (reusable && process.isAlive()) {
        idle.add(process);
      } else {
        process.close();
      }
    }
  }

  @Override
  public void close() {
    idle.forEach(TlcProcess::close);
  }
}
