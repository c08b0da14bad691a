package dev.holdfast.protocol.reports;

import dev.holdfast.access.Area;
import dev.holdfast.access.Role;
import dev.holdfast.backend.Reporter;
import dev.holdfast.backend.ReporterSession;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.drift.PlannerStatus.Drifting;
import dev.holdfast.drift.PlannerStatus.ZoneFiles;
import dev.holdfast.drift.Planners;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.sources.OldOrphanReports;
import dev.holdfast.protocol.sources.SourceBranches;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Transition;
import dev.holdfast.protocol.verdicts.Voting;
import dev.holdfast.record.DomainName;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;

/// ReportPlanner, ForgetPlanner.
public final class PlannerTransitions {

  private PlannerTransitions() {}

  public static Transition reportPlanner(State state, Command.ReportPlanner command) {
    Optional<PlannerStatus> last =
        Optional.ofNullable(state.planners().byKey().get(command.planner()));
    if (command.isPart() && last.isEmpty()) {
      return unknown(state, command.planner());
    }
    PlannerStatus status =
        new PlannerStatus(
            state.clock(),
            command.summary(),
            zones(last.map(PlannerStatus::zones).orElse(SortedTable.empty()), command, state),
            names(last.map(PlannerStatus::names).orElse(SortedTable.empty()), command, state));
    Planners after = withoutReplaced(state, command.planner(), status);
    long most = state.most(Limit.REPORTING_PLANNERS);
    if (after.byKey().size() > most) {
      after = withoutLongestSilent(after, state.clock());
    }
    if (after.byKey().size() > most) {
      return Transition.refused(
          state, new Refusal.TooManyPlannerReports(most, after.byKey().size()));
    }
    long mostEntries = state.most(Limit.PLANNER_ENTRIES);
    return after.entries() > mostEntries
        ? Transition.refused(state, new Refusal.TooManyPlannerEntries(mostEntries, after.entries()))
        : Transition.of(
            SourceBranches.afterReport(
                OldOrphanReports.withReports(state, after), command.planner()),
            new Outcome.PlannerReported());
  }

  private static SortedTable<DomainName, ZoneFiles> zones(
      SortedTable<DomainName, ZoneFiles> before, Command.ReportPlanner command, State state) {
    SortedTable<DomainName, ZoneFiles> zones = command.isPart() ? before : SortedTable.empty();
    for (DomainName zone : command.zonesGone()) {
      zones = zones.minus(zone);
    }
    for (Command.ReportedZone zone : command.zones()) {
      ZoneFiles was = before.get(zone.zone());
      boolean lasts = was != null && was.problem().isEmpty() == zone.problem().isEmpty();
      zones =
          zones.plus(
              zone.zone(),
              new ZoneFiles(
                  zone.problem(),
                  lasts ? was.since() : state.clock(),
                  was == null ? Optional.empty() : was.orphans()));
    }
    return zones;
  }

  private static SortedTable<DomainName, Drifting> names(
      SortedTable<DomainName, Drifting> before, Command.ReportPlanner command, State state) {
    SortedTable<DomainName, Drifting> names = command.isPart() ? before : SortedTable.empty();
    for (DomainName owner : command.resolved()) {
      names = names.minus(owner);
    }
    for (Command.ReportedDrift name : command.drifts()) {
      Drifting was = before.get(name.owner());
      names =
          names.plus(
              name.owner(), new Drifting(name.drift(), was == null ? state.clock() : was.since()));
    }
    return names;
  }

  /// All reports with this one, and without silent planners whose zones it has taken over. A
  /// planner in a container often comes back under another name.
  private static Planners withoutReplaced(State state, String key, PlannerStatus status) {
    Planners planners = state.planners().with(key, status);
    String caller = Reporter.of(key).caller();
    for (Map.Entry<String, PlannerStatus> other : planners.byKey().entrySet()) {
      boolean isSameCaller = Reporter.of(other.getKey()).caller().equals(caller);
      if (other.getValue().isSilent(state.clock())
          && other.getValue().zones().keySet().stream()
              .allMatch(zone ->
                  status.zones().containsKey(zone)
                      && (isSameCaller || plans(state, caller, zone)))) {
        planners = planners.without(other.getKey());
      }
    }
    return planners;
  }

  private static boolean plans(State state, String caller, DomainName zone) {
    return Permissions.judge(state, caller, Role.PLANNER, Area.zone(zone)).isEmpty();
  }

  /// Planners that are gone must not keep a running one from reporting.
  private static Planners withoutLongestSilent(Planners planners, Instant now) {
    return planners.byKey().entrySet().stream()
        .filter(planner -> planner.getValue().isSilent(now))
        .min(Comparator.comparing(planner -> planner.getValue().reportedAt()))
        .map(planner -> planners.without(planner.getKey()))
        .orElse(planners);
  }

  public static Transition forgetPlanner(State state, Command.ForgetPlanner command) {
    String key = command.planner();
    // A peer that has the same zones removes the report of a lost planner.
    boolean isLost =
        Optional.ofNullable(state.verdicts().voters().get(key))
            .filter(ReporterSession::isLost)
            .isPresent();
    if (!isLost && !state.planners().byKey().containsKey(key)) {
      return unknown(state, key);
    }
    State after = OldOrphanReports.withReports(state, state.planners().without(key));
    return Transition.of(
        Voting.dismissing(SourceBranches.afterForgetting(after, key), key),
        new Outcome.PlannerForgotten());
  }

  private static Transition unknown(State state, String planner) {
    return Transition.refused(state, new Refusal.NoSuchPlanner(planner));
  }
}
