package dev.holdfast.agents.planner;

import dev.holdfast.agents.directory.DirectoryContents;
import dev.holdfast.agents.directory.FilesHistory;
import dev.holdfast.agents.health.PoolHealth;
import dev.holdfast.agents.live.LiveZone;
import dev.holdfast.agents.planfile.PlanDirectory;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.drift.Drift;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.reports.EndpointStatus;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.TestCluster;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.HeadStatus;
import dev.holdfast.source.Offer;
import dev.holdfast.source.VersionComparison;
import dev.holdfast.v1.BackendReport;
import dev.holdfast.v1.ListSourceNamesRequest;
import dev.holdfast.v1.ReportBackendsRequest;
import dev.holdfast.wanted.HealthCheck;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// A planner for one zone of the real cluster, which a test runs step by step. The test sets its
/// time and the results of its health checks, and sees its calls.
final class SteppedPlanner implements AutoCloseable {

  /// A plan that the planner has sealed.
  record Sealed(long generation, PlanOrigin origin, List<String> labels) {}

  private final String name;
  private final LiveZone zone;
  private final Path directory;
  private final HoldfastClient client;
  private final Results health = new Results();
  private final List<Sealed> sealed = new ArrayList<>();
  private final Map<String, Drift.Cause> drift = new HashMap<>();
  private DirectoryContents files = DirectoryContents.NONE;
  private Instant now = Instant.EPOCH;
  private Recorded store;
  private Planner planner;

  /// Runs before each plan is opened, and may throw.
  Consumer<PlanOrigin> beforeOpen = _ -> {};

  /// Runs after each plan has got its generation.
  Runnable afterOpen = () -> {};

  /// Whether the changes in the store are lost on their way to the planner.
  boolean losesChanges;

  /// Whether the store refuses the planner's watch.
  boolean cannotWatch;

  /// The trouble in its last report.
  String trouble = "";

  /// The source of the next start, and the number of the next files.
  String source = "";

  Checkout checkout = Checkout.NONE;

  int opened;
  int inspected;
  int sourceCalls;
  long missed;

  /// @param directory to make the planner's own directory in
  SteppedPlanner(String name, LiveZone zone, Path directory) throws IOException {
    this(name, zone, directory, TestCluster.shared());
  }

  SteppedPlanner(String name, LiveZone zone, Path directory, TestCluster cluster)
      throws IOException {
    this.name = name + "@" + zone.name();
    this.zone = zone;
    this.directory = Files.createDirectory(directory.resolve(name));
    this.client = cluster.client("stepped-planner");
    restart();
  }

  /// Starts another planner with the same name and files.
  void restart() {
    if (store != null) {
      store.close();
    }
    store = new Recorded(new ClusterStore(client));
    health.pools = SortedTable.empty();
    planner =
        new Planner(
            new Planner.Identity(name, "plans", source),
            () -> files,
            FilesHistory.NONE,
            health,
            store,
            () -> now);
  }

  /// Replaces the zone's file, without a step of the planner.
  void write(String yaml) throws IOException {
    write("yaml", yaml);
  }

  void write(String extension, String text) throws IOException {
    Files.writeString(directory.resolve(zone.name() + extension), text);
    DirectoryContents.Zone read =
        new DirectoryContents.Zone(true, Optional.empty(), Optional.of(checkout), false);
    PlannedContents contents = PlanDirectory.read(directory);
    SortedMap<DomainName, DirectoryContents.Zone> zones =
        new TreeMap<>(Map.of(DomainName.of(zone.name()), read));
    contents.zones().forEach(it -> zones.put(it, read));
    files = new DirectoryContents(contents, SortedTable.copyOf(zones), Optional.empty());
  }

  /// The file for the names below one label of the zone. It is read with the next [#write].
  Path fileOfPart(String label) {
    return directory.resolve(zone.endpoint(label) + "yaml");
  }

  /// Sets which backends are down, and which have no result yet. All others are up.
  void health(Set<String> down, Set<String> unchecked) {
    health.down = down;
    health.unchecked = unchecked;
    health.exchange();
  }

  /// The addresses that the planner has asked to check.
  List<String> checked() {
    return health.checks().map(check -> check.address().getHostAddress()).toList();
  }

  /// Takes only steps for health.
  void runHealth() {
    while (planner.followHealth()) {}
    health.exchange();
  }

  /// From here on the directory cannot be read.
  void loseDirectory() {
    files =
        new DirectoryContents(PlannedContents.NONE, SortedTable.empty(), Optional.of("it is gone"));
  }

  void down(String... addresses) {
    health(Set.of(addresses), Set.of());
  }

  /// Takes steps until no work is waiting, and returns the plans that they have sealed.
  List<Sealed> run() throws InterruptedException {
    sealed.clear();
    boolean hasMore = true;
    while (hasMore) {
      hasMore = planner.followHealth();
      hasMore |= planner.followFiles();
      hasMore |= planner.followHealth();
      hasMore |= planner.report();
    }
    return List.copyOf(sealed);
  }

  List<Sealed> runAfter(Duration time) throws InterruptedException {
    now = now.plus(time);
    return run();
  }

  /// Runs, and enacts the plans.
  List<Sealed> publish() throws InterruptedException {
    List<Sealed> plans = run();
    plans.forEach(plan -> zone.enact(plan.generation()));
    return plans;
  }

  List<Sealed> publish(String yaml) throws IOException, InterruptedException {
    write(yaml);
    return publish();
  }

  /// What the store has from its reports, by label.
  Map<String, Drift.Cause> drift() {
    return drift;
  }

  /// The head of the zone, as the store shows it to this planner.
  HeadStatus head() {
    return store.sources().heads(name, "", 0).changed().getFirst();
  }

  VersionComparison standing() {
    return head().ownCopy().orElseThrow().standing();
  }

  /// The labels of the names that have left the head.
  List<String> marked() {
    String joined = store.sources().heads(name, "", 0).membership().orElseThrow().source();
    return new ClusterSources(client)
            .names(
                ListSourceNamesRequest.newBuilder()
                    .setSource(joined)
                    .setZone(zone.name())
                    .setLeft(true)
                    .build())
            .stream()
            .map(this::label)
            .toList();
  }

  private String label(DomainName owner) {
    return owner.toString().replace(zone.name(), "").replaceFirst("\\.$", "");
  }

  @Override
  public void close() {
    health.close();
    store.close();
    client.close();
  }

  /// Reports the results that the test has set. It connects to no backend.
  private final class Results implements PoolHealth {
    private SortedTable<DomainName, List<Checked>> pools = SortedTable.empty();
    private Set<String> down = Set.of();
    private Set<String> unchecked = Set.of();
    private List<BackendReport> sent = List.of();

    @Override
    public void check(SortedTable<DomainName, List<Checked>> present) {
      pools = present;
    }

    Stream<HealthCheck> checks() {
      return pools.values().stream()
          .flatMap(List::stream)
          .flatMap(it -> it.definition().checks().stream())
          .distinct();
    }

    @Override
    public void exchange() {
      List<BackendReport> results =
          checks()
              .filter(check -> !unchecked.contains(check.address().getHostAddress()))
              .map(check ->
                  BackendReport.newBuilder()
                      .setCheck(check.key())
                      .setProblem(
                          down.contains(check.address().getHostAddress())
                              ? "down in this test"
                              : "")
                      .build())
              .toList();
      if (!results.equals(sent)) {
        client
            .backends()
            .report(
                ReportBackendsRequest.newBuilder()
                    .setPlanner(name)
                    .addAllBackends(results)
                    .build());
        sent = results;
      }
    }

    @Override
    public void awaitChange(Duration longest) {}

    @Override
    public Optional<String> trouble() {
      return Optional.empty();
    }

    @Override
    public void close() {
      pools = SortedTable.empty();
      exchange();
    }
  }

  /// Passes every call on to the cluster.
  private final class Recorded implements PlannerStore {

    private final PlannerStore cluster;
    private final Map<Long, PlanOrigin> origins = new HashMap<>();

    Recorded(PlannerStore cluster) {
      this.cluster = cluster;
    }

    @Override
    public long revision() {
      return cluster.revision();
    }

    @Override
    public Map<DomainName, EndpointStatus> inspect(List<DomainName> owners, long revision) {
      inspected += owners.size();
      return cluster.inspect(owners, revision);
    }

    @Override
    public Opened open(PlanOrigin origin, String reason) {
      beforeOpen.accept(origin);
      Opened plan = cluster.open(origin, reason);
      opened++;
      origins.put(plan.generation(), origin);
      afterOpen.run();
      return plan;
    }

    @Override
    public boolean storesSources() {
      return cluster.storesSources();
    }

    @Override
    public Definitions definitions(String planner, String position) {
      return cluster.definitions(planner, position);
    }

    @Override
    public SourceStore sources() {
      return (SourceStore)
          Proxy.newProxyInstance(
              SourceStore.class.getClassLoader(),
              new Class<?>[] {SourceStore.class},
              (_, method, arguments) -> {
                sourceCalls++;
                try {
                  return method.invoke(cluster.sources(), arguments);
                } catch (InvocationTargetException failed) {
                  throw failed.getCause();
                }
              });
    }

    @Override
    public long seal(long generation, List<Command.Desired> contents, String reason, Offer offer) {
      long revision = cluster.seal(generation, contents, reason, offer);
      List<String> labels = contents.stream().map(it -> label(it.owner())).toList();
      sealed.add(new Sealed(generation, origins.get(generation), labels));
      return revision;
    }

    @Override
    public void abandon(long generation, String reason) {
      cluster.abandon(generation, reason);
    }

    @Override
    public Set<DomainName> waitingFor(String planner) {
      return cluster.waitingFor(planner);
    }

    @Override
    public boolean isWriting(long digest, long before) {
      return cluster.isWriting(digest, before);
    }

    @Override
    public Changes changes(PlannedContents planned, Set<DomainName> zones) {
      Changes changes = cluster.changes(planned, zones);
      return losesChanges || cannotWatch ? new Changes(Set.of(), true, !cannotWatch) : changes;
    }

    @Override
    public boolean report(Command.ReportPlanner report) {
      if (!report.isPart()) {
        drift.clear();
      }
      report.resolved().forEach(owner -> drift.remove(label(owner)));
      report.drifts().forEach(one -> drift.put(label(one.owner()), one.drift().cause()));
      missed = report.summary().missed();
      trouble = report.summary().trouble();
      return cluster.report(report);
    }

    @Override
    public void close() {
      cluster.close();
    }
  }
}
