package dev.holdfast.chaos.simulation.engine;

/// Events that must occur in a series of runs: a simulation without faults proves nothing.
public enum CoverageGoal {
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
  REQUEST_FORGOTTEN("repeated requests refused because their replies were forgotten"),
  REQUEST_GIVEN_UP("requests given up"),
  COMMAND_ACCEPTED("commands accepted"),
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
  DRIFT_HELD_BACK("names that a freeze or guard held back until it was lifted"),
  DRIFT_BY_HAND("names that kept a manual change"),
  READ_CONFIRMED("reads confirmed by a majority"),
  DNS_ANSWER("DNS answers"),
  STATE_COMPARED("state checksums compared"),
  CONVERGED("runs that converged with a quorum alone");

  private final String words;

  CoverageGoal(String words) {
    this.words = words;
  }

  /// A description in the plural.
  public String words() {
    return words;
  }
}
