package dev.holdfast.server.overview;

import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.AuditEntry;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Routine;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.call.MemberReports;
import dev.holdfast.server.drift.DriftScan;
import dev.holdfast.server.drift.WaitingNames;
import dev.holdfast.server.expiry.Expiries;
import dev.holdfast.server.refresh.NameConditions;
import dev.holdfast.server.translation.cluster.AuditMessages;
import dev.holdfast.server.translation.plan.PlanMessages;
import dev.holdfast.v1.GetOverviewResponse;
import dev.holdfast.v1.OperatorAction;
import dev.holdfast.v1.RecentChange;
import dev.holdfast.v1.RollBackRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Puts the overview together.
public final class Overview {

  private static final int PLAN_NAMES = 3;
  private static final int CHANGES = 10;
  private static final int REFUSALS = 30;

  /// The commands after which every answer and every rule is the same.
  private static final Set<String> PREPARING =
      Stream.of(
              Command.OpenPlan.class,
              Command.StageRecordSets.class,
              Command.SealPlan.class,
              Command.AbandonPlan.class,
              Command.CleanUp.class,
              Command.ClaimEnactment.class,
              Command.ReportEnactment.class,
              Command.ReportBackends.class,
              Command.ReportBackup.class,
              Command.ForgetPlanner.class,
              Command.JoinSource.class)
          .map(Class::getSimpleName)
          .collect(Collectors.toUnmodifiableSet());

  private Overview() {}

  public static GetOverviewResponse.Builder of(
      Viewer viewer,
      MemberReports members,
      NameConditions conditions,
      WaitingNames waiting,
      LostPlanners lost,
      Expiries expiries) {
    Concerns concerns = new Concerns();
    NameConcerns.add(viewer, conditions, concerns);
    new UpdateConcerns(viewer, concerns).add(members);
    DriftConcerns drift =
        new DriftConcerns(
            viewer,
            new DriftScan(
                waiting,
                NameConcerns.withoutListedHolds(conditions),
                viewer.state(),
                viewer.now(),
                Optional.empty()),
            concerns);
    new ControlConcerns(viewer, drift.scan().index(), concerns).add();
    drift.add();
    Participants participants = new Participants(viewer, concerns);
    GetOverviewResponse.Builder overview =
        GetOverviewResponse.newBuilder()
            .addAllPlanners(participants.planners(lost))
            .addAllNodes(participants.nodes(members))
            .addAllEnactors(participants.enactors(members))
            .addAllWaitingPlans(drift.waitingPlans())
            .addAllExpiries(ExpiryConcerns.add(viewer, expiries, concerns))
            .setPartial(!viewer.seesAll());
    if (viewer.seesAll()) {
      PrivateZoneConcerns.add(members, concerns);
      ReloadConcerns.add(members, concerns);
      SecondaryConcerns.add(members, viewer.now(), concerns);
      List<AuditEntry> newestFirst =
          List.copyOf(viewer.state().audit().entries().values()).reversed();
      overview.addAllChanges(changes(viewer, newestFirst));
      Instant anHourAgo = viewer.now().minus(Duration.ofHours(1));
      newestFirst.stream()
          .takeWhile(entry -> entry.at().isAfter(anHourAgo))
          .filter(Overview::hasUnusualRefusal)
          .limit(REFUSALS)
          .map(AuditMessages::entry)
          .forEach(overview::addRefused);
    }
    return overview
        .addAllConcerns(concerns.listed())
        .setSeverity(concerns.highestSeverity())
        .setSummary(concerns.summary());
  }

  private static boolean hasUnusualRefusal(AuditEntry entry) {
    return entry
        .facts()
        .map(facts -> !facts.refusals().stream().allMatch(Routine::isOutOfTurn))
        .orElse(!entry.refusals().isEmpty());
  }

  private static List<RecentChange> changes(Viewer viewer, List<AuditEntry> newestFirst) {
    Map<String, List<AuditEntry>> rows =
        newestFirst.stream()
            .filter(entry ->
                !PREPARING.contains(entry.command())
                    && entry.facts().map(AuditEntry.Facts::changed).orElse(entry.accepted()))
            .collect(Collectors.groupingBy(Overview::row, LinkedHashMap::new, Collectors.toList()));
    return rows.values().stream().limit(CHANGES).map(entries -> change(viewer, entries)).toList();
  }

  /// Entries with the same result share a row.
  private static String row(AuditEntry entry) {
    return entry
        .facts()
        .filter(it -> it.enactedPlan() > 0 || !it.causes().isEmpty())
        .map(it ->
            it.enactedPlan() > 0
                ? "plan " + it.enactedPlan()
                : it.causes() + " " + entry.at().truncatedTo(ChronoUnit.MINUTES))
        .orElse("entry " + entry.sequence());
  }

  private static List<String> firstNames(Plan plan) {
    return plan instanceof Plan.Sealed sealed
        ? sealed.contents().endpoints().keySet().stream()
            .limit(PLAN_NAMES)
            .map(DomainName::toString)
            .toList()
        : List.of();
  }

  private static RecentChange change(Viewer viewer, List<AuditEntry> entries) {
    RecentChange.Builder change =
        RecentChange.newBuilder()
            .setEntry(AuditMessages.entry(entries.getFirst()))
            .setEntryCount(entries.size());
    viewer
        .state()
        .plans()
        .find(change.getEntry().getEnactedPlan())
        .ifPresent(plan ->
            change
                .setPlan(PlanMessages.plan(plan))
                .addAllPlanNames(firstNames(plan))
                .addAllActions(
                    viewer.permitted(
                        OperatorAction.newBuilder()
                            .setRollBack(
                                RollBackRequest.newBuilder()
                                    .setAllOfPlan(plan.generation())
                                    .setLeaveUnfrozen(true)))));
    return change.build();
  }
}
