package dev.holdfast.server.translation.plan;

import dev.holdfast.backend.Reporter;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.drift.Drift;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.mapping.PlannerMessages;
import dev.holdfast.record.DomainName;
import dev.holdfast.rejection.Rejection;
import dev.holdfast.v1.DriftCause;
import dev.holdfast.v1.HeadState;
import dev.holdfast.v1.PlannerState;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Drift and planners as messages.
public final class DriftMessages {
  private static final String ACCEPT =
      "run 'holdfast source accept SOURCE --planner PLANNER --reason TEXT'.";

  /// The next step for a planner that has an edit, or a commit of another branch.
  public static final String OFF_BRANCH =
      "Commit and merge the change, or bring the planner's clone back to the production branch; 'git status' in the clone shows how it differs. If the source has the wrong branch, run 'holdfast source branch SOURCE BRANCH'. If this planner's files must go live as they are, "
          + ACCEPT;

  /// The next step for a clone that has not moved to a fetched commit.
  public static final String NOT_MOVED =
      "Run 'git status' and 'git pull --ff-only' in its clone to see what stops the pull.";

  private DriftMessages() {}

  /// The rejected record sets of one name, such as `A of plan 8`.
  public static String rejected(List<Rejection> rejections) {
    return Drift.line(
        rejections.stream()
            .map(it -> "%s of plan %d".formatted(TypeText.print(it.type()), it.plan()))
            .collect(Collectors.joining(", ")));
  }

  /// The cause in a few words.
  public static String why(DriftCause cause) {
    return switch (cause) {
      case DRIFT_CAUSE_CHANGED_BY_HAND -> "changed manually";
      case DRIFT_CAUSE_NEWER_FILES -> "another planner has newer files";
      case DRIFT_CAUSE_HEALTH_UNKNOWN -> "backends not checked yet";
      case DRIFT_CAUSE_DEAD_ANSWER -> "new backends are down";
      case DRIFT_CAUSE_ATOMIC_PLAN -> "waiting for the whole plan";
      case DRIFT_CAUSE_NAME_ORDER -> "waiting for another name";
      case DRIFT_CAUSE_REMOVAL_LIMITED -> "removal limited by a guard";
      case DRIFT_CAUSE_FILE_ERROR -> "error in a file";
      case DRIFT_CAUSE_NOT_PROPOSED -> "plan not accepted";
      case DRIFT_CAUSE_LOOKUP_FAILED -> "lookup of an ALIAS fails";
      case DRIFT_CAUSE_WAITING_FOR_ENACTOR -> "waiting for an enactor";
      case DRIFT_CAUSE_NOT_IN_FILES -> "not in the files";
      case DRIFT_CAUSE_RETIRING -> "being retired";
      case DRIFT_CAUSE_FILES_BEHIND -> "files are behind";
      case DRIFT_CAUSE_FILES_DIVERGED -> "files have diverged";
      case DRIFT_CAUSE_FILES_NOT_COMPARABLE -> "files not comparable";
      case DRIFT_CAUSE_FILES_CONTESTED -> "files are contested";
      case DRIFT_CAUSE_FILES_NOT_LIVE -> "files not fully applied";
      case DRIFT_CAUSE_SOA_DIFFERS -> "SOA differs from its file";
      case DRIFT_CAUSE_FROZEN -> "frozen";
      case DRIFT_CAUSE_ROLLED_BACK -> "rolled back";
      case DRIFT_CAUSE_WAITING_FOR_STAGE -> "waiting for a stage";
      case DRIFT_CAUSE_ROLLOUT_ABORTED -> "rollout aborted";
      case DRIFT_CAUSE_REFUSED_BY_GUARD -> "refused by a guard";
      case DRIFT_CAUSE_NO_SUCH_ZONE -> "no such zone";
      case DRIFT_CAUSE_NOT_EXAMINED -> "waiting, cause not examined";
      case DRIFT_CAUSE_UNSPECIFIED, UNRECOGNIZED -> "unknown to this version of the command";
    };
  }

  /// What an operator can do about drift with this cause.
  public static String nextStep(DriftCause cause) {
    return switch (cause) {
      case DRIFT_CAUSE_CHANGED_BY_HAND ->
          "To keep the change, write it into the name's entry in its plan file. To return to the"
              + " file, run 'holdfast records give-back NAME'.";
      case DRIFT_CAUSE_NEWER_FILES ->
          "Give all planners the newest plan files, and upgrade those of earlier releases.";
      case DRIFT_CAUSE_FILES_BEHIND ->
          "Update this planner's files; until then it only checks backends in the zone. To go back to its files on purpose, "
              + ACCEPT;
      case DRIFT_CAUSE_FILES_DIVERGED ->
          "Bring this planner's clone to the newest commit of the source's branch. If this planner's commit is the right one, as after a forced push, "
              + ACCEPT;
      case DRIFT_CAUSE_FILES_NOT_COMPARABLE ->
          "Give this planner's files a commit or a number, as the source has. To change how the source is ordered, "
              + ACCEPT;
      case DRIFT_CAUSE_FILES_CONTESTED ->
          "Give all planners of the source the same files. If this planner's files are the right ones and cannot wait, "
              + ACCEPT;
      case DRIFT_CAUSE_FILES_NOT_LIVE ->
          "If a plan waits, 'holdfast plan diff PLAN' shows why. Correct the entries of names that were rolled back, or give them back. Otherwise read the log of the source's planner, or submit the files again.";
      case DRIFT_CAUSE_SOA_DIFFERS ->
          "Follow the step in the detail. To keep the zone's SOA record, write its values into the zone file.";
      case DRIFT_CAUSE_HEALTH_UNKNOWN ->
          "This ends when the planner has checked each backend once. If it lasts, read the"
              + " planner's log.";
      case DRIFT_CAUSE_REMOVAL_LIMITED ->
          "Old addresses are still answered. Repair the backends that 'holdfast conditions NAME'"
              + " lists as down, or change the limit that 'holdfast guards show NAME' shows.";
      case DRIFT_CAUSE_DEAD_ANSWER ->
          "The edit goes live by itself when its backends work; 'holdfast health ZONE' shows why their checks fail.";
      case DRIFT_CAUSE_ATOMIC_PLAN ->
          "The plan is atomic. 'holdfast plan diff PLAN' shows what holds it. If nothing does, run 'holdfast plan enact PLAN'. To give it up, run 'holdfast plan abandon PLAN'.";
      case DRIFT_CAUSE_NAME_ORDER ->
          "The name goes live by itself, with or after the name in the detail. 'holdfast explain NAME' names the command that shows what holds that name.";
      case DRIFT_CAUSE_FILE_ERROR ->
          "Correct the plan file or its git clone. The planner reads them again by itself.";
      case DRIFT_CAUSE_NOT_PROPOSED ->
          "Remove the cause that the detail names. The planner tries again by itself.";
      case DRIFT_CAUSE_LOOKUP_FAILED ->
          "'holdfast health NAME' shows why the lookup fails. Repair the planner's resolver, or correct the target of the ALIAS.";
      case DRIFT_CAUSE_WAITING_FOR_ENACTOR ->
          "If this lasts, check that an enactor runs, and read its log. An enactor"
              + " with --atomic waits until all names of the plan are allowed. 'holdfast"
              + " plan enact PLAN' enacts the plan manually.";
      case DRIFT_CAUSE_ROLLED_BACK ->
          "Correct the plan or its file, and end the rollback's freeze if 'holdfast freezes' lists one. If the plan was right, run 'holdfast records give-back --plan PLAN'.";
      case DRIFT_CAUSE_FROZEN ->
          "The change continues when the freeze ends. 'holdfast freezes NAME' shows"
              + " the freeze, and 'holdfast unfreeze' ends it.";
      case DRIFT_CAUSE_REFUSED_BY_GUARD -> "If the change is a mistake, correct the plan file.";
      case DRIFT_CAUSE_WAITING_FOR_STAGE ->
          "Enactors continue when the gate has passed. 'holdfast rollout show ZONE' shows the stage and the gate.";
      case DRIFT_CAUSE_ROLLOUT_ABORTED ->
          "'holdfast rollout show ZONE' shows why. Correct the plan file, and then run 'holdfast rollout resume ZONE'.";
      case DRIFT_CAUSE_NOT_IN_FILES ->
          "If the name is still needed, put it back into its plan file. Otherwise delete it with 'holdfast records delete NAME --override --reason TEXT', or see 'holdfast retire --help'.";
      case DRIFT_CAUSE_RETIRING -> "To keep the name, put it back into its plan file.";
      case DRIFT_CAUSE_NO_SUCH_ZONE ->
          "Create the zone after which the plan file is named, with 'holdfast zone create ZONE --name-server SERVER', or remove the file.";
      case DRIFT_CAUSE_NOT_EXAMINED, DRIFT_CAUSE_UNSPECIFIED, UNRECOGNIZED ->
          throw new IllegalArgumentException("no entry has the cause " + cause);
    };
  }

  /// @param zones those of its zones to list by name
  public static PlannerState.Builder planner(
      String key, PlannerStatus status, Stream<DomainName> zones, Instant now) {
    Reporter reporter = Reporter.of(key);
    PlannerState.Builder message = PlannerState.newBuilder();
    status.summary().gitClone().map(PlannerMessages::message).ifPresent(message::setGitClone);
    return message
        .setPlanner(reporter.planner())
        .setCaller(reporter.caller())
        .setReportedAt(TimeMessages.message(status.reportedAt()))
        .setSilent(status.isSilent(now))
        .setTrouble(status.summary().trouble())
        .setUnlistedCount(status.summary().unlisted())
        .setMissedCount(status.summary().missed())
        .setZoneCount(status.zones().size())
        .addAllZones(zones.map(DomainName::toString).toList());
  }

  /// The state of a head in a few words.
  public static String text(HeadState state) {
    return switch (state) {
      case HEAD_STATE_LIVE -> "fully applied";
      case HEAD_STATE_NO_FILES -> "no files";
      case HEAD_STATE_NOT_PLANNED -> "not fully planned";
      case HEAD_STATE_ROLLED_BACK -> "names rolled back";
      case HEAD_STATE_PLAN_WAITS -> "a plan waits";
      case HEAD_STATE_NOT_OFFERED -> "files new or broken";
      case HEAD_STATE_UNSPECIFIED, UNRECOGNIZED -> "unknown";
    };
  }
}
