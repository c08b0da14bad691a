package dev.holdfast.server.effect;

import dev.holdfast.server.translation.FreezeText;
import dev.holdfast.v1.EffectKind;
import dev.holdfast.v1.EffectNote;
import java.util.EnumSet;

/// The consequences that an act can have, in the order in which they are printed. The sentences are
/// in the present tense, so that they fit an act and its preview.
enum Note {
  STOPS_FAILING_OVER(
      EffectKind.EFFECT_KIND_STOPS_FAILING_OVER,
      Level.WARNING,
      "Failover ends at %s: the pools or the ALIAS are gone, so health checks and drains no longer change the answer."),
  LOSES_WILDCARD(
      EffectKind.EFFECT_KIND_LOSES_WILDCARD,
      Level.WARNING,
      "A wildcard no longer answers for %s, nor for the names below."),
  ONLY_APEX(EffectKind.EFFECT_KIND_ONLY_APEX, Level.WARNING, FreezeText.COVERS_ONLY_APEX),
  NO_SUCH_NAME(EffectKind.EFFECT_KIND_DOES_NOT_EXIST, Level.WARNING, FreezeText.COVERS_NO_RECORD),
  NO_SUCH_ZONE(EffectKind.EFFECT_KIND_DOES_NOT_EXIST, Level.WARNING, FreezeText.COVERS_NO_ZONE),
  STILL_ANSWERED(
      EffectKind.EFFECT_KIND_STILL_ANSWERED,
      Level.WARNING,
      "A drained address stays in the answer of %s."),
  COMPARISON_FAILS(
      EffectKind.EFFECT_KIND_COMPARISON_FAILS,
      Level.WARNING,
      "A comparison is false, so this is the effect of the branch 'otherwise'."),
  LEFT_BY_ABORT(
      EffectKind.EFFECT_KIND_NOT_RESTORED,
      Level.WARNING,
      "An abort of the rollout no longer restores the record sets that this change writes at %s, even if they keep values of the rollout."),
  ABORT_REFUSED(EffectKind.EFFECT_KIND_NOT_RESTORED, Level.WARNING, FreezeText.REFUSES_ABORT),
  CHANGED_AGAIN(
      EffectKind.EFFECT_KIND_NOT_RESTORED,
      Level.WARNING,
      "Not restored, because they were changed again after the plan: %s."),
  AUTHOR_UNKNOWN(
      EffectKind.EFFECT_KIND_NOT_RESTORED,
      Level.WARNING,
      "Not restored, because an earlier release did not record which plan changed them: %s. See 'holdfast records history NAME'."),
  PLAN_OVERTAKEN(
      EffectKind.EFFECT_KIND_PLAN_OVERTAKEN,
      Level.WARNING,
      "A waiting plan can no longer go live at %s, because this change is newer. A planner repeats only the record sets that you have not changed."),
  NOTHING_CHANGES(EffectKind.EFFECT_KIND_NOTHING_CHANGES, Level.PLAIN, "Nothing changes."),
  NOTHING_TO_UNDO(
      EffectKind.EFFECT_KIND_NOTHING_CHANGES,
      Level.PLAIN,
      "Nothing changes, because the earlier records and pools are the same as the live ones. A failover is no edit; to keep a backend out, run 'holdfast drain ADDRESS'."),
  UNKNOWN(
      EffectKind.EFFECT_KIND_UNKNOWN,
      Level.PLAIN,
      "The request was carried out, but this node does not have its effect. 'holdfast audit' shows what has changed."),
  ADDED_BY_PLAN(
      EffectKind.EFFECT_KIND_NOT_RESTORED,
      Level.PLAIN,
      "Left as they are, because the plan added them: %s."),
  POOL_STAYS(
      EffectKind.EFFECT_KIND_POOL_STAYS,
      Level.PLAIN,
      "The pools or the ALIAS stay at %s, so failover continues. To pin the addresses, put them with --static."),
  FAILS_OVER_AGAIN(
      EffectKind.EFFECT_KIND_FAILS_OVER_AGAIN, Level.PLAIN, "Failover begins again at %s."),
  GAINS_WILDCARD(
      EffectKind.EFFECT_KIND_GAINS_WILDCARD, Level.PLAIN, "A wildcard begins to answer for %s."),
  HELD_BY_HAND(
      EffectKind.EFFECT_KIND_HELD_BY_HAND,
      Level.PLAIN,
      "Planners leave the change of %s alone until their files change that record set, or until 'holdfast records give-back'."),
  FOLLOWS_FILES(
      EffectKind.EFFECT_KIND_FOLLOWS_FILES, Level.PLAIN, "The plan files decide again at %s."),
  GIVEN_BACK(
      EffectKind.EFFECT_KIND_FOLLOWS_FILES,
      Level.PLAIN,
      "The plan files decide again at %s. The records stay until a planner or 'holdfast plan submit' publishes the next plan."),
  NOT_IN_ABORT(
      EffectKind.EFFECT_KIND_REJECTED,
      Level.PLAIN,
      "An abort of the rollout no longer restores the plan's values at %s."),
  REJECTED(
      EffectKind.EFFECT_KIND_REJECTED,
      Level.PLAIN,
      "The undone values are rejected at %s. No plan publishes them until the files change them, or until 'holdfast records give-back'."),
  REJECTION_ENDS(
      EffectKind.EFFECT_KIND_REJECTION_ENDS,
      Level.PLAIN,
      "The rejection ends at %s, so a plan may publish those values again."),
  STILL_REJECTED(
      EffectKind.EFFECT_KIND_STILL_REJECTED,
      Level.PLAIN,
      "Values stay rejected at %s, until a plan from corrected files is live, or until 'holdfast records give-back'."),
  FROZEN(EffectKind.EFFECT_KIND_FROZEN, Level.PLAIN, FreezeText.BEGINS),
  FROZEN_FOR_PLANS(
      EffectKind.EFFECT_KIND_FROZEN_FOR_PLANS, Level.PLAIN, FreezeText.BEGINS_FOR_PLANS),
  UNFROZEN(EffectKind.EFFECT_KIND_UNFROZEN, Level.PLAIN, FreezeText.ENDS),
  STILL_FROZEN(EffectKind.EFFECT_KIND_STILL_FROZEN, Level.PLAIN, FreezeText.STAYS),
  ROLL_OUT_RESTARTS(
      EffectKind.EFFECT_KIND_ROLL_OUT_RESTARTS,
      Level.PLAIN,
      "The rollout of zone %s returns to its first stage, because its gate has not judged the changes that are still to come."),
  ZONE_HELD(
      EffectKind.EFFECT_KIND_ZONE_HELD,
      Level.PLAIN,
      "All plans wait in zone %s until 'holdfast rollout resume'."),
  RESUMED(
      EffectKind.EFFECT_KIND_ROLL_OUT_GOES_ON,
      Level.PLAIN,
      "Plans may change zone %s again, in a new rollout that begins with the first stage."),
  STAGE_PASSED(
      EffectKind.EFFECT_KIND_ROLL_OUT_GOES_ON,
      Level.PLAIN,
      "The rollout of zone %s passes its stage."),
  PLAN_WAITS(
      EffectKind.EFFECT_KIND_PLAN_WAITS,
      Level.PLAIN,
      "A plan still waits to change %s. 'holdfast plan diff PLAN' shows the change."),
  DRAIN_CHANGES_NO_ANSWER(
      EffectKind.EFFECT_KIND_DRAIN, Level.PLAIN, "No answer changes at present."),
  STILL_OUT(
      EffectKind.EFFECT_KIND_STILL_OUT,
      Level.PLAIN,
      "An address stays out of the answer of %s. 'holdfast conditions NAME' shows why."),
  ONLY_COUNTED(
      EffectKind.EFFECT_KIND_ONLY_COUNTED,
      Level.PLAIN,
      "So many answers change that the notes above leave out %s. 'holdfast conditions' shows them afterwards.");

  private enum Level {
    WARNING,
    PLAIN
  }

  private final EffectKind kind;
  private final Level level;
  private final String sentences;

  Note(EffectKind kind, Level level, String sentences) {
    this.kind = kind;
    this.level = level;
    this.sentences = sentences;
  }

  /// @param subjects takes the place of `%s` in the sentences
  EffectNote.Builder message(String subjects) {
    return EffectNote.newBuilder()
        .setKind(kind)
        .setWarning(level == Level.WARNING)
        .setText(sentences.replace("%s", subjects).replaceAll("\\.\\.(?= |$)", "."));
  }

  /// Whether the note describes what the act leaves as it is.
  boolean isAboutWhatStays() {
    return kind == EffectKind.EFFECT_KIND_NOT_RESTORED
        || EnumSet.of(
                COMPARISON_FAILS,
                POOL_STAYS,
                STILL_REJECTED,
                STILL_FROZEN,
                STILL_ANSWERED,
                STILL_OUT,
                PLAN_WAITS)
            .contains(this);
  }
}
