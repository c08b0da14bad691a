package dev.holdfast.replica.heap;

import dev.holdfast.backend.CheckResult;
import dev.holdfast.backend.Reporter;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.protocol.state.Backend;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import java.util.ArrayList;
import java.util.List;

/// Divides a report of backends into the results of known checks, which are always admitted, and
/// those that need heap.
///
/// @param known the report without the results that need heap
/// @param bytes the most that the whole report adds to the planner's stored one
record ReportQuota(Command.ReportBackends known, boolean needsHeap, long bytes) {

  /// The pools and addresses of a known check may grow to this many bytes without needing room.
  private static final long USUAL_DETAILS = 4_096;

  /// A check with a verdict is known to this many planners, so planners can restart in a full
  /// store.
  private static final int USUAL_PLANNERS = 3;

  /// @param isWithinShare whether the reports of the caller may still grow
  static ReportQuota of(Command.ReportBackends report, State state, boolean isWithinShare) {
    List<Backend> known = new ArrayList<>();
    long bytes = 0;
    SortedTable<String, CheckResult> stored = state.backends().resultsOf(report.planner());
    for (Backend backend : report.backends()) {
      long details = HeapSizes.details(backend.pools(), backend.found());
      CheckResult last = stored.get(backend.check());
      boolean isKnown;
      if (last == null) {
        bytes += HeapSizes.result(backend.check()) + HeapSizes.reservationForProblem("") + details;
        isKnown = details <= USUAL_DETAILS && lacksPlanners(backend.check(), state);
      } else {
        long more = details - HeapSizes.details(last.pools(), last.found());
        bytes += Math.max(0, more);
        isKnown = more <= 0 || (isWithinShare && details <= USUAL_DETAILS);
      }
      if (isKnown) {
        known.add(backend);
      }
    }
    return known.size() == report.backends().size()
        ? new ReportQuota(report, false, bytes)
        : new ReportQuota(
            new Command.ReportBackends(report.planner(), known, false, true, report.removed()),
            true,
            bytes);
  }

  String caller() {
    return Reporter.of(known.planner()).caller();
  }

  private static boolean lacksPlanners(String check, State state) {
    return state.verdicts().byCheck().containsKey(check)
        && state.backends().results(check, state.clock()).size() < USUAL_PLANNERS;
  }
}
