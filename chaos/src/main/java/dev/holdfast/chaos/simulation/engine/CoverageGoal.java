package dev.holdfast.chaos.simulation.engine;

/// Events that must occur in a series of runs, because a simulation without faults proves nothing,
/// and all exemptions of the judges.
public enum CoverageGoal implements Counted {
  NODE_KILLED("nodes killed"),
  POWER_CUT("power cuts"),
  NODE_PAUSED("nodes paused"),
  NODE_WIPED("nodes wiped"),
  CLOCK_JUMPED("clock jumps"),
  DISK_FULL("nodes that ended for a full disk"),
  COPY_RESTORED("directories put back to an old copy"),
  MEMORY_SHORT("requests refused for lack of memory"),
  TIME_PASSED("times in which nothing happened anywhere"),
  PARTITION("partitions"),
  MESSAGE_LOST("messages lost"),
  MESSAGE_TWICE("messages delivered twice"),
  MESSAGE_CUT_OFF("messages cut off"),
  LEADER_ELECTED("leaders elected"),
  LEADER_LOST("leaders that lost the lead"),
  ENTRY_CUT_BACK("log entries cut back"),
  ENTRY_COMMITTED("log entries committed"),
  ENTRY_REPLAYED("log entries applied again after a restart"),
  SNAPSHOT_TAKEN("snapshots taken"),
  SNAPSHOT_INSTALLED("snapshots sent to another node"),
  RESTARTED_FROM_SNAPSHOT("restarts from a snapshot"),
  REQUEST_SENT_AGAIN("requests sent again"),
  REQUEST_REPEATED("repeated requests answered from memory"),
  REQUEST_GIVEN_UP("requests given up"),
  COMMAND_ACCEPTED("commands accepted"),
  FOLLOWERS_COMPARED("commands after which the followers were compared with new ones"),
  COMMAND_REFUSED("commands refused"),
  PLAN_ABANDONED("plans left open by their planner"),
  PLAN_SEALED("plans sealed"),
  PLAN_ENACTED("plans enacted, in whole or in part"),
  LATE_WRITE_REFUSED("late writes refused"),
  PLAN_CLEANED("plans cleaned up"),
  PLAN_GONE("plans gone before an enactor had written them"),
  ENACTOR_HELD("enactors paused at any step"),
  ENACTOR_HELD_AT_STEP("enactors paused before a write or cleanup"),
  ENACTOR_STARVED("delays of starved enactors"),
  ENACTOR_CRASHED("enactors crashed"),
  PROCESS_HELD("planners, writers and others paused"),
  PROCESS_CRASHED("planners, writers and others crashed"),
  LIMIT_REACHED("commands refused by a limit"),
  GUARD_REFUSED("changes refused by a guard"),
  ZONE_GUARD_REFUSED("changes refused by the share or the budget of a zone"),
  STAGE_REFUSED("changes refused by the stage of a rollout"),
  STAGE_PASSED("stages of rollouts passed"),
  ROLL_OUT_ABORTED("rollouts aborted"),
  OVERRIDE_USED("overrides used"),
  FREEZE_HELD("changes held off by a freeze"),
  ROLLED_BACK("rollbacks"),
  ZONE_DELETED("zones deleted"),
  NAME_FORGOTTEN("deleted names forgotten"),
  FILES_REVERTED("returns of plan files to an earlier version"),
  NAME_REMOVED("names removed from plan files"),
  HEALTH_CHANGED("backends that failed or recovered"),
  BACKEND_DRAINED("drains"),
  ANSWER_REFRESHED("answers that followed health or drains"),
  PLANNER_RESTARTED("restarts of planners"),
  PROPOSAL_REFUSED("proposals of planners that the store refused"),
  READ_CONFIRMED("reads confirmed by a majority"),
  DNS_ANSWER("DNS answers"),
  STATE_COMPARED("state checksums compared"),
  CONVERGED("runs that converged with a quorum alone"),

  // The exemptions.
  EMPTIED_BY_OVERRIDE(
      "names that lost their last address under an override",
      "An operator has lifted never-empty, or may delete the zone."),
  CHANGED_IN_FREEZE(
      "changes of names under the freeze of a rollback",
      "That freeze stops only plans, imports and retirements."),
  SETS_LEFT_BY_PLAN(
      "record sets that an enacted plan left as they were",
      "The plan of a planner keeps manual changes."),
  REMOVAL_UNCOUNTED(
      "removed addresses that velocity did not count",
      "A rollback and the replacement of an only address remove no capacity."),
  REQUEST_FORGOTTEN(
      "repeated requests refused because their replies were forgotten",
      "The store keeps a reply only for a limited time."),
  DRIFT_HELD_BACK(
      "names at which a plan waited at rest",
      "A freeze, a guard or a rollback makes the store refuse that plan."),
  DRIFT_BY_HAND(
      "names that kept a manual change",
      "The change may be newer than the last change of the files."),
  UNAUDITED_REPEAT(
      "refused requests without an audit entry", "A request with the same id has one already."),
  UNAUDITED_REPORT(
      "reports and refreshes without an audit entry", "They change no answer and no health state."),
  UNAUDITED_OFFER(
      "joins and offers of planners without an audit entry",
      "They neither go back to older files nor take a name from the files."),
  UNAUDITED_WAIT(
      "waits of enactors and results of gates without an audit entry",
      "They are repeated every second, and decide nothing.");

  private final String words;
  private final String reason;

  CoverageGoal(String words) {
    this(words, "");
  }

  CoverageGoal(String words, String reason) {
    this.words = words;
    this.reason = reason;
  }

  @Override
  public String words() {
    return words;
  }

  @Override
  public String reason() {
    return reason;
  }
}
