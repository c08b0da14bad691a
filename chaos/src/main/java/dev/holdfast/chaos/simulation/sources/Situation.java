package dev.holdfast.chaos.simulation.sources;

import dev.holdfast.chaos.simulation.engine.Counted;

/// What a series of runs must contain, and all exemptions of the judges.
public enum Situation implements Counted {
  COMMAND("commands"),
  FOLLOWERS_COMPARED("commands after which the followers were compared with new ones"),
  SNAPSHOT_COPY("commands that a copy from a snapshot has applied too"),
  REST("states at rest"),
  COMMIT("commits"),
  REVERT("reverts"),
  FORCED_PUSH("forced pushes"),
  OLD_CLONE("clones replaced by old ones"),
  PAUSE("pauses of agents between two calls"),
  REPLY_LOST("replies lost"),
  UPGRADE("planners upgraded"),
  SEAL_REFUSED("plans refused when they were sealed"),
  JOB_REFUSED("submissions refused for their version"),
  HEAD_ADVANCED("moves of a head to a later push"),
  RETIRED("names retired"),
  RETIRED_FOR_WILDCARD("retired names for which a wildcard answers"),
  SQUASH_MERGE("squash merges"),
  REBASE_MERGE("rebase merges"),
  PULL_REQUEST_ABANDONED("pull requests abandoned"),
  STRAY_CHECKOUT("stray checkouts"),
  HALF_WRITTEN("half-written files"),
  BRANCH_CHANGED("changes of the production branch by all planners"),
  MAIN_REPLACED_BRANCH("new commits of main that have replaced a head which they do not contain"),
  JOB_WITHOUT_SOURCE_REFUSED("outdated submissions without a source refused"),
  INNER_ZONE_CREATED("inner zones created after their files"),
  ARRIVED("runs in which the newest files arrived everywhere"),

  // The exemptions.
  BACK_BY_OPERATOR(
      "returns to older files that an operator has accepted",
      "A person has asked for that version."),
  BACK_BY_ALL(
      "returns to older files that all reporting planners have made",
      "The store cannot distinguish this from a force push."),
  BACK_WITHOUT_ORDER(
      "returns to unversioned files that have never been the head",
      "The store cannot distinguish such files from an edit."),
  BACK_TO_DROPPED(
      "returns to an unknown version that a force push has dropped",
      "The version seems later than the head by its ancestry, its number or its time."),
  RESTORE(
      "restores after which the checks forgot later versions",
      "A restored store cannot know what it had accepted after its backup."),
  BACK_IN_UPGRADE(
      "names that went back by a planner of the earlier release",
      "Such a planner sends no version."),
  BACK_AFTER_EARLIER_PLANNER(
      "names that went back after a planner of the earlier release wrote them",
      "The files have no commit whose time would show that they are older, or the store had no report of that planner."),
  OTHER_BRANCH_ASKED_FOR(
      "side branches and edits that went live",
      "A job without --branch or all reporting planners have asked for those files."),
  NEWER_FILES_WAIT(
      "newer files that were not the head at rest",
      "They are unversioned, do not descend from the head, or people have gone back from them."),
  OLDER_THAN_ABANDONED_HEAD(
      "new commits of the production branch that waited after people had gone back from a later head",
      "Shallow clones cannot show that people have not gone back from that commit too."),
  OUTDATED_IN_OTHER_ZONE(
      "newer files that waited because the head of another zone descends from them",
      "An outdated commit is behind in every zone."),
  NAME_LISTED(
      "names that differed from the newest files at rest", "The drift lists each of these names."),
  ZONE_LISTED(
      "names that differed from files which are not the head", "The drift lists their zone."),
  APPLIED_BESIDE_PUT(
      "manually changed names that differed from a fully applied head",
      "A person has put records there, and no plan has changed the name since."),
  HIDDEN_BY_NEW_NAME(
      "names that lost their address because a new name hid their wildcard",
      "A slice or another plan separates two new names of one subtree."),
  RETIRED_BY_VOTES(
      "names that lost their address in a retirement by planners of the earlier release",
      "That release retires by the votes of reporting planners, whatever has become of the plan, and a new source takes its votes over."),
  LEFT_BEFORE_UPGRADE(
      "names that stayed after they had left the files",
      "Names that left the files before an upgrade belong to no source."),
  LEFT_WHILE_UNCERTAIN(
      "names that stayed after they had left the files of uncertain planners",
      "Only planners whose source was not certain have offered the name, so it belongs to no source.");

  private final String words;
  private final String reason;

  Situation(String words) {
    this(words, "");
  }

  Situation(String words, String reason) {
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
