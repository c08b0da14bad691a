package dev.holdfast.chaos.rollout;

import dev.holdfast.agents.enactor.Enactor;
import dev.holdfast.agents.enactor.EnactorOptions;
import dev.holdfast.agents.enactor.StepHook;
import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.ClusterOptions;
import dev.holdfast.chaos.cluster.EmptyZone;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.incident.UnfinishedIncidentException;
import dev.holdfast.chaos.rollout.LoopbackServer.Reply;
import dev.holdfast.chaos.rollout.WrongPlanReport.Damage;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.Watch;
import dev.holdfast.v1.GetRollOutRequest;
import dev.holdfast.v1.GiveBackRequest;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.RecordSet;
import dev.holdfast.v1.ResumeRollOutRequest;
import dev.holdfast.v1.RollBackRequest;
import dev.holdfast.v1.RollOut;
import dev.holdfast.v1.RollOutPhase;
import dev.holdfast.v1.Selection;
import dev.holdfast.v1.WatchRecordSetsRequest;
import dev.holdfast.v1.WatchRecordSetsResponse;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/// Plays a plan that moves a whole region to an address where nothing serves: first without stages,
/// then with them, and at last with a gate that passes.
///
/// A watch of the zone records when each name gets and loses that address. Each repair is confirmed
/// by DNS at every node. Nothing contacts the addresses in the records.
public final class WrongPlanRun {

  public static final int MIN_NAMES = 100;
  public static final int MAX_NAMES = 200_000;

  private static final String ZONE = "region.example.";
  private static final String OLD = "192.0.2.1";
  private static final String NEW = "198.51.100.1";
  private static final int ENACTORS = 3;
  private static final int TTL_SECONDS = 1;
  private static final int WAIT_SECONDS = 2;

  /// How long monitoring takes to notice a wrong name.
  private static final Duration NOTICED_AFTER = Duration.ofSeconds(1);

  /// After a repair, DNS is asked for this many of the names, spread evenly.
  private static final int CONFIRMED_NAMES = 100;

  private static final Duration PAUSE = Duration.ofMillis(10);
  private static final Duration MAX_WAIT = Duration.ofMinutes(5);

  private final Cluster cluster;
  private final HoldfastClient client;
  private final int names;
  private final PrintWriter out;
  private final Moves moves = new Moves();
  private volatile boolean doesNewAddressServe;

  private WrongPlanRun(Cluster cluster, HoldfastClient client, int names, PrintWriter out) {
    this.cluster = cluster;
    this.client = client;
    this.names = names;
    this.out = out;
  }

  /// @throws UnfinishedIncidentException if the replay cannot be played to its end
  public static WrongPlanReport play(ClusterOptions options, int names, PrintWriter out)
      throws InterruptedException {
    out.printf("A plan moves %d names to an address where nothing serves.%n", names);
    out.println("Starting the cluster ...");
    out.flush();
    try (Cluster cluster = Cluster.start(options);
        HoldfastClient client = cluster.client(Cluster.OPERATOR)) {
      return new WrongPlanRun(cluster, client, names, out).play();
    } catch (TimeoutException | IOException | RuntimeException problem) {
      throw UnfinishedIncidentException.because(problem);
    }
  }

  private WrongPlanReport play() throws IOException, InterruptedException, TimeoutException {
    client.zones().create(EmptyZone.named(ZONE));
    var request =
        WatchRecordSetsRequest.newBuilder().setSelection(Selection.newBuilder().setZone(ZONE));
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        Watch<WatchRecordSetsResponse> watch = client.recordSets().watch(request.build());
        LoopbackServer gate = new LoopbackServer("127.0.0.1", 0, this::monitor)) {
      try {
        threads.execute(() -> follow(watch));
        IntStream.rangeClosed(1, ENACTORS).forEach(it -> threads.execute(() -> enact(it)));
        submit(OLD);
        await("the first plan is not live", () -> moves.known() == names);
        Damage atOnce = withoutStages();
        client.rollOuts().setPolicy(gate.asGateOf(ZONE, List.of(1, 10, 100), WAIT_SECONDS));
        Damage staged = withStages();
        WrongPlanReport report = new WrongPlanReport(names, atOnce, staged, withPassingGate());
        print("\n" + report.text());
        return report;
      } finally {
        threads.shutdownNow();
      }
    }
  }

  private void follow(Watch<WatchRecordSetsResponse> watch) {
    try {
      watch.forEach(event -> event.getEndpointsList().forEach(moves::see));
    } catch (InterruptedException _) {
      // The replay is over.
    }
  }

  private void enact(int number) {
    try (HoldfastClient own = cluster.client("enactor-" + number)) {
      new Enactor(own, EnactorOptions.DEFAULT, StepHook.FREE).run();
    } catch (InterruptedException _) {
      // The replay is over.
    }
  }

  /// The operator acts as soon as the whole plan is live.
  private Damage withoutStages() throws IOException, InterruptedException, TimeoutException {
    print(
        "Without stages: an operator rolls the plan back as soon as it is live and monitoring fails.");
    long plan = submit(NEW);
    await("the wrong plan is not live", () -> moves.moved() == names);
    monitor();
    client
        .plans()
        .rollBack(RollBackRequest.newBuilder().setAllOfPlan(plan).setLeaveUnfrozen(true).build());
    Damage damage = repaired();
    // The next part submits the same plan, which the rollback has rejected.
    client.recordSets().giveBack(GiveBackRequest.newBuilder().setRejectedOfPlan(plan).build());
    return damage;
  }

  private Damage withStages() throws IOException, InterruptedException, TimeoutException {
    print("With stages of 1 %, 10 % and 100 %: monitoring is the gate, and no operator acts.");
    long plan = submit(NEW);
    await("the gate has not failed", moves::hasVerdict);
    Damage damage = repaired();
    client.plans().abandon(plan, "its address does not serve yet");
    return damage;
  }

  private Duration withPassingGate() throws IOException, InterruptedException, TimeoutException {
    print("The new address begins to serve, and the same plan is submitted again.");
    doesNewAddressServe = true;
    client
        .rollOuts()
        .resume(ResumeRollOutRequest.newBuilder().setZone(ZONE).setId(rollOut().getId()).build());
    submit(NEW);
    long began = System.nanoTime();
    await("the plan has not reached all names", () -> moves.moved() == names);
    confirm(moves.everMoved(), NEW);
    Duration time = Duration.ofNanos(System.nanoTime() - began);
    await(
        "the rollout has not ended",
        () -> rollOut().getPhase() == RollOutPhase.ROLL_OUT_PHASE_DONE);
    return time;
  }

  private RollOut rollOut() {
    return client
        .rollOuts()
        .get(GetRollOutRequest.newBuilder().setZone(ZONE).build())
        .getZone()
        .getRollout();
  }

  /// The gate. It has no answer before it has seen a changed name, so it never passes by mistake.
  private Reply monitor() throws InterruptedException {
    if (doesNewAddressServe) {
      return new Reply(200, "all names serve");
    }
    OptionalLong first = moves.firstMoveNanos();
    if (first.isEmpty()) {
      return Reply.NONE;
    }
    Thread.sleep(NOTICED_AFTER.minusNanos(System.nanoTime() - first.getAsLong()));
    moves.noteVerdict();
    return new Reply(503, moves.moved() + " names do not serve");
  }

  private Damage repaired() throws IOException, InterruptedException, TimeoutException {
    await("the names are not restored", () -> moves.moved() == 0);
    confirm(moves.everMoved(), OLD);
    return moves.takeDamage();
  }

  private long submit(String address) {
    RecordSet set =
        RecordSet.newBuilder().setType("A").setTtlSeconds(TTL_SECONDS).addValues(address).build();
    List<PlannedEndpoint> endpoints =
        IntStream.range(0, names)
            .mapToObj(it ->
                PlannedEndpoint.newBuilder()
                    .setName("n%06d.%s".formatted(it, ZONE))
                    .addRecordSets(set)
                    .build())
            .toList();
    return client.plans().submit("all names to " + address, () -> endpoints).getGeneration();
  }

  private void confirm(List<String> all, String address)
      throws IOException, InterruptedException, TimeoutException {
    long deadline = System.nanoTime() + MAX_WAIT.toNanos();
    for (NodeProcess node : cluster.nodes()) {
      SimpleResolver resolver = new SimpleResolver(node.dnsAddress());
      for (int i = 0; i < all.size(); i += Math.max(1, all.size() / CONFIRMED_NAMES)) {
        while (!answers(resolver, all.get(i), address)) {
          pause(
              deadline,
              "node %s does not answer %s for %s".formatted(node.id(), address, all.get(i)));
        }
      }
    }
  }

  private static boolean answers(SimpleResolver resolver, String name, String address)
      throws IOException {
    var question = org.xbill.DNS.Record.newRecord(Name.fromString(name), Type.A, DClass.IN);
    return resolver.send(Message.newQuery(question)).getSection(Section.ANSWER).stream()
        .anyMatch(it -> it instanceof ARecord a && a.getAddress().getHostAddress().equals(address));
  }

  private static void await(String otherwise, BooleanSupplier goal)
      throws InterruptedException, TimeoutException {
    long deadline = System.nanoTime() + MAX_WAIT.toNanos();
    while (!goal.getAsBoolean()) {
      pause(deadline, otherwise);
    }
  }

  private static void pause(long deadline, String otherwise)
      throws InterruptedException, TimeoutException {
    if (System.nanoTime() > deadline) {
      throw new TimeoutException("%s after %d s".formatted(otherwise, MAX_WAIT.toSeconds()));
    }
    Thread.sleep(PAUSE);
  }

  private void print(String line) {
    out.println(line);
    out.flush();
  }

  /// Which names have the new address, and for how long they have had it.
  private static final class Moves {

    private final Set<String> known = new HashSet<>();
    private final Map<String, Long> sinceNanos = new HashMap<>();
    private final Set<String> everMoved = new LinkedHashSet<>();
    private OptionalLong firstNanos = OptionalLong.empty();
    private OptionalLong verdictNanos = OptionalLong.empty();
    private long longestNanos;
    private double nameSeconds;

    synchronized void see(LiveEndpoint name) {
      long now = System.nanoTime();
      known.add(name.getName());
      if (name.getRecordSets(0).getValuesList().contains(NEW)) {
        sinceNanos.putIfAbsent(name.getName(), now);
        everMoved.add(name.getName());
        firstNanos = OptionalLong.of(firstNanos.orElse(now));
      } else if (sinceNanos.containsKey(name.getName())) {
        long nanos = now - sinceNanos.remove(name.getName());
        longestNanos = Math.max(longestNanos, nanos);
        nameSeconds += nanos / 1e9;
      }
    }

    synchronized int known() {
      return known.size() - (known.contains(ZONE) ? 1 : 0);
    }

    synchronized int moved() {
      return sinceNanos.size();
    }

    synchronized List<String> everMoved() {
      return List.copyOf(everMoved);
    }

    synchronized OptionalLong firstMoveNanos() {
      return firstNanos;
    }

    synchronized void noteVerdict() {
      verdictNanos = OptionalLong.of(verdictNanos.orElse(System.nanoTime()));
    }

    synchronized boolean hasVerdict() {
      return verdictNanos.isPresent();
    }

    /// Ends one measurement, and begins the next.
    synchronized Damage takeDamage() {
      Damage damage =
          new Damage(
              everMoved.size(),
              Duration.ofNanos(longestNanos),
              nameSeconds,
              Duration.ofNanos(System.nanoTime() - verdictNanos.orElseThrow()));
      everMoved.clear();
      firstNanos = OptionalLong.empty();
      verdictNanos = OptionalLong.empty();
      longestNanos = 0;
      nameSeconds = 0;
      return damage;
    }
  }
}
