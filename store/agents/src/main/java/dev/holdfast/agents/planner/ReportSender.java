package dev.holdfast.agents.planner;

import dev.holdfast.agents.health.HealthCheck;
import dev.holdfast.agents.health.HealthChecks;
import dev.holdfast.client.HoldfastException;
import dev.holdfast.v1.BackendReport;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends a planner's reports of backends, also from a second thread while the planner is busy.
///
/// A large zone takes longer to read or to plan than the store keeps a report. Planners with the
/// same files are busy at the same time, and a minority would then decide over the backends.
final class ReportSender {

  /// Longer than [PoolHealth#REPORT_INTERVAL], and a third of the time that a report counts.
  static final Duration OVERDUE = Duration.ofSeconds(20);

  private static final Logger log = LoggerFactory.getLogger(ReportSender.class);

  private final HealthChecks checks;
  private final InstantSource clock;
  private Set<HealthCheck> backends = Set.of();
  private Map<HealthCheck, SortedSet<String>> pools = Map.of();
  private Instant overdue = Instant.MAX;
  private String trouble = "";

  /// The report that the store has; empty if that is unknown.
  private List<BackendReport> stored = List.of();

  ReportSender(HealthChecks checks, InstantSource clock) {
    this.checks = checks;
    this.clock = clock;
  }

  /// @param pools the names of the pools that have each backend
  /// @return empty after a failure, which is logged
  synchronized Optional<Proposals.Agreement> send(
      Proposals store, PoolHealth.Results results, Map<HealthCheck, SortedSet<String>> pools) {
    this.backends = results.checks();
    this.pools = pools;
    List<BackendReport> report =
        ReportedBackends.of(backends, results.problems(), results.weights(), pools);
    boolean unchanged = report.equals(stored);
    // A call that fails may have replaced the report.
    stored = List.of();
    try {
      Proposals.Agreement agreed = store.reportBackends(report, unchanged);
      stored = report;
      overdue = clock.instant().plus(OVERDUE);
      trouble = "";
      return Optional.of(agreed);
    } catch (HoldfastException failure) {
      if (!trouble.equals(failure.getMessage())) {
        trouble = failure.getMessage();
        log.warn("The health of backends could not be reported. {}", trouble);
      }
      return Optional.empty();
    }
  }

  /// Sends the current results for the backends of the last report, if that is old. The response is
  /// dropped: the planner's addresses must not change in the middle of a comparison.
  synchronized void sendIfOverdue(Proposals store) {
    if (clock.instant().isBefore(overdue)) {
      return;
    }
    Set<HealthCheck> checked =
        backends.stream()
            .filter(backend -> checks.down(Set.of(backend)).isPresent())
            .collect(Collectors.toSet());
    if (!checked.isEmpty()) {
      var _ =
          send(store, new PoolHealth.Results(checked, checks.problems(), checks.weights()), pools);
    }
  }
}
