package dev.holdfast.server.overview;

import static dev.holdfast.v1.ConcernKind.CONCERN_KIND_ENACTOR;
import static dev.holdfast.v1.ConcernKind.CONCERN_KIND_NODE;
import static dev.holdfast.v1.ConcernKind.CONCERN_KIND_PLANNER;
import static dev.holdfast.v1.Severity.SEVERITY_CRITICAL;
import static dev.holdfast.v1.Severity.SEVERITY_NOTICE;
import static dev.holdfast.v1.Severity.SEVERITY_WARNING;

import dev.holdfast.backend.Reporter;
import dev.holdfast.contract.Plural;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.format.Feature;
import dev.holdfast.mapping.Advice;
import dev.holdfast.protocol.state.PlannerScope;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.call.MemberReports;
import dev.holdfast.server.drift.HeadScan;
import dev.holdfast.server.translation.plan.DriftMessages;
import dev.holdfast.server.translation.plan.TargetMessages;
import dev.holdfast.v1.Alarm;
import dev.holdfast.v1.Claim;
import dev.holdfast.v1.Concern;
import dev.holdfast.v1.JournalCopyStatus;
import dev.holdfast.v1.Participant;
import dev.holdfast.v1.Severity;
import dev.holdfast.v1.StatusResponse;
import dev.holdfast.v1.Target;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// The nodes, planners and enactors. Each method also adds the concerns about those that it
/// returns.
record Participants(Viewer viewer, Concerns concerns) {

  /// Each pull fetches first and moves afterwards, and that needs nobody.
  private static final Duration USUAL_PULL = Duration.ofMinutes(1);

  /// In log entries. The nodes do not report at the same moment.
  private static final int USUAL_LAG = 1_000;

  private static Participant of(String name, String state, boolean isWell) {
    return Participant.newBuilder().setName(name).setState(state).setWell(isWell).build();
  }

  private static List<StatusResponse> answers(MemberReports members) {
    return members.byId().values().stream().flatMap(Optional::stream).toList();
  }

  List<Participant> nodes(MemberReports members) {
    List<StatusResponse> answers = answers(members);
    boolean isLed = answers.stream().anyMatch(status -> !status.getLeaderId().isEmpty());
    if (!isLed) {
      addNode(
          SEVERITY_CRITICAL,
          "The cluster has no leader",
          "Nodes that answer: %d of %d. They serve DNS, but nothing changes or fails over."
              .formatted(answers.size(), members.byId().size()),
          "Start the lost nodes, or repair the network between the nodes.");
    }
    Map<String, Alarm> alarms = new TreeMap<>();
    answers.forEach(status ->
        status
            .getAlarmsList()
            .forEach(alarm -> alarms.put(alarm.getRule() + alarm.getNodeId(), alarm)));
    alarms
        .values()
        .forEach(alarm ->
            addNode(
                SEVERITY_WARNING,
                "Changes that add data are refused",
                alarm.getMessage(),
                "Free disk space or memory, or delete data. Deletions, rollbacks and"
                    + " DNS keep working."));
    answers.stream()
        .flatMap(status -> status.getDifferingNodeIdsList().stream())
        .distinct()
        .forEach(id ->
            addNode(
                SEVERITY_CRITICAL,
                "The replica at %s has diverged".formatted(id),
                "Its checksum differs from that of the other nodes.",
                "See 'A diverged replica' in docs/tasks/operating.md."));
    long committed = answers.stream().mapToLong(StatusResponse::getCommitIndex).max().orElse(0);
    List<Participant> nodes = new ArrayList<>();
    members
        .byId()
        .forEach((id, status) ->
            nodes.add(status.isPresent() ? node(status.get(), isLed, committed) : lost(id)));
    return nodes;
  }

  private void addNode(Severity severity, String title, String cause, String nextStep) {
    concerns.add(CONCERN_KIND_NODE, severity, title).setCause(cause).setNextStep(nextStep);
  }

  private void addJournalCopy(String id, JournalCopyStatus copy) {
    String entries = Plural.format("%d {entry|entries} of the audit log", copy.getMissingEntries());
    if (!copy.getProblem().isEmpty()) {
      addNode(
          SEVERITY_WARNING,
          "Node %s cannot copy %s from the other members".formatted(id, entries),
          copy.getProblem(),
          "The node keeps trying. Until then, only other members may have these entries.");
    } else if (copy.getMissingEntries() > 0) {
      addNode(
          SEVERITY_NOTICE,
          "Node %s has yet to copy up to %s from the other members".formatted(id, entries),
          "It has joined or was away, and copies in the background.",
          "");
    }
  }

  private Participant lost(String id) {
    addNode(
        SEVERITY_WARNING,
        "Node %s does not answer".formatted(id),
        "It is down, overloaded or cut off.",
        "Start it again. If its data is lost, run 'holdfast cluster replace'.");
    return of(id, "no answer", false);
  }

  private Participant node(StatusResponse status, boolean isLed, long committed) {
    String id = status.getNodeId();
    if (!status.getClockWarning().isEmpty()) {
      addNode(
          SEVERITY_WARNING,
          "The clock of %s is wrong".formatted(id),
          status.getClockWarning(),
          "Correct the time of its machine.");
    }
    if (!status.getHeapWarning().isEmpty()) {
      addNode(
          SEVERITY_WARNING,
          "Node %s is short of memory".formatted(id),
          status.getHeapWarning(),
          "Restart it with a larger heap.");
    }
    if (!status.getJournalWarning().isEmpty()) {
      addNode(
          SEVERITY_WARNING,
          "The audit log of %s has a problem".formatted(id),
          status.getJournalWarning(),
          "Check the node's disk and its log.");
    }
    addJournalCopy(id, status.getJournalCopy());
    if (status.hasFailedEntry()) {
      addNode(
          SEVERITY_CRITICAL,
          "Node %s cannot apply a log entry".formatted(id),
          status.getFailedEntry().getCause(),
          "See 'A log entry cannot be applied' in docs/runbook.md.");
      return of(id, "stopped", false);
    }
    if (status.getLeaderId().isEmpty()) {
      if (isLed) {
        addNode(
            SEVERITY_WARNING,
            "Node %s has no contact with the leader".formatted(id),
            "Its DNS answers may be outdated.",
            "Check the network between the Raft addresses.");
      }
      return of(id, "without a leader", false);
    }
    long behind = committed - status.getAppliedIndex();
    if (behind > USUAL_LAG) {
      addNode(
          SEVERITY_WARNING,
          "Node %s is behind".formatted(id),
          Plural.format(
              "It has yet to apply %d log {entry|entries}, so its DNS answers are outdated.",
              behind),
          "If it does not catch up, check its disk and its log.");
      return of(id, "behind", false);
    }
    return of(
        id,
        switch (status.getRole()) {
          case ROLE_LEADER -> "leader";
          case ROLE_FOLLOWER -> "follower";
          case ROLE_LEARNER -> "learner";
          default -> "starting";
        },
        true);
  }

  List<Participant> planners(LostPlanners lost) {
    List<Participant> planners = new ArrayList<>();
    Map<String, PlannerStatus> reports = lost.at(viewer.now());
    reports.putAll(viewer.state().planners().byKey());
    reports.forEach((key, status) -> {
      if (viewer.seesAll() || status.zones().keySet().stream().anyMatch(viewer::seesZone)) {
        planners.add(planner(Reporter.of(key).planner(), status));
      }
    });
    addLostVoters();
    addUnprotectedZones();
    return planners;
  }

  /// The store does not keep the zones of such a planner, so only readers of the whole store see
  /// it.
  private void addLostVoters() {
    viewer
        .state()
        .verdicts()
        .voters()
        .forEach((key, voter) -> {
          if (voter.isLost() && viewer.seesAll()) {
            concerns
                .add(
                    CONCERN_KIND_PLANNER,
                    SEVERITY_WARNING,
                    "Planner %s has lost its votes".formatted(Reporter.of(key).planner()))
                .setSince(TimeMessages.message(voter.heardAt()))
                .setCause(
                    "It no longer reports on backends, so fewer planners decide which are down.")
                .setNextStep(
                    Advice.of(
                            "Restart it. If it has stopped for good, run 'holdfast drift --forget PLANNER'.")
                        .with("PLANNER", Reporter.of(key).planner())
                        .text());
          }
        });
  }

  /// A silent planner counts too, because it may only be paused.
  private void addUnprotectedZones() {
    State state = viewer.state();
    SortedSet<DomainName> zones = new TreeSet<>();
    SortedSet<String> planners = new TreeSet<>();
    state
        .planners()
        .byKey()
        .forEach((key, status) -> {
          if (!state.has(Feature.SOURCES) || HeadScan.isOfEarlierRelease(state, key, status)) {
            status.zones().keySet().stream()
                .filter(PlannerScope.of(state, key)::reachesFilesOf)
                .filter(viewer::seesZone)
                .forEach(zone -> {
                  zones.add(zone);
                  planners.add(Reporter.of(key).planner());
                });
          }
        });
    if (zones.isEmpty()) {
      return;
    }
    Concern.Builder concern =
        concerns
            .add(
                CONCERN_KIND_PLANNER,
                SEVERITY_WARNING,
                Concerns.counted(zones.size(), "zone is", "zones are")
                    + " not protected against outdated plan files")
            .addAllNames(
                zones.stream().limit(Concerns.EXAMPLES).map(DomainName::toString).toList());
    if (state.has(Feature.SOURCES)) {
      concern
          .setCause(
              "Planners of an earlier release send no version of their files: %s."
                  .formatted(Concerns.few(planners)))
          .setNextStep(
              "Upgrade these planners. If one has stopped for good, run 'holdfast drift --forget PLANNER'.");
    } else {
      concern
          .setCause(
              "The store checks the versions of files only from format %d on."
                  .formatted(Feature.SOURCES.format()))
          .setNextStep("Upgrade all nodes, and then all planners.");
    }
  }

  private Participant planner(String name, PlannerStatus status) {
    if (status.isSilent(viewer.now())) {
      concerns
          .add(
              CONCERN_KIND_PLANNER, SEVERITY_WARNING, "Planner %s is stuck or gone".formatted(name))
          .setSince(TimeMessages.message(status.reportedAt()))
          .setCause(
              "It has stopped reporting, so it follows neither its files nor its health checks.")
          .setNextStep(
              "Restart it. 'holdfast drift' lists it only if no other planner has all its zones.");
      return of(name, "stuck or gone", false);
    }
    if (!status.summary().trouble().isEmpty()) {
      concerns
          .add(CONCERN_KIND_PLANNER, SEVERITY_WARNING, "Planner %s is in trouble".formatted(name))
          .setCause(viewer.seesAll() ? status.summary().trouble() : "")
          .setNextStep("Read the planner's log.");
      return of(name, "in trouble", false);
    }
    Duration lag = HeadScan.cloneLag(status, viewer.now());
    if (lag.compareTo(USUAL_PULL) >= 0) {
      concerns
          .add(
              CONCERN_KIND_PLANNER,
              SEVERITY_WARNING,
              "The clone of planner %s has not moved to a fetched commit".formatted(name))
          .setSince(TimeMessages.message(viewer.now().minus(lag)))
          .setCause("The planner still has the files of an earlier commit.")
          .setNextStep(DriftMessages.NOT_MOVED);
    }
    return of(name, "reporting", true);
  }

  List<Participant> enactors(MemberReports members) {
    List<Participant> enactors = new ArrayList<>();
    answers(members)
        .forEach(status ->
            status.getEnactorsList().stream()
                .sorted()
                .forEach(
                    name -> enactors.add(of(name, "connected to " + status.getNodeId(), true))));
    // Nodes of earlier releases do not list their enactors.
    if (enactors.isEmpty()
        && viewer.state().has(Feature.QUIET_ROLL_OUTS)
        && !viewer.state().planners().byKey().isEmpty()) {
      concerns
          .add(CONCERN_KIND_ENACTOR, SEVERITY_WARNING, "No enactor is connected")
          .setCause("Edits of the files do not go live. Failover and drains work.")
          .setNextStep("Start 'holdfast enactor'.");
    }
    if (viewer.seesAll()) {
      viewer
          .state()
          .targets()
          .byName()
          .values()
          .forEach(target -> enactors.add(outside(TargetMessages.target(target, viewer.now()))));
    }
    return enactors;
  }

  private Participant outside(Target target) {
    Optional<Claim> expired = target.getClaimsList().stream().filter(Claim::getExpired).findFirst();
    expired.ifPresent(claim ->
        concerns
            .add(
                CONCERN_KIND_ENACTOR,
                SEVERITY_WARNING,
                "The enactor of target %s is late".formatted(target.getName()))
            .setSince(claim.getExpiresAt())
            .setGeneration(claim.getGeneration())
            .setCause("Its claim has expired.")
            .setNextStep("Read the log of that enactor."));
    return of(
        target.getName(),
        expired.isPresent() ? "external provider, late" : "external provider",
        expired.isEmpty());
  }
}
