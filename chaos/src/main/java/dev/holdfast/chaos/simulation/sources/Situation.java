package dev.holdfast.chaos.simulation.sources;

import dev.holdfast.chaos.simulation.Scenario;

/// What a series of runs must contain. The exemptions for a return to older files are among these,
/// so that the report shows how often each was needed.
public enum Situation implements Scenario.Counted {
  COMMAND("commands"),
  SNAPSHOT_COPY("commands that a copy from a snapshot has applied too"),
  REST("states at rest"),
  COMMIT("commits"),
  REVERT("reverts"),
  FORCED_PUSH("forced pushes"),
  OLD_CLONE("clones replaced by old ones"),
  PAUSE("pauses of agents between two calls"),
  REPLY_LOST("replies lost"),
  RESTORE("backups restored"),
  UPGRADE("planners upgraded"),
  SEAL_REFUSED("plans refused when they were sealed"),
  JOB_REFUSED("submissions refused for their version"),
  HEAD_ADVANCED("moves of a head to a later push"),
  BACK_BY_OPERATOR("returns to older files that an operator has accepted"),
  BACK_BY_ALL("returns to older files that all reporting planners have made"),
  BACK_WITHOUT_ORDER("returns to unknown files without an order"),
  BACK_TO_DROPPED("returns to an unknown version that a forced push has dropped"),
  BACK_IN_UPGRADE("names that went back beside a planner of the earlier release"),
  NAME_LISTED("differences that the drift lists by name"),
  ZONE_LISTED("differences that the drift lists by zone"),
  RETIRED("names retired"),
  RETIRED_FOR_WILDCARD("retired names for which a wildcard answers"),
  HIDDEN_BY_NEW_NAME("names whose wildcard a new name has hidden"),
  SQUASH_MERGE("squash merges"),
  REBASE_MERGE("rebase merges"),
  PULL_REQUEST_ABANDONED("pull requests abandoned"),
  STRAY_CHECKOUT("stray checkouts"),
  HALF_WRITTEN("half-written files"),
  BRANCH_CHANGED("changes of the production branch by all planners"),
  OTHER_BRANCH_ASKED_FOR(
      "side branches and edits that a job or all reporting planners have deployed"),
  MAIN_REPLACED_BRANCH("new commits of main that have replaced a head which they do not contain"),
  JOB_WITHOUT_SOURCE_REFUSED("outdated submissions without a source refused"),
  INNER_ZONE_CREATED("inner zones created after their files"),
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
