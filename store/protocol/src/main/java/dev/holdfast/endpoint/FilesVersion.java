package dev.holdfast.endpoint;

/// The plan files from which a planner works.
///
/// @param digest is equal for files that say the same
/// @param since the store's revision when the planner took the files in. Planners do not get new
///   files at the same moment, and this shows which of them has the newer ones
public record FilesVersion(long digest, long since) {

  public static final FilesVersion UNKNOWN = new FilesVersion(0, 0);

  /// Whether these are other files that a planner took in later. The digest decides a tie, so that
  /// two planners never undo each other's plans.
  public boolean isNewerThan(FilesVersion other) {
    return !equals(UNKNOWN)
        && digest != other.digest
        && (since > other.since || since == other.since && digest > other.digest);
  }
}
