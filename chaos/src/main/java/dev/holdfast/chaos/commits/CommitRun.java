package dev.holdfast.chaos.commits;

import dev.holdfast.chaos.answer.Stopwatch;
import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.EmptyZone;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.fault.ActiveFault;
import dev.holdfast.chaos.fault.GitPlanners;
import dev.holdfast.chaos.hold.Gate;
import dev.holdfast.chaos.report.Check;
import dev.holdfast.client.HoldfastClient;
import io.grpc.ClientInterceptor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.eclipse.jgit.api.errors.GitAPIException;

/// Commits to a repository all the time, and lets planners follow it. Enactors outside this class
/// make their plans live.
///
/// Each kind of delay has a planner of its own, so that faults can overlap. The lock of this object
/// guards the repository and all clones.
public final class CommitRun implements GitPlanners, AutoCloseable {

  /// Creates the clients of the planners.
  public interface Clients {
    HoldfastClient connect(String name, ClientInterceptor interceptor);
  }

  private static final Duration BETWEEN_COMMITS = Duration.ofMillis(1500);

  /// How long a delay waits for a planner or a newer commit. Another fault may have taken the
  /// quorum, so the delay then goes on without.
  private static final Duration STEP_TIMEOUT = Duration.ofSeconds(15);

  /// How long a released planner works with its outdated files before its clone is pulled again.
  private static final Duration OUTDATED_FOR = Duration.ofSeconds(2);

  private static final Duration CHECK_EVERY = Duration.ofMillis(50);

  private final Cluster cluster;
  private final Clients clients;
  private final Path directory;
  private final Duration bound;
  private final PlanRepository repository;
  private final CommitAnswers answers;
  private final Map<Delay, HeldPlanner> planners = new ConcurrentSkipListMap<>();
  private final Set<Delay> delayed = ConcurrentHashMap.newKeySet();
  private final List<String> problems = new CopyOnWriteArrayList<>();
  private final AtomicLong overtakenPlanners = new AtomicLong();
  private final AtomicLong heldPlans = new AtomicLong();
  private final Thread committer =
      Thread.ofVirtual().name("committer").unstarted(this::keepCommitting);
  private volatile boolean isGoing = true;

  /// @param directory for the repository and its clones
  /// @param bound how long the first and the last commit may take until all nodes answer with them
  public CommitRun(
      Cluster cluster, Clients clients, Path directory, Duration bound, Stopwatch stopwatch)
      throws IOException, GitAPIException {
    this.cluster = cluster;
    this.clients = clients;
    this.directory = directory;
    this.bound = bound;
    this.repository = new PlanRepository(directory.resolve("origin"));
    this.answers = new CommitAnswers(stopwatch);
  }

  /// Creates the zone and starts the planners. It returns when the first commit is live.
  public void start(HoldfastClient operator)
      throws IOException, GitAPIException, InterruptedException {
    operator.zones().create(EmptyZone.named(PlanRepository.ZONE));
    for (Delay delay : Delay.values()) {
      startPlanner(delay, "git-planner-" + (planners.size() + 1), 1);
    }
    cluster.nodes().forEach(this::addNode);
    requireLive(1);
    committer.start();
  }

  public void addNode(NodeProcess node) {
    answers.addNode(node);
  }

  private synchronized void startPlanner(Delay delay, String name, int commit)
      throws IOException, GitAPIException {
    Path clone = Files.createTempDirectory(directory, name + "-");
    repository.cloneTo(clone, commit);
    planners.put(delay, new HeldPlanner(name, clone, clients, problems::add));
  }

  private void keepCommitting() {
    try {
      while (isGoing) {
        commitAndPull();
        Thread.sleep(BETWEEN_COMMITS);
      }
      // A planner that was released a moment ago gets the last commit too.
      commitAndPull();
    } catch (IOException | GitAPIException | InterruptedException | RuntimeException problem) {
      problems.add("the commits ended early: " + problem);
    }
  }

  private synchronized void commitAndPull() throws IOException, GitAPIException {
    repository.commit();
    for (Delay delay : Delay.values()) {
      if (!delayed.contains(delay)) {
        repository.pull(planners.get(delay).directory());
      }
    }
  }

  @Override
  public synchronized ActiveFault delay(Delay delay, RandomGenerator random) throws Exception {
    HeldPlanner planner = planners.get(delay);
    delayed.add(delay);
    int outdated =
        switch (delay) {
          case PAUSED -> holdWithOwnCommit(planner, planner.beforeCall());
          case BEFORE_SEAL -> holdPlan(planner);
          case OLD_CLONE -> {
            int commit = 1 + random.nextInt(Math.max(1, repository.newest() / 2));
            planner.stop();
            startPlanner(delay, planner.name(), commit);
            yield commit;
          }
        };
    return new ActiveFault(
        "%s at commit %d".formatted(planner.name(), outdated), () -> release(delay, outdated));
  }

  /// The other planners get this commit only together with the next one, so it never becomes the
  /// head.
  private int holdWithOwnCommit(HeldPlanner planner, Gate gate)
      throws IOException, GitAPIException {
    gate.shut();
    repository.commit();
    repository.pull(planner.directory());
    return repository.newest();
  }

  /// No other planner gets the commit before this one has made a plan of it.
  private int holdPlan(HeldPlanner planner)
      throws IOException, GitAPIException, InterruptedException {
    int commit = holdWithOwnCommit(planner, planner.beforeSeal());
    if (waitUntil(planner.beforeSeal()::holdsAnybody, STEP_TIMEOUT)) {
      heldPlans.incrementAndGet();
    }
    return commit;
  }

  private void release(Delay delay, int outdated) throws InterruptedException {
    if (waitUntil(() -> answers.showLaterThan(outdated), STEP_TIMEOUT)) {
      overtakenPlanners.incrementAndGet();
    }
    planners.get(delay).release();
    Thread.sleep(OUTDATED_FOR);
    delayed.remove(delay);
  }

  private void requireLive(int commit) throws InterruptedException {
    if (!waitUntil(() -> answers.differencesFrom(commit, cluster.nodes()).isEmpty(), bound)) {
      problems.addAll(answers.differencesFrom(commit, cluster.nodes()));
    }
  }

  private static boolean waitUntil(BooleanSupplier condition, Duration timeout)
      throws InterruptedException {
    Stopwatch waiting = Stopwatch.start();
    while (!condition.getAsBoolean()) {
      if (waiting.elapsed().compareTo(timeout) > 0) {
        return false;
      }
      Thread.sleep(CHECK_EVERY);
    }
    return true;
  }

  /// Makes a last commit, waits until all nodes answer with it, and stops the planners. Enactors
  /// must still work.
  public Check stop() throws InterruptedException {
    isGoing = false;
    committer.join();
    requireLive(repository.newest());
    for (HeldPlanner planner : planners.values()) {
      planner.stop();
    }
    answers.close();
    Map<String, Long> counts = new LinkedHashMap<>();
    counts.put("commits", (long) repository.newest());
    counts.put("late planners", overtakenPlanners.get());
    counts.put("held plans", heldPlans.get());
    counts.put("answers", answers.tally().answers());
    counts.put("backward", answers.tally().backwardAnswers());
    return Check.of(
        "commits",
        "No node answers a name empty or with an older commit than before, and all nodes end with the last commit.",
        counts,
        Stream.concat(answers.breaches().stream(), problems.stream()).toList());
  }

  @Override
  public void close() {
    isGoing = false;
    committer.interrupt();
    planners.values().forEach(HeldPlanner::close);
    answers.close();
    repository.close();
  }
}
