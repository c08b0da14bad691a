package dev.holdfast.chaos.simulation.actor;

import dev.holdfast.access.Scope;
import dev.holdfast.agents.directory.DirectoryContents;
import dev.holdfast.agents.planfile.PlanDirectory;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.chaos.simulation.engine.Tally;
import dev.holdfast.chaos.simulation.engine.Timeline;
import dev.holdfast.chaos.simulation.judge.AsWantedOrListed;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.HealthCheck;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The plan files of the reconciled zone and the health of its backends. Each planner gets new
/// files after a delay of its own. The judge learns each desired state from here, and not from the
/// planner's reading of the files.
public final class PlanSources {
  /// The names of the planners; some runs have only the first.
  static final List<String> PLANNERS = List.of("planner-1", "planner-2");

  /// Only backends with a smaller number fail or are drained, so that half of each pool is always
  /// healthy.
  static final int FAILING = 2;

  static final int TTL_SECONDS = 60;

  /// The scope of the drains that concern the planners' names.
  static final Scope RECONCILED = new Scope.Suffix(SimulatedNames.RECONCILED);

  private static final long MAX_DELAY_MICROS = 8_000_000;

  /// The entry of one name: four addresses, two of which depend on `variant`, and a text. There are
  /// few different entries, so that names often return to an earlier one.
  ///
  /// @param isPool whether the addresses follow the health of their backends
  record Entry(boolean isPool, int variant, int text) {
    static Entry draw(SeededRandom random) {
      return new Entry(random.happens(0.6), random.below(2), random.below(2));
    }

    List<Integer> backends() {
      return List.of(0, 1, 2 + 2 * variant, 3 + 2 * variant);
    }

    private int ttlSeconds() {
      return isPool ? AsWantedOrListed.POOL_TTL_SECONDS : TTL_SECONDS;
    }

    RecordSets contents(Set<Integer> omitted) {
      List<Rdata> addresses =
          backends().stream()
              .filter(backend -> !omitted.contains(backend))
              .map(PlanSources::address)
              .toList();
      Rdata digit = Rdata.of(new byte[] {1, (byte) ('0' + text)});
      return RecordSets.of(
          List.of(
              new RecordSet(RecordType.A, ttlSeconds(), addresses),
              RecordSet.of(RecordType.TXT, TTL_SECONDS, digit)));
    }

    String yaml() {
      String pool =
          ", dynamic: {pools: {main: {values: [%s]}}, rules: [{pool: main}]}"
              .formatted(addresses("{value: %s}"));
      return "[{type: A, ttl: %d, values: [%s]%s}, {type: TXT, ttl: %d, value: '%d'}]"
          .formatted(ttlSeconds(), addresses("%s"), isPool ? pool : "", TTL_SECONDS, text);
    }

    private String addresses(String form) {
      return backends().stream()
          .map(backend -> form.formatted("127.9.0." + (backend + 1)))
          .collect(Collectors.joining(", "));
    }
  }

  private final Timeline timeline;
  private final SeededRandom random;
  private final List<String> planners;
  private final AsWantedOrListed judge;

  /// All versions of the files, by their numbers.
  private final List<SortedMap<DomainName, Entry>> versions = new ArrayList<>();

  private final Map<SortedMap<DomainName, Entry>, DirectoryContents> parsed = new HashMap<>();
  private final Map<DomainName, Integer> changedIn = new HashMap<>();
  private final Map<String, Integer> delivered = new HashMap<>();
  private final Set<Integer> down = new HashSet<>();
  private Set<Integer> drained = Set.of();
  private boolean isFinal;

  public PlanSources(
      Timeline timeline, ProcessBehaviour behaviour, SeededRandom random, Tally tally) {
    this.timeline = timeline;
    this.random = random;
    this.planners = PLANNERS.subList(0, random.happens(0.6) ? 2 : 1);
    this.judge =
        new AsWantedOrListed(
            SimulatedNames.RECONCILED,
            SimulatedNames.RECONCILED_NAMES,
            planners,
            behaviour.isAtomic(),
            tally);
    SortedMap<DomainName, Entry> first = new TreeMap<>();
    SimulatedNames.RECONCILED_NAMES.forEach(owner -> first.put(owner, Entry.draw(random)));
    write(first);
  }

  public AsWantedOrListed judge() {
    return judge;
  }

  boolean hasPlanner(String name) {
    return planners.contains(name);
  }

  /// A copy of the files as they were this many edits ago, or of the first ones.
  SortedMap<DomainName, Entry> files(int editsAgo) {
    return new TreeMap<>(versions.get(Math.max(0, versions.size() - 1 - editsAgo)));
  }

  /// Replaces the files.
  void write(SortedMap<DomainName, Entry> files) {
    int number = versions.size();
    for (DomainName owner : SimulatedNames.RECONCILED_NAMES) {
      if (number == 0 || !Objects.equals(files.get(owner), versions.getLast().get(owner))) {
        changedIn.put(owner, number);
      }
    }
    versions.add(files);
    for (String planner : planners) {
      timeline.after(
          random.skewed(0, MAX_DELAY_MICROS),
          "files delivered",
          () -> delivered.merge(planner, number, Math::max));
    }
    updateDesiredStates();
  }

  /// Gives every planner the newest files. From here on planners do not restart, because a restart
  /// would make up for a change that they have missed.
  public void finish() {
    planners.forEach(planner -> delivered.put(planner, versions.size() - 1));
    isFinal = true;
  }

  boolean isFinal() {
    return isFinal;
  }

  /// The number of the files in this planner's directory.
  int delivered(String planner) {
    return delivered.getOrDefault(planner, 0);
  }

  /// Lets a healthy backend fail, or a failed one recover.
  void toggle(int backend) {
    if (!down.remove(backend)) {
      down.add(backend);
    }
    updateFacts();
  }

  /// Follows the drains of the store. Only those of the reconciled zone count, and they have no
  /// end.
  public void carriedOut(State before, Request request, Step step) {
    if (before.drains() == step.state().drains()) {
      return;
    }
    drained =
        IntStream.range(0, FAILING)
            .filter(backend ->
                step.state().drains().byId().values().stream()
                    .anyMatch(drain ->
                        drain.scopes().contains(RECONCILED) && drain.holds(address(backend))))
            .boxed()
            .collect(Collectors.toSet());
    updateFacts();
  }

  private static Rdata address(int backend) {
    return Rdata.of(new byte[] {127, 9, 0, (byte) (backend + 1)});
  }

  Set<Integer> down() {
    return Set.copyOf(down);
  }

  /// The number of the backend that this check is for.
  static int backend(HealthCheck check) {
    return check.address().getAddress()[3] - 1;
  }

  private void updateFacts() {
    judge.areOut(Stream.concat(down.stream(), drained.stream()).map(PlanSources::address).toList());
  }

  private void updateDesiredStates() {
    for (DomainName owner : SimulatedNames.RECONCILED_NAMES) {
      List<Optional<RecordSets>> byFiles =
          versions.stream()
              .map(files -> Optional.ofNullable(files.get(owner)).map(it -> it.contents(Set.of())))
              .toList();
      judge.desiredStates(owner, byFiles, changedIn.get(owner));
    }
  }

  /// The directory of this planner, read by the product's parser.
  DirectoryContents directory(String planner) {
    return parsed.computeIfAbsent(versions.get(delivered(planner)), PlanSources::parse);
  }

  private static DirectoryContents parse(SortedMap<DomainName, Entry> files) {
    StringBuilder yaml = new StringBuilder();
    files.forEach((owner, entry) ->
        yaml.append(
            "%s: %s\n".formatted(owner.toString().replaceFirst("\\..*", ""), entry.yaml())));
    return new DirectoryContents(
        read(SimulatedNames.RECONCILED, yaml.toString()),
        SortedTable.<DomainName, DirectoryContents.Zone>empty()
            .plus(SimulatedNames.RECONCILED, new DirectoryContents.Zone(true, Optional.empty())),
        Optional.empty());
  }

  /// Reads the plan file of a zone with the product's parser.
  public static PlannedContents read(DomainName zone, String yaml) {
    try {
      Path directory = Files.createTempDirectory("holdfast-simulated-plans");
      Path file = Files.writeString(directory.resolve(zone + "yaml"), yaml);
      try {
        return PlanDirectory.read(directory);
      } finally {
        Files.delete(file);
        Files.delete(directory);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("the plan files cannot be written and read", e);
    }
  }
}
