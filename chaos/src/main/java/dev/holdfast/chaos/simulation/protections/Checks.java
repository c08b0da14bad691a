package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.agents.health.PoolHealth;
import dev.holdfast.backend.CheckResult;
import dev.holdfast.backend.Reporter;
import dev.holdfast.chaos.simulation.single.Store;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.protocol.state.Backend;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.wanted.HealthCheck;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/// Runs the checks and lookups of one planner against the [World], and reports their changes, as
/// the product's planner does. One exchange stands for a whole series of `rise` or `fall` checks.
final class Checks implements PoolHealth {
  /// @param began the store's revision before the first of the equal checks
  /// @param isTentative whether there have been fewer than `rise` successes
  record Result(BackendResult finding, long began, boolean isTentative) {}

  private static final Duration RENEWAL = Duration.ofSeconds(15);

  /// Keys are costly to make, so all runs share them.
  private static final Map<HealthCheck, Probe> PROBES = new ConcurrentHashMap<>();

  private static final Map<Probe, String> KEYS = new ConcurrentHashMap<>();

  private static final Map<String, Probe> BY_KEY = new ConcurrentHashMap<>();

  private final Reporter planner;
  private final World world;
  private final Store store;
  private final Judges judges;
  private final Runnable beforeWrite;
  private final Map<Probe, Result> results = new LinkedHashMap<>();
  private SortedTable<DomainName, List<Checked>> asked = SortedTable.empty();
  private Set<Probe> probes = Set.of();
  private Instant renewAt = Instant.MIN;
  private boolean isStarting;
  private boolean hasJustWoken;

  Checks(Reporter planner, World world, Store store, Judges judges, Runnable beforeWrite) {
    this.planner = planner;
    this.world = world;
    this.store = store;
    this.judges = judges;
    this.beforeWrite = beforeWrite;
  }

  /// The first report has only the backends that work, because one success is a result and one
  /// failure is not.
  void startSlowly() {
    isStarting = true;
  }

  /// The next report has the results from before the pause.
  void wake() {
    hasJustWoken = true;
  }

  /// Whether a check has no result yet, so that the next exchange has something to report.
  boolean haveNewProbes() {
    return !results.keySet().containsAll(probes);
  }

  @Override
  public void check(SortedTable<DomainName, List<Checked>> all) {
    if (all != asked) {
      asked = all;
      probes =
          all.values().stream()
              .flatMap(List::stream)
              .flatMap(it -> it.definition().checks().stream())
              .map(check -> PROBES.computeIfAbsent(check, Checks::prepare))
              .collect(Collectors.toCollection(LinkedHashSet::new));
      results.keySet().retainAll(probes);
    }
  }

  private static Probe prepare(HealthCheck check) {
    Probe probe = Probe.of(check);
    KEYS.put(probe, check.key());
    BY_KEY.put(check.key(), probe);
    return probe;
  }

  /// The store's name for a check that some planner has run.
  static String key(Probe probe) {
    return KEYS.get(probe);
  }

  static Probe probe(String key) {
    return BY_KEY.get(key);
  }

  @Override
  public void exchange() {
    if (probes.isEmpty()) {
      return;
    }
    if (!hasJustWoken) {
      probes.forEach(this::run);
      isStarting = false;
    }
    hasJustWoken = false;
    report();
  }

  private void run(Probe probe) {
    BackendResult finding = world.seenBy(planner.caller(), probe, judges.view());
    Result last = results.get(probe);
    boolean stands =
        last != null && !last.isTentative && last.finding.equals(finding) && counts(probe);
    if (!stands && !(isStarting && finding.isDown())) {
      results.put(
          probe, new Result(finding, store.state().revision(), isStarting && probe.rise() > 1));
    }
  }

  /// The server returns to a planner which of its results have not counted.
  private boolean counts(Probe probe) {
    State state = store.state();
    CheckResult stored = state.backends().resultsOf(planner.key()).get(key(probe));
    return stored == null || state.verdicts().counts(planner.key(), key(probe), stored);
  }

  private void report() {
    Map<Probe, Result> stored = world.reports().of(planner);
    Map<Probe, Result> changed = new LinkedHashMap<>();
    results.forEach((probe, result) -> {
      if (!result.equals(stored.get(probe))) {
        changed.put(probe, result);
      }
    });
    List<Probe> removed = stored.keySet().stream().filter(it -> !probes.contains(it)).toList();
    if (!changed.isEmpty()
        || !removed.isEmpty()
        || !results.isEmpty() && !world.now().isBefore(renewAt)) {
      beforeWrite.run();
      send(judges, new Reports.Part(planner, changed, removed));
      renewAt = world.now().plus(RENEWAL);
    }
  }

  static void send(Judges judges, Reports.Part part) {
    List<Backend> backends = new ArrayList<>();
    part.results().forEach((probe, result) -> backends.add(backend(probe, result)));
    judges.report(
        new Command.ReportBackends(
            part.planner().key(),
            backends,
            false,
            true,
            part.removed().stream().map(Checks::key).toList()),
        part);
  }

  private static Backend backend(Probe probe, Result result) {
    return new Backend(
        key(probe),
        result.finding.isDown() ? "no answer" : "",
        0,
        List.of(),
        probe.isOfName()
            ? Optional.of(result.finding.addresses().stream().map(Catalogue::bytes).toList())
            : Optional.empty(),
        result.began,
        result.isTentative);
  }

  /// The simulation decides when the next exchange happens.
  @Override
  public void awaitChange(Duration longest) {}

  @Override
  public Optional<String> trouble() {
    return Optional.empty();
  }

  @Override
  public void close() {}
}
