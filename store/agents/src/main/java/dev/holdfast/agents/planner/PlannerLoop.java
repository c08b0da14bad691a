package dev.holdfast.agents.planner;

import dev.holdfast.agents.directory.WatchedDirectory;
import dev.holdfast.agents.git.UnreadableRepositoryException;
import dev.holdfast.agents.health.HealthChecks;
import dev.holdfast.agents.health.PoolHealth;
import dev.holdfast.agents.health.ReportedHealth;
import dev.holdfast.agents.planfile.layout.PlanSource;
import dev.holdfast.agents.retry.Backoff;
import dev.holdfast.agents.retry.Interruption;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.HoldfastException;
import dev.holdfast.contract.RepeatedWork;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs a [Planner] on a directory and a cluster, with a thread for each of its steps.
public final class PlannerLoop implements AutoCloseable {

  /// How often the planner reads from the store which backends to check.
  private static final Duration HEALTH_PAUSE = Duration.ofMillis(500);

  private static final Duration REPORT_PAUSE = Duration.ofMillis(500);

  /// A planner with a step that takes longer stops reporting, so that it raises the same alert as
  /// one that is gone. A plan of a million names takes about a minute.
  static final Duration STUCK_AFTER = Duration.ofMinutes(3);

  private static final Instant NANO_ORIGIN = Instant.now().minusNanos(System.nanoTime());

  /// Starts at the machine's time, and ignores its later steps. A step back would otherwise suspend
  /// the planner's repairs and reports for as long as the step.
  private static final InstantSource ELAPSED_TIME = () -> NANO_ORIGIN.plusNanos(System.nanoTime());

  private static final Logger log = LoggerFactory.getLogger(PlannerLoop.class);

  private final WatchedDirectory directory;
  private final PoolHealth health;
  private final PlannerStore store;
  private final InstantSource clock;
  private final Planner planner;
  private final Step files;
  private final Step failOver;
  private final Step reports;

  private boolean isStuck;

  /// The same as the next constructor, for plan files that are read without any flags.
  public PlannerLoop(
      HoldfastClient client,
      String name,
      Path plans,
      Duration interval,
      Duration settle,
      HealthChecks checks) {
    this(client, name, PlanSource.of(plans), interval, settle, checks);
  }

  /// The same as the next constructor, without resolvers.
  public PlannerLoop(
      HoldfastClient client,
      String name,
      PlanSource plans,
      Duration interval,
      Duration settle,
      HealthChecks checks) {
    this(client, name, plans, interval, settle, checks, List.of(), "");
  }

  /// @param name under which it reports; no other planner has it
  /// @param interval between polls of the files
  /// @param settle how long a file that was written in place must stay unchanged
  /// @param checks of the backends in the files; closed with the planner
  /// @param resolvers for the targets of ALIAS records and CNAMEs that are outside the store
  /// @param source of the files; empty to let the store find it
  public PlannerLoop(
      HoldfastClient client,
      String name,
      PlanSource plans,
      Duration interval,
      Duration settle,
      HealthChecks checks,
      List<InetSocketAddress> resolvers,
      String source) {
    this(client, name, plans, interval, settle, checks, resolvers, source, "");
  }

  /// @param branch whose clean commits are all that the planner publishes; empty for any files
  public PlannerLoop(
      HoldfastClient client,
      String name,
      PlanSource plans,
      Duration interval,
      Duration settle,
      HealthChecks checks,
      List<InetSocketAddress> resolvers,
      String source,
      String branch) {
    this(
        new ClusterStore(client),
        name,
        source,
        branch,
        plans,
        interval,
        settle,
        new ReportedHealth(checks, client, name),
        ELAPSED_TIME);
    checks.resolveWith(ClusterStore.resolver(client, resolvers));
  }

  PlannerLoop(
      PlannerStore store,
      String name,
      String source,
      String branch,
      PlanSource plans,
      Duration interval,
      Duration settle,
      PoolHealth health,
      InstantSource clock) {
    this.directory = new WatchedDirectory(plans, settle);
    this.health = health;
    this.store = store;
    this.clock = clock;
    String directoryName = String.valueOf(plans.path().getFileName());
    this.planner =
        new Planner(
            new Planner.Identity(name, directoryName, source, branch),
            directory::poll,
            directory.history(),
            health,
            store,
            clock);
    this.files =
        new Step(
            "Following the plan files",
            planner::followFiles,
            () -> directory.awaitChange(interval));
    this.failOver =
        new Step(
            "Following the health checks",
            planner::followHealth,
            () -> health.awaitChange(HEALTH_PAUSE));
    this.reports = new Step("Reporting drift", this::report, () -> Thread.sleep(REPORT_PAUSE));
  }

  /// Works until its thread is interrupted.
  public void run() throws InterruptedException {
    AtomicBoolean running = new AtomicBoolean(true);
    List<Thread> others =
        List.of(
            RepeatedWork.start(failOver.name, running::get, failOver::take),
            RepeatedWork.start(reports.name, running::get, reports::take));
    try {
      new RepeatedWork(files.name, files::take).runUntilInterrupted();
    } finally {
      running.set(false);
      others.forEach(Thread::interrupt);
    }
  }

  /// Reads all plan files again, without waiting for them to settle. Any thread may call it.
  public void reload() {
    log.info("Reading all plan files again.");
    directory.reload();
  }

  /// Takes each step once, on this thread.
  public void runOnce() throws InterruptedException {
    planner.followFiles();
    planner.followHealth();
    planner.report();
  }

  /// The same as [#runOnce], but with the pauses and the handling of failures that [#run] has.
  void takeSteps() throws InterruptedException {
    for (Step step : List.of(files, failOver, reports)) {
      step.take();
    }
  }

  private boolean report() {
    boolean wasStuck = isStuck;
    isStuck = files.isStuck() || failOver.isStuck();
    if (isStuck && !wasStuck) {
      log.error(
          "{} has not succeeded for {} minutes. The planner stops reporting until it does.",
          (files.isStuck() ? files : failOver).name,
          STUCK_AFTER.toMinutes());
    }
    // Before the first poll of the files a report would tell the store that there are no zones.
    return !isStuck && files.hasSucceeded && planner.report();
  }

  @Override
  public void close() {
    directory.close();
    health.close();
    store.close();
  }

  private interface Work {

    /// @return whether more work is waiting
    boolean run() throws InterruptedException;
  }

  /// One step of the planner, with the pause after it.
  private final class Step {

    private final String name;
    private final Work work;
    private final RepeatedWork.Turn pause;
    private final Backoff backoff = new Backoff();

    /// When the work began that has not succeeded yet; empty during a pause.
    private volatile Optional<Instant> begun = Optional.empty();

    private volatile boolean hasSucceeded;
    private String trouble = "";

    Step(String name, Work work, RepeatedWork.Turn pause) {
      this.name = name;
      this.work = work;
      this.pause = pause;
    }

    void take() throws InterruptedException {
      begun = begun.or(() -> Optional.of(clock.instant()));
      try {
        boolean hasMore = work.run();
        begun = Optional.empty();
        hasSucceeded = true;
        trouble = "";
        backoff.reset();
        if (!hasMore) {
          pause.run();
        }
      } catch (HoldfastException
          | PlannerStore.NotAcceptedException
          | UnreadableRepositoryException failure) {
        Interruption.check();
        if (!trouble.equals(failure.getMessage())) {
          trouble = failure.getMessage();
          log.warn("{} failed, and is tried again until it succeeds. {}", name, trouble);
        }
        Thread.sleep(backoff.next());
      }
    }

    boolean isStuck() {
      return begun.filter(since -> clock.instant().isAfter(since.plus(STUCK_AFTER))).isPresent();
    }
  }
}
