package dev.holdfast.source;

/// How a planner's version of a zone compares with the head.
public enum VersionComparison {
  AT_HEAD,
  NEWER,
  /// The version is not newer, but an operator has accepted it, or all planners have left the head
  /// for it.
  CHOSEN,
  BEHIND,
  /// The commit does not contain the head's, and is not known as one of its ancestors either.
  DIVERGED,
  /// The head has a commit or a number, and the version has none of that kind.
  NOT_COMPARABLE,
  /// The version would pass if the planner were alone, but another planner has not followed.
  CONTESTED,
  /// The version has been contested for so long that the loss of the other planners no longer lets
  /// it pass.
  OUTVOTED,
  /// The caller may not plan all names that the source has in the zone.
  FORBIDDEN,
  /// The head has moved after the planner read it.
  HEAD_MOVED;

  public boolean mayPlan() {
    return this == AT_HEAD || this == NEWER || this == CHOSEN;
  }
}
