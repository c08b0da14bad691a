package dev.holdfast.chaos.simulation;

import java.util.Iterator;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/// Runs several seeds in parallel. Each run has its own thread and shares nothing with the others.
final class ParallelRuns {

  private final Iterator<Long> seeds;
  private final Predicate<SimulationResult> goesOn;
  private final CountDownLatch done;
  private boolean over;
  private Optional<Throwable> broken = Optional.empty();

  private ParallelRuns(LongStream seeds, int workers, Predicate<SimulationResult> goesOn) {
    this.seeds = seeds.iterator();
    this.goesOn = goesOn;
    this.done = new CountDownLatch(workers);
  }

  /// Runs the seeds in order until none is left or `goesOn` stops it.
  ///
  /// @param workers how many to run at a time
  /// @param goesOn receives each result, one at a time, in the order in which runs end; returns
  ///   whether to continue
  static void run(LongStream seeds, int workers, Predicate<SimulationResult> goesOn)
      throws InterruptedException {
    ParallelRuns campaign = new ParallelRuns(seeds, workers, goesOn);
    for (int worker = 0; worker < workers; worker++) {
      Thread.ofVirtual().name("simulation-" + worker).start(campaign::work);
    }
    campaign.done.await();
    if (campaign.broken.isPresent()) {
      throw new IllegalStateException("the simulation itself failed", campaign.broken.get());
    }
  }

  private void work() {
    try {
      for (OptionalLong seed = next(); seed.isPresent(); seed = next()) {
        take(Run.of(Run.schedule(seed.getAsLong()), false));
      }
    } catch (RuntimeException | Error failed) {
      fail(failed);
    } finally {
      done.countDown();
    }
  }

  private synchronized OptionalLong next() {
    return over || !seeds.hasNext() ? OptionalLong.empty() : OptionalLong.of(seeds.next());
  }

  private synchronized void take(SimulationResult simulationResult) {
    over |= !goesOn.test(simulationResult);
  }

  private synchronized void fail(Throwable failed) {
    over = true;
    broken = Optional.of(failed);
  }
}
