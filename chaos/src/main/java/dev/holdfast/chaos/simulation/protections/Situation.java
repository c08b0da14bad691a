package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.chaos.simulation.Scenario;

/// What a series of runs must contain. Each excuse for a bad answer that a judge accepts is among
/// these, so that the report shows how often it was needed.
public enum Situation implements Scenario.Counted {
  COMMAND("commands"),
  SNAPSHOT_COPY("commands that a copy from a snapshot has applied too"),
  REST("states at rest"),
  FAILED_OVER("answers without a dead or drained member of their pools"),
  NOTHING_HEALTHY("bad answers of records without a healthy value that is not drained"),
  EXCUSED_BY_FREEZE("bad answers that a freeze excuses"),
  EXCUSED_BY_POLICY("bad answers that the record's policy excuses"),
  EXCUSED_BY_GUARD("bad answers that a guard on removals excuses"),
  WEIGHTED_AND_GUARDED("answers of weighted pools in which a guard keeps an address"),
  ALIAS_FOLLOWED("answers of an ALIAS that were compared with its target"),
  CHANGED_BY_FACTS("changes of answers after a new result, a lost vote or a drain"),
  CHANGED_AFTER_WAIT("changes of answers at the end of a guard's wait"),
  PLANNER_BLINDED("planners that could not reach healthy backends"),
  PLANNER_STOPPED("planners that were paused or gone"),
  PLANNER_WOKEN("planners that woke up with their earlier results"),
  PLANNER_RESTARTED("planners that restarted, and reported successes before failures"),
  VOTE_LOST("votes lost after a minute of reports without them"),
  VERDICT_FORGOTTEN("health states that were no longer needed"),
  EXCUSED_BY_PLANNERS("wrong health states that blind, silent or missing planners explain"),
  ROLE_CHANGED("changes of a planner's role"),
  RESTORED("restores of a backup"),
  SCHEDULE_EDITED("edits of the schedule of checks"),
  FAILED_CLOSED("records that failed closed"),
  DEAD_EDIT_REFUSED("refusals of edits whose answers would be dead"),
  DEAD_EDIT_OVERRIDDEN("such edits that an override let pass"),
  EDIT_COUNTED("edits that count for guard, budget or stage"),
  RETURNED("returns of plans to a name's previous desired state"),
  OVERRIDDEN("enactments that an override excuses"),
  BUDGET_REFUSED("refusals by a budget"),
  STAGE_PASSED("stages passed"),
  ABORT_RESTORED("record sets that an abort restored"),
  PLAN_ROLLED_BACK("plans rolled back"),
  NAME_ROLLED_BACK("names or single record sets rolled back"),
  UNREACHED_REJECTED("values rolled back before they had reached their names"),
  REJECTED_KEPT_OUT("rolled-back values that a plan stated again and did not bring"),
  REJECTED_RETURNED("rolled-back values that a person let return"),
  CORRECTED("corrections of rolled-back record sets by plans"),
  FAILED_OVER_IN_FREEZE("changes of answers under the freeze of a rollback"),
  ROLL_OUT_REPAIRED("repairs that sent a rollout back to its first stage"),
  POOL_KEPT("puts that kept a pool or an ALIAS"),
  PINNED("puts that made an answer static on purpose"),
  RETIRED("names retired"),
  REVERTED("new names that a revert took back"),
  PAIR_RETIRED("runs that ended with the retirement of a CNAME and its target"),
  PLAN_PREVIEWED("previews of plans"),
  DRAIN_PREVIEWED("previews of drains"),
  DRIFT_LISTED("names listed as drift"),
  ARRIVED("runs in which the newest files arrived everywhere");

  private final String words;

  Situation(String words) {
    this.words = words;
  }

  @Override
  public String words() {
    return words;
  }
}
