package dev.holdfast.protocol.reports;

import dev.holdfast.backend.BackendReports;
import dev.holdfast.backend.CheckResult;
import dev.holdfast.backend.PlannerReport;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.protocol.state.Backend;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Transition;
import dev.holdfast.protocol.verdicts.Voting;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// ReportBackends.
public final class BackendTransitions {

  private BackendTransitions() {}

  /// Replaces or changes the planner's last report, and removes those that have expired. A planner
  /// without backends has no report.
  public static Transition reportBackends(State state, Command.ReportBackends command) {
    Instant now = state.clock();
    BackendReports reports = state.backends().withoutExpired(now);
    if (command.unchanged()) {
      return repeat(state, reports, command);
    }
    SortedTable<String, CheckResult> earlier = reports.resultsOf(command.planner());
    SortedMap<String, CheckResult> sent = new TreeMap<>();
    int changed = 0;
    for (Backend backend : command.backends()) {
      Optional<CheckResult> last = Optional.ofNullable(earlier.get(backend.check()));
      boolean isDown = !backend.problem().isEmpty();
      boolean isSame = last.filter(result -> result.isDown() == isDown).isPresent();
      Instant since = isSame ? last.get().since() : now;
      CheckResult result =
          new CheckResult(
              backend.problem(), backend.weight(), backend.pools(), since, backend.found());
      // Nodes find changes by identity. A whole report repeats most results, while a planner waits
      // for the agreed result of each backend in a part.
      sent.put(
          backend.check(), command.isPart() ? result : last.filter(result::equals).orElse(result));
      changed += last.map(CheckResult::isDown).orElse(false) == isDown ? 0 : 1;
    }
    SortedTable<String, CheckResult> results =
        command.isPart() ? changed(earlier, sent, command.removed()) : SortedTable.copyOf(sent);
    if (results.size() > state.most(Limit.CHECKS)) {
      return Transition.refused(
          state,
          new Refusal.TooManyChecks(command.planner(), state.most(Limit.CHECKS), results.size()));
    }
    BackendReports after =
        results.isEmpty()
            ? reports.without(command.planner())
            : reports.with(command.planner(), new PlannerReport(now, results, command.isPart()));
    long most = state.most(Limit.PLANNERS);
    return after.byPlanner().size() > most
        ? Transition.refused(state, new Refusal.TooManyPlanners(most, after.byPlanner().size()))
        : counted(state.with(after), command, earlier, changed);
  }

  private static Transition counted(
      State state,
      Command.ReportBackends command,
      SortedTable<String, CheckResult> earlier,
      int changed) {
    Voting.Result result = Voting.afterReport(state, command, earlier);
    return Transition.of(result.state(), new Outcome.BackendsReported(changed + result.turned()));
  }

  private static SortedTable<String, CheckResult> changed(
      SortedTable<String, CheckResult> earlier,
      SortedMap<String, CheckResult> sent,
      List<String> removed) {
    SortedTable<String, CheckResult> results =
        earlier.plusAll(List.copyOf(sent.keySet()), List.copyOf(sent.values()));
    for (String check : removed) {
      results = results.minus(check);
    }
    return results;
  }

  private static Transition repeat(
      State state, BackendReports reports, Command.ReportBackends command) {
    String planner = command.planner();
    return reports
        .find(planner)
        .map(last -> new PlannerReport(state.clock(), last.results(), last.isInParts()))
        .map(report ->
            counted(state.with(reports.with(planner, report)), command, report.results(), 0))
        .orElseGet(() -> Transition.refused(state, new Refusal.NoBackendReport(planner)));
  }
}
