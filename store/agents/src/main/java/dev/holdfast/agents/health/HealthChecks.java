package dev.holdfast.agents.health;

import dev.holdfast.contract.RepeatedWork;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Checks backends at intervals, each in a virtual thread of its own.
public final class HealthChecks implements AutoCloseable {

  public static final Duration INTERVAL = Duration.ofSeconds(10);
  public static final Duration TIMEOUT = Duration.ofSeconds(2);

  /// The least time between the first checks of two new backends.
  private static final Duration FIRST_GAP = Duration.ofMillis(10);

  private static final Logger log = LoggerFactory.getLogger(HealthChecks.class);

  private final Duration interval;
  private final Duration timeout;
  private final Probe probe;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final Map<HealthCheck, Backend> backends = new HashMap<>();
  private final Map<HealthCheck, String> sources = new HashMap<>();
  private final Map<HealthCheck, String> problems = new HashMap<>();

  /// Whether a backend has gone down or come up since [#awaitChange] returned last.
  private boolean hasChanged;

  private record Backend(BackendState state, BackendWeight weight, Future<?> work) {}

  public HealthChecks(Duration interval, Duration timeout) {
    this(interval, timeout, new Probe());
  }

  /// @param authority a file with certificates that backends may have theirs from, beside those
  ///   that Java trusts
  /// @throws IOException if the file cannot be read or has no certificates
  public HealthChecks(Duration interval, Duration timeout, Path authority) throws IOException {
    this(interval, timeout, Probe.trusting(TrustedAuthorities.with(authority)));
  }

  HealthChecks(Duration interval, Duration timeout, Probe probe) {
    this.interval = interval;
    this.timeout = timeout;
    this.probe = probe;
  }

  /// Runs these checks from here on, and no others. New backends are checked as soon as possible,
  /// and from then on at times that are spread over the interval.
  public synchronized void watch(Set<HealthCheck> checks) {
    Set<HealthCheck> gone = new HashSet<>(backends.keySet());
    gone.removeAll(checks);
    gone.forEach(check -> backends.remove(check).work().cancel(true));
    problems.keySet().retainAll(checks);
    List<HealthCheck> added =
        checks.stream().filter(check -> !backends.containsKey(check)).toList();
    long now = System.nanoTime();
    for (int i = 0; i < added.size(); i++) {
      HealthCheck check = added.get(i);
      HealthCheck.Schedule schedule = check.options().schedule();
      CheckTimes times = CheckTimes.spread(now, interval(check), i, added.size());
      Duration delay = interval(check).multipliedBy(i).dividedBy(added.size());
      Duration first = Collections.min(List.of(delay, FIRST_GAP.multipliedBy(i)));
      BackendState state = new BackendState(schedule.rise(), schedule.fall());
      BackendWeight weight = new BackendWeight();
      RepeatedWork repeated =
          new RepeatedWork("The check " + check, () -> repeat(check, state, weight, first, times));
      Future<?> work =
          threads.submit(() -> {
            repeated.runUntilInterrupted();
            return null;
          });
      backends.put(check, new Backend(state, weight, work));
    }
  }

  /// Lets messages on backends name the first of these record sets that needs them.
  public synchronized void name(Collection<PooledRecordSet> sets) {
    sources.clear();
    sets.forEach(set -> set.checks().forEach(check -> sources.putIfAbsent(check, set.source())));
  }

  private synchronized String named(HealthCheck check) {
    return sources.getOrDefault(check, "Backend") + ": " + check;
  }

  private Duration interval(HealthCheck check) {
    return check.options().schedule().interval().orElse(interval);
  }

  /// Those of `checks` whose backends are down; empty until the health of each is known.
  public synchronized Optional<Set<HealthCheck>> down(Collection<HealthCheck> checks) {
    Set<HealthCheck> down = new HashSet<>();
    for (HealthCheck check : checks) {
      Backend backend = backends.get(check);
      if (backend == null || backend.state().health() == BackendState.Health.UNKNOWN) {
        return Optional.empty();
      }
      if (backend.state().health() == BackendState.Health.DOWN) {
        down.add(check);
      }
    }
    return Optional.of(down);
  }

  /// Waits until a backend goes down or comes up, but no longer than `longest`.
  ///
  /// @return whether one has since the last call
  public synchronized boolean awaitChange(Duration longest) throws InterruptedException {
    long end = System.nanoTime() + longest.toNanos();
    while (!hasChanged && System.nanoTime() < end) {
      TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
    }
    boolean changed = hasChanged;
    hasChanged = false;
    return changed;
  }

  /// The weights that backends have reported.
  public synchronized Map<HealthCheck, Integer> weights() {
    Map<HealthCheck, Integer> weights = new HashMap<>();
    backends.forEach((check, backend) ->
        backend.weight().weight().ifPresent(weight -> weights.put(check, weight)));
    return weights;
  }

  /// Why the backends that are down went down.
  public synchronized Map<HealthCheck, String> problems() {
    return Map.copyOf(problems);
  }

  private void repeat(
      HealthCheck check, BackendState state, BackendWeight weight, Duration first, CheckTimes times)
      throws InterruptedException {
    Thread.sleep(first);
    while (true) {
      long start = System.nanoTime();
      run(check, state, weight);
      Thread.sleep(times.untilNext(start, System.nanoTime()));
    }
  }

  private synchronized void add(HealthCheck check, BackendState state, Optional<String> failure) {
    if (state.add(failure.isEmpty())) {
      hasChanged = true;
      notifyAll();
      if (failure.isPresent()) {
        problems.put(check, failure.get());
        log.warn("{} is down: {}", named(check), failure.get());
      } else {
        problems.remove(check);
        log.info("{} is up", named(check));
      }
    }
  }

  /// A new backend has its weight before it is up.
  private void run(HealthCheck check, BackendState state, BackendWeight weight)
      throws InterruptedException {
    Optional<String> failure = Optional.empty();
    try {
      await(() -> {
        probe.run(check);
        return true;
      });
      if (check.options().capacity().isPresent()) {
        readWeight(check, check.options().capacity().get(), weight);
      }
    } catch (IOException failed) {
      failure = Optional.of(failed.getMessage());
    }
    add(check, state, failure);
  }

  /// Without a usable weight the last one stays.
  private void readWeight(HealthCheck check, Capacity capacity, BackendWeight weight)
      throws InterruptedException {
    try {
      int reported = await(() -> probe.weight(check, capacity));
      synchronized (this) {
        weight.add(reported);
      }
    } catch (IOException | IllegalArgumentException unusable) {
      if (weight.isNews(unusable.getMessage())) {
        log.warn("{} keeps its weight: {}", named(check), unusable.getMessage());
      }
    }
  }

  private <T> T await(Callable<T> work) throws IOException, InterruptedException {
    Future<T> answer = threads.submit(work);
    try {
      return answer.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException late) {
      throw new IOException("no answer within %d ms".formatted(timeout.toMillis()), late);
    } catch (ExecutionException failed) {
      throw new IOException(String.valueOf(failed.getCause().getMessage()), failed);
    } finally {
      answer.cancel(true);
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
