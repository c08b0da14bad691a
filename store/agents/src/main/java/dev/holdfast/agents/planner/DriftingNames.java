package dev.holdfast.agents.planner;

import dev.holdfast.contract.LogLimit;
import dev.holdfast.drift.Drift;
import dev.holdfast.record.DomainName;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The names that differed from their desired state when they were last compared, and when to
/// compare each again. New drift is logged and handed to the [DriftReport]. Any thread may call any
/// method.
final class DriftingNames {

  /// A plan can be abandoned or overtaken without any change of the live contents, so no watch
  /// shows that.
  private static final Duration SOON = Duration.ofSeconds(2);

  /// Each attempt to propose may open a plan and add to the audit log.
  private static final Duration AFTER_REFUSAL = Duration.ofSeconds(10);

  /// For causes that end with a change of the files or the live contents.
  private static final Duration SELDOM = Duration.ofMinutes(1);

  /// How many of the names that wait for one plan are compared [#SOON]. The others rest until one
  /// of these stops waiting, or for as long as settled names do.
  static final int SAMPLE = 50;

  /// A rollback can leave a hundred thousand names changed manually.
  private static final int LINES_PER_MINUTE = 100;

  private static final Logger log = LoggerFactory.getLogger(DriftingNames.class);

  private record Due(Instant at, DomainName owner) {}

  /// @param awaited the plan that is all that the name lacks
  private record Unsettled(
      Due due,
      Optional<Drift> drift,
      Optional<Long> ownPlan,
      Optional<Long> awaited,
      boolean isWaiting) {

    Unsettled with(Due next) {
      return new Unsettled(next, drift, ownPlan, awaited, isWaiting);
    }
  }

  /// The names that wait for one plan.
  private static final class Waiters {
    int sampled;
    Set<DomainName> resting = new HashSet<>();
  }

  private final InstantSource clock;
  private final DriftReport report;
  private final Map<DomainName, Unsettled> unsettled = new HashMap<>();
  private final NavigableSet<Due> schedule =
      new TreeSet<>(Comparator.comparing(Due::at).thenComparing(Due::owner));

  /// By generation, how many names wait for each plan of this planner.
  private final NavigableMap<Long, Integer> ownPlans = new TreeMap<>();

  private final Map<Long, Waiters> waiters = new HashMap<>();

  private final LogLimit warnings;

  DriftingNames(InstantSource clock, DriftReport report) {
    this.clock = clock;
    this.report = report;
    this.warnings = LogLimit.of(LINES_PER_MINUTE, Duration.ofMinutes(1), clock);
  }

  synchronized void put(DomainName owner, ReconcileResult decision) {

    Optional<Long> awaited =
        decision.action() instanceof ReconcileResult.Action.Await(long plan, _)
                && decision.drift().isEmpty()
            ? Optional.of(plan)
            : Optional.empty();
    Unsettled before = unsettled.remove(owner);
    if (before != null) {
      schedule.remove(before.due());
      before.awaited().ifPresent(plan -> removeWaiter(plan, owner, awaited));
      before
          .ownPlan()
          .ifPresent(
              plan -> ownPlans.computeIfPresent(plan, (_, names) -> names == 1 ? null : names - 1));
    }
    if (!decision.isSettled()) {
      Duration pause = awaited.map(plan -> addWaiter(plan, owner)).orElseGet(() -> pause(decision));
      Due due = new Due(clock.instant().plus(pause), owner);
      Optional<Long> ownPlan =
          decision.action() instanceof ReconcileResult.Action.Await(long plan, boolean isOwn)
                  && isOwn
              ? Optional.of(plan)
              : Optional.empty();
      ownPlan.ifPresent(plan -> ownPlans.merge(plan, 1, Integer::sum));
      unsettled.put(
          owner, new Unsettled(due, decision.drift(), ownPlan, awaited, decision.isWaiting()));
      schedule.add(due);
    }
    Optional<Drift> was = before == null ? Optional.empty() : before.drift();
    if (!was.equals(decision.drift())) {
      report.put(owner, decision.drift());
      decision
          .drift()
          .ifPresent(drift -> warn("%s %s. %s.".formatted(owner, words(drift), drift.detail())));
    }
  }

  /// Returns the time until the name's next comparison.
  private Duration addWaiter(long plan, DomainName owner) {
    Waiters names = waiters.computeIfAbsent(plan, _ -> new Waiters());
    if (names.sampled < SAMPLE) {
      names.sampled++;
      return SOON;
    }
    names.resting.add(owner);
    return Planner.FULL_COMPARISON_PAUSE;
  }

  /// @param next the plan for which the name waits from here on
  private void removeWaiter(long plan, DomainName owner, Optional<Long> next) {
    Waiters names = waiters.get(plan);
    if (names.resting.remove(owner)) {
      return;
    }
    names.sampled--;
    if (!next.equals(Optional.of(plan))) {
      wake(names);
    }
    if (names.sampled == 0 && names.resting.isEmpty()) {
      waiters.remove(plan);
    }
  }

  private void wake(Waiters names) {
    Instant soon = clock.instant().plus(SOON);
    for (DomainName owner : names.resting) {
      Unsettled found = unsettled.get(owner);
      Due due = new Due(soon, owner);
      schedule.remove(found.due());
      schedule.add(due);
      unsettled.put(owner, found.with(due));
    }
    names.sampled += names.resting.size();
    names.resting = new HashSet<>();
  }

  private Duration pause(ReconcileResult decision) {
    if (decision.drift().isEmpty() || !(decision.action() instanceof ReconcileResult.Action.None)) {
      return SOON;
    }
    return switch (decision.drift().get().cause()) {
      // No watch shows that a name is given back. Very many names must not crowd out the others.
      case CHANGED_BY_HAND -> unsettled.size() < Proposer.BATCH ? SOON : SELDOM;
      case NOT_PROPOSED, HEALTH_UNKNOWN, NEWER_FILES, LOOKUP_FAILED, REMOVAL_LIMITED ->
          AFTER_REFUSAL;
      case FILE_ERROR -> SELDOM;
    };
  }

  private static String words(Drift drift) {
    return drift.cause() == Drift.Cause.CHANGED_BY_HAND
        ? "was changed manually, and stays so until the files change that record set or the name is given back"
        : "differs from its plan files";
  }

  private void warn(String line) {
    if (warnings.next().isPresent()) {
      log.warn("{}", line);
    } else if (warnings.suppressed() == 1) {
      log.warn("Further drift warnings are suppressed for a minute. 'holdfast drift' lists them.");
    }
  }

  /// Up to `most` names that are to be compared again. They stay due until they have a new
  /// [ReconcileResult].
  synchronized List<DomainName> due(int most) {
    Instant now = clock.instant();
    return schedule.stream()
        .takeWhile(due -> !due.at().isAfter(now))
        .limit(most)
        .map(Due::owner)
        .toList();
  }

  /// The names that wait for a plan, or for the store to accept one.
  synchronized List<DomainName> waiting() {
    List<DomainName> names = new ArrayList<>();
    unsettled.forEach((owner, found) -> {
      if (found.isWaiting()) {
        names.add(owner);
      }
    });
    return names;
  }

  /// The plans of this planner that names wait for, the oldest first.
  synchronized List<Long> ownPlans() {
    return List.copyOf(ownPlans.keySet());
  }

  synchronized boolean has(DomainName owner) {
    return unsettled.containsKey(owner);
  }
}
