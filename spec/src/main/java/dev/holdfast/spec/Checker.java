package dev.holdfast.spec;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.ReentrantLock;

/// Runs checks in parallel, one per CPU.
///
/// Most checks take less than a second, so running several at a time is faster than giving each
/// several threads. A single check that must hold gets all CPUs. One that must break always gets
/// one thread, and so finds the same counterexample every time.
public final class Checker {

  private final ProgressListener listener;
  private final ReentrantLock listening = new ReentrantLock();
  private final int workers;
  private final TlcPool pool;

  private Checker(ProgressListener listener, int workers, TlcPool pool) {
    this.listener = listener;
    this.workers = workers;
    this.pool = pool;
  }

  /// Starts `checks` in their order, and returns the results in the same order.
  ///
  /// @throws InterruptedException if the caller is interrupted; all runs have then ended
  public static List<CheckResult> run(List<Check> checks, ProgressListener listener)
      throws InterruptedException {
    try (TlcPool pool = TlcPool.of(checks)) {
      return run(checks, listener, pool, Runtime.getRuntime().availableProcessors());
    }
  }

  /// Runs `checks` on at most this many CPUs, in JVMs that later runs can use too.
  static List<CheckResult> run(
      List<Check> checks, ProgressListener listener, TlcPool pool, int processors)
      throws InterruptedException {
    if (checks.isEmpty()) {
      return List.of();
    }
    int lanes = Math.min(processors, checks.size());
    return new Checker(listener, processors / lanes, pool).run(checks, lanes);
  }

  private List<CheckResult> run(List<Check> checks, int lanes) throws InterruptedException {
    ExecutorService executor = Executors.newFixedThreadPool(lanes);
    try {
      List<Future<CheckResult>> running =
          checks.stream().map(check -> executor.submit(() -> run(check))).toList();
      List<CheckResult> results = new ArrayList<>();
      for (Future<CheckResult> future : running) {
        results.add(result(future));
      }
      return List.copyOf(results);
    } finally {
      executor.shutdownNow();
      executor.close();
    }
  }

  static <T> T result(Future<T> future) throws InterruptedException {
    try {
      return future.get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RuntimeException problem) {
        throw problem;
      }
      throw new CheckException("A check stopped before it had a result.", e.getCause());
    }
  }

  private CheckResult run(Check check) throws InterruptedException {
    notify(() -> listener.started(check));
    CheckRun.Outcome outcome =
        CheckRun.of(
            check,
            threads(check),
            pool,
            states -> notify(() -> listener.progressed(check, states)));
    CheckOutcome verdict = Judge.judge(check.expected(), outcome.found(), outcome.report());
    CheckResult result =
        new CheckResult(
            check,
            outcome.report().distinctStates(),
            outcome.elapsed(),
            verdict,
            outcome.found() instanceof TlcResult.Broke ? Optional.of(outcome) : Optional.empty());
    notify(() -> listener.finished(result));
    return result;
  }

  private int threads(Check check) {
    return check.expected() instanceof Expectation.Holds ? workers : 1;
  }

  private void notify(Runnable notification) {
    listening.lock();
    try {
      notification.run();
    } finally {
      listening.unlock();
    }
  }
}
