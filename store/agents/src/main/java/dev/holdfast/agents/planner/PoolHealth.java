package dev.holdfast.agents.planner;

import dev.holdfast.agents.health.HealthCheck;
import dev.holdfast.agents.health.HealthChecks;
import dev.holdfast.agents.health.PooledRecordSet;
import dev.holdfast.agents.health.PooledRecordSet.Selection;
import dev.holdfast.agents.planfile.PlannedContents;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.record.DomainName;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Chooses the addresses of pools by the health of their backends, and notices when the choice
/// changes.
///
/// The planner reports its checks to the store, and follows what most planners report. So all
/// planners choose the same addresses.
final class PoolHealth implements AutoCloseable {

  /// The pause after the store has refused a change of addresses.
  static final Duration PAUSE = Duration.ofMinutes(1);

  /// How often an unchanged report is repeated. The store uses a report for a minute, so a planner
  /// that restarts has time for its first checks.
  static final Duration REPORT_INTERVAL = Duration.ofSeconds(15);

  /// The same while other planners see some backends in another way: one of them may complete a
  /// majority at any time.
  static final Duration REPORT_INTERVAL_APART = Duration.ofSeconds(1);

  /// How long another planner may have newer files before this one gives up for [#PAUSE]. Planners
  /// do not read new files at the same moment.
  static final Duration MOST_DELAY_OF_FILES = Duration.ofSeconds(15);

  private static final Duration LOOK_AT_FILES_AGAIN = Duration.ofSeconds(1);

  private static final Duration PAUSE_AFTER_FAILED_REPORT = Duration.ofSeconds(5);

  private static final Logger log = LoggerFactory.getLogger(PoolHealth.class);

  private static final Results NOTHING = new Results(Set.of(), Map.of(), Map.of());

  private final HealthChecks checks;
  private final InstantSource clock;
  private final ReportSender sender;
  private Files files = new Files(Set.of(), SortedTable.empty());
  private Optional<PlannedContents> followed = Optional.empty();
  private Set<HealthCheck> followedChecks = Set.of();
  private Results reported = NOTHING;
  private Set<HealthCheck> down = Set.of();
  private Map<HealthCheck, Integer> weights = Map.of();
  private Instant nextReport = Instant.MIN;
  private Instant nextTry = Instant.MIN;
  private Instant pausedUntil = Instant.MIN;
  private Optional<Instant> behindSince = Optional.empty();

  /// The last warning of each endpoint.
  private final Map<DomainName, Set<String>> warnings = new HashMap<>();

  /// The owners of the pools in force, by the checks that decide over them.
  private final Map<HealthCheck, Set<DomainName>> owners = new HashMap<>();

  /// The names of the pools that have each backend; empty until they are needed.
  private Map<HealthCheck, SortedSet<String>> poolNames = Map.of();

  /// The endpoints in force that may not fit the last reported results. The others need no look.
  private final Set<DomainName> suspects = new HashSet<>();

  /// What the newest files have to do with health checks.
  private record Files(
      Set<HealthCheck> checks, SortedTable<DomainName, List<PooledRecordSet>> pools) {

    List<PooledRecordSet> pooled() {
      return pools.values().stream().flatMap(List::stream).toList();
    }
  }

  /// @param checks those with a result
  /// @param problems why backends are down
  /// @param weights that backends report
  record Results(
      Set<HealthCheck> checks,
      Map<HealthCheck, String> problems,
      Map<HealthCheck, Integer> weights) {}

  PoolHealth(HealthChecks checks, InstantSource clock) {
    this.checks = checks;
    this.clock = clock;
    this.sender = new ReportSender(checks, clock);
  }

  /// Reports the results of the checks when they have changed, and at intervals. Only reported
  /// results are used.
  void report(Proposals store) {
    Results results = results();
    Instant now = clock.instant();
    boolean isDue = !results.equals(reported) || !now.isBefore(nextReport);
    if (results.checks().isEmpty() || !isDue || now.isBefore(nextTry)) {
      return;
    }
    Optional<Proposals.Agreement> agreed = sender.send(store, results, poolNames());
    if (agreed.isPresent()) {
      adopt(agreed.get(), results.checks());
      reported = results;
      nextReport = now.plus(isAgreed(results) ? REPORT_INTERVAL : REPORT_INTERVAL_APART);
    } else {
      nextTry = now.plus(PAUSE_AFTER_FAILED_REPORT);
    }
  }

  /// The only method that another thread may call.
  void reportIfOverdue(Proposals store) {
    sender.sendIfOverdue(store);
  }

  /// Waits until a check has another result, but no longer than `longest`.
  ///
  /// @return whether one has since the last call
  boolean awaitChange(Duration longest) throws InterruptedException {
    return checks.awaitChange(longest);
  }

  private boolean isAgreed(Results own) {
    return own.checks().stream()
        .allMatch(check -> own.problems().containsKey(check) == down.contains(check));
  }

  private Map<HealthCheck, SortedSet<String>> poolNames() {
    if (poolNames.isEmpty()) {
      List<PooledRecordSet> pooled = new ArrayList<>(files.pooled());
      followed
          .filter(last -> !last.pools().equals(files.pools()))
          .ifPresent(last -> pooled.addAll(last.pooled()));
      poolNames = ReportedBackends.pools(pooled);
    }
    return poolNames;
  }

  private void adopt(Proposals.Agreement agreed, Set<HealthCheck> reportedNow) {
    Set<HealthCheck> downBefore = down;
    Map<HealthCheck, Integer> weightsBefore = weights;
    down = new HashSet<>();
    weights = new HashMap<>();
    for (HealthCheck check : reportedNow) {
      String name = ReportedBackends.name(check);
      if (agreed.down().contains(name)) {
        down.add(check);
      }
      if (agreed.weights().containsKey(name)) {
        weights.put(check, agreed.weights().get(name));
      }
      if (downBefore.contains(check) != down.contains(check)
          || !Objects.equals(weightsBefore.get(check), weights.get(check))) {
        suspects.addAll(owners.getOrDefault(check, Set.of()));
      }
    }
  }

  /// Reports again, for a plan whose generation has been drawn. If other planners report something
  /// new after this, their plan has a greater generation, so this one cannot undo it.
  void renew(Proposals store) {
    reported = NOTHING;
    nextTry = Instant.MIN;
    report(store);
  }

  /// The results for new files count once all of them are known, and delay no others.
  private Results results() {
    Set<HealthCheck> finished = new HashSet<>();
    for (Set<HealthCheck> some : List.of(files.checks(), followedChecks)) {
      if (checks.down(some).isPresent()) {
        finished.addAll(some);
      }
    }
    return new Results(finished, checks.problems(), checks.weights());
  }

  /// Checks the backends of new contents of the files from here on. Those of the contents in force
  /// are checked as well.
  void check(PlannedContents contents) {
    if (contents.pools().equals(files.pools())) {
      return;
    }
    files = new Files(contents.checks(), contents.pools());
    checks.name(files.pooled());
    poolNames = Map.of();
    watch();
  }

  /// As [#choose], for new contents of the files.
  Optional<PlannedContents> chooseForFiles(PlannedContents contents) {
    check(contents);
    return choose(contents);
  }

  /// `contents` with the addresses to publish; empty until the health of all backends is known.
  Optional<PlannedContents> choose(PlannedContents contents) {
    return down(contents.checks()).map(contents.withWeights(weights)::withoutDown);
  }

  /// Those of `some` whose backends are down for most planners; empty until this planner has
  /// reported all of them.
  private Optional<Set<HealthCheck>> down(Collection<HealthCheck> some) {
    return reported.checks().containsAll(some)
        ? Optional.of(some.stream().filter(down::contains).collect(Collectors.toSet()))
        : Optional.empty();
  }

  private void watch() {
    Set<HealthCheck> all = new HashSet<>(files.checks());
    all.addAll(followedChecks);
    checks.watch(all);
  }

  /// Whether the health of some backends is not known yet of those that were last to be checked.
  boolean isWaiting() {
    return down(files.checks()).isEmpty();
  }

  /// Takes these contents as those in force.
  void follow(PlannedContents contents) {
    behindSince = Optional.empty();
    boolean samePools = followed.filter(last -> last.pools() == contents.pools()).isPresent();
    // Contents without pools need no memory.
    followed = Optional.of(contents).filter(last -> !last.pools().isEmpty());
    if (!samePools) {
      owners.clear();
      poolNames = Map.of();
      for (PooledRecordSet set : contents.pooled()) {
        set.checks()
            .forEach(check -> owners.computeIfAbsent(check, _ -> new HashSet<>()).add(set.owner()));
      }
      followedChecks = Set.copyOf(owners.keySet());
      suspects.clear();
      suspects.addAll(contents.pools().keySet());
      warnings.keySet().retainAll(suspects);
      watch();
    }
  }

  /// The endpoints in force at which other addresses are to be published by now; empty if there are
  /// none.
  Optional<PlannedContents> outdated() {
    if (suspects.isEmpty() || followed.isEmpty()) {
      return Optional.empty();
    }
    PlannedContents contents = followed.get().only(suspects).withWeights(weights);
    Optional<Set<HealthCheck>> now = down(contents.checks());
    now.ifPresent(backends -> logWarnings(contents, backends));
    if (now.isEmpty() || clock.instant().isBefore(pausedUntil)) {
      return Optional.empty();
    }
    suspects.removeIf(owner -> contents.isWithoutDown(owner, now.get()));
    return suspects.isEmpty() ? Optional.empty() : Optional.of(contents.only(suspects));
  }

  private void logWarnings(PlannedContents contents, Set<HealthCheck> backends) {
    contents
        .pools()
        .forEach((owner, sets) -> {
          Set<String> now =
              sets.stream()
                  .map(set -> set.select(backends))
                  .map(Selection::warning)
                  .flatMap(Optional::stream)
                  .collect(Collectors.toSet());
          Set<String> before = now.isEmpty() ? warnings.remove(owner) : warnings.put(owner, now);
          now.stream()
              .filter(warning -> before == null || !before.contains(warning))
              .sorted()
              .forEach(log::warn);
        });
  }

  /// Called while another planner has newer files. Lets [#outdated] return nothing for a moment.
  ///
  /// @return whether that has lasted too long
  boolean hasWaitedForFiles() {
    Instant now = clock.instant();
    Instant since = behindSince.orElse(now);
    behindSince = Optional.of(since);
    pausedUntil = now.plus(LOOK_AT_FILES_AGAIN);
    return now.isAfter(since.plus(MOST_DELAY_OF_FILES));
  }

  /// Lets [#outdated] return nothing for a while.
  void pause() {
    pausedUntil = clock.instant().plus(PAUSE);
  }

  @Override
  public void close() {
    checks.close();
  }
}
