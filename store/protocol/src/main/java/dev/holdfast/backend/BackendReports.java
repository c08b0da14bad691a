package dev.holdfast.backend;

import dev.holdfast.collection.SortedTable;
import java.time.Instant;
import java.util.Comparator;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.pcollections.TreePMap;

/// The newest reports of all planners, by [Reporter#key].
public record BackendReports(TreePMap<String, PlannerReport> byPlanner) {

  public static final BackendReports NONE = new BackendReports(TreePMap.empty());

  public Optional<PlannerReport> find(String planner) {
    return Optional.ofNullable(byPlanner.get(planner));
  }

  public BackendReports with(String planner, PlannerReport report) {
    return new BackendReports(byPlanner.plus(planner, report));
  }

  public BackendReports without(String planner) {
    return new BackendReports(byPlanner.minus(planner));
  }

  public BackendReports withoutExpired(Instant now) {
    TreePMap<String, PlannerReport> left = byPlanner;
    for (Map.Entry<String, PlannerReport> report : byPlanner.entrySet()) {
      left = report.getValue().isExpired(now) ? left.minus(report.getKey()) : left;
    }
    return left == byPlanner ? this : new BackendReports(left);
  }

  /// The results for one check that count at `now`, by planner.
  ///
  /// Early releases store a report under the planner's name alone. After an upgrade, the same
  /// planner reports under its name and its caller, and its earlier result must not outvote the new
  /// one.
  public SortedMap<String, CheckResult> results(String check, Instant now) {
    TreeMap<String, CheckResult> results = new TreeMap<>();
    byPlanner.forEach((planner, report) -> {
      CheckResult result = report.results().get(check);
      if (result != null && !report.isExpired(now)) {
        results.put(planner, result);
      }
    });
    results
        .keySet()
        .removeIf(key -> Reporter.isAlsoKnownWithCaller(key, results.navigableKeySet()));
    return results;
  }

  /// The results of one planner by check; none if it has no report.
  public SortedTable<String, CheckResult> resultsOf(String planner) {
    return find(planner).map(PlannerReport::results).orElseGet(SortedTable::empty);
  }

  /// Whether some report has this check.
  public boolean has(String check) {
    return byPlanner.values().stream().anyMatch(report -> report.results().containsKey(check));
  }

  /// Whether a report that counts at `now` has this check.
  public boolean has(String check, Instant now) {
    return byPlanner.values().stream()
        .anyMatch(report -> !report.isExpired(now) && report.results().containsKey(check));
  }

  /// The checks of all reports that follow `check`, in their order.
  public Stream<String> checksAfter(String check) {
    return Stream.iterate(next(check), Optional::isPresent, last -> next(last.orElseThrow()))
        .map(Optional::orElseThrow);
  }

  private Optional<String> next(String check) {
    return byPlanner.values().stream()
        .map(report -> report.results().tailMap(check, false).keySet().iterator())
        .filter(Iterator::hasNext)
        .map(Iterator::next)
        .min(Comparator.naturalOrder());
  }

  /// Passes planner and check of each result that `after` has added, replaced or removed to
  /// `visitor`. Costs as much as the two differ.
  public void differences(BackendReports after, BiConsumer<String, String> visitor) {
    Set<String> planners = new TreeSet<>(byPlanner.keySet());
    planners.addAll(after.byPlanner.keySet());
    for (String planner : planners) {
      resultsOf(planner)
          .differences(after.resultsOf(planner), (check, _, _) -> visitor.accept(planner, check));
    }
  }
}
