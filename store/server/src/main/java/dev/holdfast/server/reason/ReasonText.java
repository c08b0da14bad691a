package dev.holdfast.server.reason;

import dev.holdfast.access.Area;
import dev.holdfast.backend.Reporter;
import dev.holdfast.contract.Plural;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.drift.Drift;
import dev.holdfast.mapping.Advice;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.rejection.Rejection;
import dev.holdfast.server.translation.FreezeText;
import dev.holdfast.server.translation.Phrases;
import dev.holdfast.server.translation.health.ConditionMessages;
import dev.holdfast.server.translation.plan.RetirementMessages;
import dev.holdfast.server.translation.refusal.NeededOverrides;
import dev.holdfast.server.translation.refusal.Redaction;
import dev.holdfast.server.translation.refusal.RefusalText;
import dev.holdfast.v1.DriftCause;
import dev.holdfast.v1.DriftEntry;
import dev.holdfast.v1.HeadState;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.NameState;
import java.util.List;
import java.util.stream.Collectors;

/// Words the [Reason]s, each with the next command.
///
/// | method | form | shown by |
/// |---|---|---|
/// | [#why], [#nextStep] | a few words, and advice with the placeholders of [Advice] | drift, status and `source list` |
/// | [#describe] | a row of a list | drift |
/// | [#explain] | sentences about one name | `explain` |
/// | [#ofRollBack], [#ofAbort] | a heading for many names | the overview |
///
/// The words for a freeze are in [FreezeText], because refusals and conditions need them too.
public final class ReasonText {

  /// @param sentences empty if another reason of the name says the same
  public record Explained(List<String> sentences, List<String> nextSteps) {

    private static final Explained NOTHING = new Explained(List.of(), List.of());

    private static Explained of(String sentence, String... nextSteps) {
      return new Explained(List.of(sentence), List.of(nextSteps));
    }
  }

  public record Heading(String title, String nextStep) {}

  /// The sentence for a name whose pools or ALIAS a manual change or a rollback has replaced.
  public static final String STATIC =
      "The name does not fail over, because its pools or its ALIAS were replaced";

  /// This step is for one name, because `give-back --plan` finds only names with rejected values.
  private static final String END_ROLLBACK =
      "Correct the plan file. If it is right after all, run 'holdfast records give-back NAME'";

  private static final String ACCEPT =
      "run 'holdfast source accept SOURCE --planner PLANNER --reason TEXT'.";

  /// The next step for a planner that has an edit, or a commit of another branch.
  public static final String OFF_BRANCH =
      "Commit and merge the change, or bring the planner's clone back to the production branch; 'git status' in the clone shows how it differs. If the source has the wrong branch, run 'holdfast source branch SOURCE BRANCH'. If this planner's files must go live as they are, "
          + ACCEPT;

  private ReasonText() {}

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
      case DRIFT_CAUSE_FROZEN -> FreezeText.FROZEN;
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
          "Correct the plan or its file, and %s. If the plan was right, run 'holdfast records give-back --plan PLAN'."
              .formatted(FreezeText.END_THAT_OF_ROLLBACK);
      case DRIFT_CAUSE_FROZEN -> FreezeText.CHANGE_WAITS;
      case DRIFT_CAUSE_REFUSED_BY_GUARD -> "If the change is a mistake, correct the plan file.";
      case DRIFT_CAUSE_WAITING_FOR_STAGE ->
          "Enactors continue when the gate has passed. 'holdfast rollout show ZONE' shows the stage and the gate.";
      case DRIFT_CAUSE_ROLLOUT_ABORTED ->
          "'holdfast rollout show ZONE' shows why. Correct the plan file, and then run 'holdfast rollout resume ZONE'.";
      case DRIFT_CAUSE_NOT_IN_FILES ->
          "If the name is still needed, put it back into its plan file. Otherwise delete it with 'holdfast records delete NAME', which shows the guards that protect it, or see 'holdfast retire --help'.";
      case DRIFT_CAUSE_RETIRING -> "To keep the name, put it back into its plan file.";
      case DRIFT_CAUSE_NO_SUCH_ZONE ->
          "Create the zone after which the plan file is named, with 'holdfast zone create ZONE --name-server SERVER', or remove the file.";
      case DRIFT_CAUSE_NOT_EXAMINED, DRIFT_CAUSE_UNSPECIFIED, UNRECOGNIZED ->
          throw new IllegalArgumentException("no entry has the cause " + cause);
    };
  }

  /// The state of a head in a few words.
  public static String why(HeadState state) {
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

  /// Fills in the row of a list that has the name, the cause and the usual next step already.
  public static void describe(Reason reason, State state, DriftEntry.Builder row) {
    switch (reason) {
      case Reason.Rejected(var rejections) ->
          row.setRule(Rule.ROLLED_BACK)
              .setGeneration(rejections.getLast().plan())
              .setDetail(
                  "%s is rejected after a rollback %s"
                      .formatted(rejected(rejections), Phrases.byWhom(rejections.getLast().by())));
      case Reason.RolledBack back ->
          row.setNextStep(END_ROLLBACK + ".")
              .setDetail(
                  "The name differs from its files after a rollback"
                      + back.by().map(it -> " " + Phrases.byWhom(it)).orElse(""));
      case Reason.Reported report ->
          row.setDetail(report.drift().detail())
              .setPlanner(Reporter.of(report.planner()).planner())
              .setPlannerSilent(report.isSilent());
      case Reason.BrokenFile file -> describe(file.report(), state, row);
      case Reason.LeftFiles left ->
          row.setDetail(left.fate().map(it -> RetirementMessages.text(it, state)).orElse(""))
              .setPlanner(Reporter.of(left.planner()).planner())
              .setSource(left.source());
      case Reason.HeldAnswer held ->
          row.setRule(held.condition().guard())
              .setNextStep(
                  ConditionMessages.lacksPermissionToFailClosed(held.condition())
                      ? ConditionMessages.nextStep(held.condition())
                      : row.getNextStep() + ConditionMessages.pastGuard(held.condition()))
              .setDetail(
                  "%s keeps the answer from following health checks and drains"
                      .formatted(held.isFrozen() ? FreezeText.A_FREEZE : held.condition().guard()));
      case Reason.NoZone _,
          Reason.Frozen _,
          Reason.RollOutAborted _,
          Reason.RollOutRunning _,
          Reason.WaitingPlan _,
          Reason.CoveredPlan _,
          Reason.Refused _,
          Reason.ChangedManually _ -> {
        // The row of a waiting plan or of a planner's report has the details of these.
      }
    }
  }

  /// Words one of the reasons that [Reasons#examine] has found, as far as it concerns `type`, and
  /// as far as `caller` may read it.
  public static Explained explain(
      Reason reason, NameState name, RecordType type, State state, String caller) {
    DomainName apex = name.zone().orElseThrow().name();
    boolean seesZone = Permissions.mayRead(state, caller, Area.zone(apex));
    return switch (reason) {
      case Reason.Rejected(var rejections) ->
          new Explained(
              rejections.stream().map(ReasonText::sentence).toList(), List.of(endRollBack(name)));
      case Reason.RolledBack back -> Explained.of(sentence(back, name), endRollBack(name));
      case Reason.NoZone _ -> Explained.NOTHING;
      case Reason.Frozen(var freeze) ->
          new Explained(
              List.of(FreezeText.explained(freeze)), FreezeText.nextStep(freeze).stream().toList());
      case Reason.RollOutAborted(_, var rollOut) ->
          Explained.of(
              "Zone %s holds its plans, because rollout %d was aborted%s"
                  .formatted(
                      apex,
                      rollOut.id(),
                      rollOut
                          .progress()
                          .end()
                          .filter(_ -> seesZone)
                          .map(it -> " " + Phrases.by(it.by()))
                          .orElse("")));
      case Reason.RollOutRunning(_, var rollOut) ->
          rollOut.copies().containsKey(name.owner().plain())
              ? Explained.of(
                  "Rollout %d has changed this name, and is in stage %d. "
                          .formatted(rollOut.id(), rollOut.stage().index() + 1)
                      + Advice.command("'holdfast rollout abort %s' would undo it", apex))
              : Explained.NOTHING;
      case Reason.WaitingPlan waiting ->
          Explained.of(
              sentence(waiting, name),
              "If plan %d keeps waiting, check that an enactor runs, and read its log"
                  .formatted(waiting.plan().generation()));
      case Reason.CoveredPlan covered ->
          Explained.of(
              "Plan %d would make the name follow its files. %s"
                  .formatted(covered.plan(), sentence(covered)));
      case Reason.Refused refused -> explain(refused, state, caller);
      case Reason.ChangedManually(var edit, var types) ->
          types.contains(type)
              ? Explained.of(
                  "%s was changed manually; its plan file has %s"
                      .formatted(name.owner(), Phrases.wanted(type, edit.wanted())),
                  advice(reason, name))
              : Explained.NOTHING;
      case Reason.Reported report -> Explained.of(sentence(report, seesZone), advice(reason, name));
      case Reason.BrokenFile file -> explain(file.report(), name, type, state, caller);
      case Reason.LeftFiles left ->
          Explained.of(
              "%s has left the plan files of source %s at %s"
                  .formatted(name.owner(), left.source(), Phrases.time(left.since())),
              advice(reason, name));
      case Reason.HeldAnswer held -> Explained.of(sentence(held));
    };
  }

  private static Explained explain(Reason.Refused refused, State state, String caller) {
    if (refused.refusal() instanceof Refusal.Frozen) {
      return new Explained(List.of(), List.of(FreezeText.planWaits(refused.plan())));
    }
    if (refused.refusal() instanceof Refusal.Rejected) {
      return Explained.NOTHING;
    }
    Refusal shown = Redaction.of(refused.refusal(), state, caller);
    return Explained.of(
        "Plan %d is held: %s".formatted(refused.plan(), RefusalText.withoutNextStep(shown, state)),
        RefusalText.nextStep(shown),
        NeededOverrides.adviceForPlan(shown, refused.ofName(), refused.plan(), state).orElse(""));
  }

  public static String sentence(Reason.CoveredPlan covered) {
    return "Plan %d, which no planner made, is newer and is enacted instead."
        .formatted(covered.newer());
  }

  public static String sentence(Reason.HeldAnswer held) {
    return "Health checks or drains call for another answer at this name, but %s blocks it"
        .formatted(held.isFrozen() ? FreezeText.A_FREEZE : "the guard " + held.condition().guard());
  }

  private static String sentence(Rejection rejection) {
    return "Plans may not restore this record set: %s. Plan %d was rolled back %s"
        .formatted(
            Phrases.wanted(rejection.type(), rejection.value()),
            rejection.plan(),
            Phrases.by(rejection.by()));
  }

  private static String sentence(Reason.RolledBack back, NameState name) {
    return "The plan file has %s, but %s was rolled back%s"
        .formatted(
            wanted(back.edit().wanted().differing(name.wanted()), back.edit().wanted()),
            name.owner(),
            back.by().map(it -> " " + Phrases.by(it)).orElse(""));
  }

  private static String sentence(Reason.WaitingPlan waiting, NameState name) {
    return "Plan %d has been waiting since %s to %s"
        .formatted(
            waiting.plan().generation(),
            Phrases.time(waiting.plan().sealed().at()),
            waiting
                .after()
                .map(after -> wanted(after.differing(name.wanted()), after))
                .filter(values -> !values.isEmpty())
                .map(values -> "give %s %s".formatted(name.owner(), values))
                .orElse("change " + name.owner()));
  }

  /// @param seesZone is needed for the detail, which may quote other names of the zone's files
  private static String sentence(Reason.Reported report, boolean seesZone) {
    String detail = report.drift().detail();
    return "%s (%s)%s"
        .formatted(
            report.isSilent()
                ? "A planner did not follow its files when it last reported"
                : "A planner does not follow its files",
            why(report.cause()),
            seesZone && !detail.isEmpty() ? ": " + detail : "");
  }

  private static String wanted(List<RecordType> types, Wanted wanted) {
    return Phrases.list(types.stream().map(it -> Phrases.wanted(it, wanted)).toList());
  }

  private static String advice(Reason reason, NameState name) {
    return Phrases.advice(nextStep(reason.cause()), name);
  }

  private static String endRollBack(NameState name) {
    return Phrases.advice(END_ROLLBACK, name);
  }

  /// @param plan whose values are rejected, or 0 for names that are [Reason.RolledBack]
  public static Heading ofRollBack(long plan, long count, DomainName first) {
    String names = Plural.format("%d {name|names}", count);
    return plan == 0
        ? new Heading(
            "A rollback holds back the plan files at " + names,
            Advice.of(END_ROLLBACK + ".").with("NAME", first).text())
        : new Heading(
            "A rollback has rejected values of plan %d at %s".formatted(plan, names),
            "No plan publishes these values. "
                + Advice.of(nextStep(DriftCause.DRIFT_CAUSE_ROLLED_BACK))
                    .with("PLAN", plan)
                    .text());
  }

  public static Heading ofAbort(Reason.RollOutAborted aborted) {
    DomainName apex = aborted.zone().name();
    return new Heading(
        "The rollout in %s is aborted".formatted(apex),
        Advice.of("Correct the plan file. Plans wait for 'holdfast rollout resume ZONE'.")
            .with("ZONE", apex)
            .text());
  }
}
