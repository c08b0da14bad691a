package dev.holdfast.chaos.rollout;

import dev.holdfast.agents.health.HealthChecks;
import dev.holdfast.agents.planner.PlannerLoop;
import dev.holdfast.chaos.cluster.EmptyZone;
import dev.holdfast.chaos.report.Check;
import dev.holdfast.chaos.rollout.LoopbackServer.Reply;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.HoldfastException;
import dev.holdfast.v1.GetRollOutRequest;
import dev.holdfast.v1.ListRecordSetsRequest;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.ResumeRollOutRequest;
import dev.holdfast.v1.RollOut;
import dev.holdfast.v1.RollOutPhase;
import dev.holdfast.v1.Selection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A staged zone beside the other clients of a chaos run. Its planner gets new files every few
/// seconds, some of them wrong, while its backends fail and recover. The run's enactors write the
/// plans and ask the gate.
///
/// The files of each version give every name a TXT record with that version. Odd versions are the
/// wrong ones, and the gate fails while a name has one.
public final class StagedRun implements AutoCloseable {

  private static final String ZONE = "staged.test.";
  private static final int NAMES = 19;

  /// With its apex, the zone has 20 names, so the first stage has 2.
  private static final List<Integer> PERCENTS = List.of(10, 50, 100);

  private static final int FIRST_STAGE = 2;
  private static final List<String> BACKENDS = List.of("127.0.0.1", "127.0.0.2");
  private static final Duration PAUSE = Duration.ofMillis(200);
  private static final Duration MAX_WAIT = Duration.ofMinutes(3);

  private final HoldfastClient client;
  private final HoldfastClient plannerClient;
  private final Path file;
  private final Random random;
  private final List<LoopbackServer> servers = new ArrayList<>();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final Set<String> problems = new ConcurrentSkipListSet<>();
  private final Map<String, Long> counts = new ConcurrentSkipListMap<>();
  private final Set<Long> completed = ConcurrentHashMap.newKeySet();
  private final Future<?> changing;
  private volatile boolean isGoing = true;
  private volatile boolean isSecondDown;
  private int version;

  /// Returns when the first files are live.
  ///
  /// @param directory for plan files
  public StagedRun(HoldfastClient client, HoldfastClient plannerClient, Path directory, long seed)
      throws IOException, InterruptedException {
    this.client = client;
    this.plannerClient = plannerClient;
    this.file = directory.resolve(ZONE + "yaml");
    this.random = new Random(seed);
    servers.add(new LoopbackServer(BACKENDS.getFirst(), 0, () -> new Reply(200, "up")));
    servers.add(
        new LoopbackServer(
            BACKENDS.getLast(),
            servers.getFirst().port(),
            () -> isSecondDown ? new Reply(503, "down") : new Reply(200, "up")));
    servers.add(new LoopbackServer("127.0.0.1", 0, this::judge));
    client.zones().create(EmptyZone.named(ZONE));
    write(false);
    threads.execute(() -> plan(directory));
    awaitNewestFiles();
    client.rollOuts().setPolicy(servers.getLast().asGateOf(ZONE, PERCENTS, 1));
    this.changing = threads.submit(this::change);
  }

  private void plan(Path directory) {
    HealthChecks checks = new HealthChecks(Duration.ofSeconds(1), HealthChecks.TIMEOUT);
    try (PlannerLoop planner =
        new PlannerLoop(plannerClient, "staged-planner", directory, PAUSE, Duration.ZERO, checks)) {
      planner.run();
    } catch (InterruptedException _) {
      // The run ends.
    }
  }

  private void write(boolean isWrong) throws IOException {
    version = (version / 2 + 1) * 2 + (isWrong ? 1 : 0);
    String records =
        """
        [{type: TXT, ttl: 1, value: '%d'}, {type: A, ttl: 1, value: %s, \
        dynamic: {pools: {main: {values: [{value: %2$s}, {value: %3$s}]}}, rules: [{pool: main}]}, \
        octodns: {healthcheck: {protocol: HTTP, port: %4$d, path: /}}}]
        """
            .formatted(version, BACKENDS.getFirst(), BACKENDS.getLast(), servers.getFirst().port());
    Path next = file.resolveSibling(".next");
    Files.writeString(
        next,
        IntStream.range(0, NAMES)
            .mapToObj(it -> "n" + it + ": " + records)
            .collect(Collectors.joining()));
    Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    counts.merge(isWrong ? "wrong files" : "right files", 1L, Long::sum);
  }

  private List<LiveEndpoint> live() {
    var request =
        ListRecordSetsRequest.newBuilder().setSelection(Selection.newBuilder().setZone(ZONE));
    return client
        .recordSets()
        .list(request.build())
        .filter(it -> !it.getName().equals(ZONE))
        .toList();
  }

  private static List<String> values(LiveEndpoint name, String type) {
    return name.getRecordSetsList().stream()
        .filter(set -> set.getType().equals(type))
        .flatMap(set -> set.getValuesList().stream())
        .toList();
  }

  private static int version(LiveEndpoint name) {
    return Integer.parseInt(values(name, "TXT").getFirst().replace("\"", ""));
  }

  /// Reads all names from one state, and checks them.
  private long countWrong() {
    List<LiveEndpoint> names = live();
    long wrong = names.stream().filter(it -> version(it) % 2 == 1).count();
    if (wrong > FIRST_STAGE) {
      problems.add("%d names have had wrong files at once".formatted(wrong));
    }
    if (names.size() != NAMES || names.stream().anyMatch(it -> values(it, "A").isEmpty())) {
      problems.add("a name has had no address");
    }
    counts.merge("reads of the zone", 1L, Long::sum);
    return wrong;
  }

  private Reply judge() {
    try {
      return countWrong() > 0 ? new Reply(503, "wrong names") : new Reply(200, "ok");
    } catch (HoldfastException _) {
      return Reply.NONE;
    }
  }

  private Void change() throws IOException, InterruptedException {
    write(true);
    while (isGoing) {
      Thread.sleep(PAUSE);
      try {
        countWrong();
        resumeWithRightFiles();
      } catch (HoldfastException _) {
        // A fault is under way, and the next turn tries again.
      }
      if (random.nextInt(40) == 0) {
        write(random.nextBoolean());
      }
      if (random.nextInt(30) == 0) {
        isSecondDown = !isSecondDown;
        counts.merge("changes of health", 1L, Long::sum);
      }
    }
    return null;
  }

  private RollOut rollOut() {
    return client
        .rollOuts()
        .get(GetRollOutRequest.newBuilder().setZone(ZONE).build())
        .getZone()
        .getRollout();
  }

  private void resumeWithRightFiles() throws IOException {
    RollOut rollOut = rollOut();
    if (rollOut.getPhase() == RollOutPhase.ROLL_OUT_PHASE_DONE && completed.add(rollOut.getId())) {
      counts.merge("completed roll-outs", 1L, Long::sum);
    }
    if (rollOut.getPhase() == RollOutPhase.ROLL_OUT_PHASE_ABORTED) {
      // An earlier resume whose result was lost may still take effect, so the phase is read again.
      if (countWrong() > 0 && rollOut().equals(rollOut)) {
        problems.add("the abort of rollout %d has left wrong names".formatted(rollOut.getId()));
      }
      if (version % 2 == 1) {
        write(false);
      }
      client
          .rollOuts()
          .resume(ResumeRollOutRequest.newBuilder().setZone(ZONE).setId(rollOut.getId()).build());
      counts.merge("aborts", 1L, Long::sum);
    }
  }

  private void awaitNewestFiles() throws IOException, InterruptedException {
    long deadline = System.nanoTime() + MAX_WAIT.toNanos();
    while (!hasNewestFiles()) {
      if (System.nanoTime() > deadline) {
        problems.add("version %d of the files has not reached all names".formatted(version));
        return;
      }
      Thread.sleep(PAUSE);
    }
  }

  private boolean hasNewestFiles() throws IOException {
    try {
      resumeWithRightFiles();
      return live().stream()
              .filter(it -> version(it) == version && values(it, "A").equals(BACKENDS))
              .count()
          == NAMES;
    } catch (HoldfastException _) {
      return false;
    }
  }

  /// Ends the changes with right files, and waits until all names have them. Enactors must still
  /// work.
  public Check stop() throws IOException, InterruptedException, ExecutionException {
    isGoing = false;
    changing.get();
    isSecondDown = false;
    write(false);
    awaitNewestFiles();
    close();
    return Check.of(
        "roll-outs",
        "Wrong files reach no more names than the first stage has, every abort restores them, and"
            + " the last files reach all names.",
        counts,
        List.copyOf(problems));
  }

  @Override
  public void close() {
    isGoing = false;
    threads.shutdownNow();
    servers.forEach(LoopbackServer::close);
    client.close();
    plannerClient.close();
  }
}
