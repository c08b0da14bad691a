package dev.holdfast.endpoint;

import dev.holdfast.format.Feature;
import dev.holdfast.format.Since;

/// The plan files from which a planner works.
///
/// @param digest is equal for files that say the same
/// @param since the store's revision when the planner took the files in. Planners of release 0.3.0
///   and earlier have no other order of their files
/// @param hasSource whether the store has checked the files against a head
public record FilesVersion(long digest, long since, @Since(Feature.SOURCES) boolean hasSource) {

  public static final FilesVersion UNKNOWN = new FilesVersion(0, 0);

  /// Some files of a source. The digest is not 0, because a plan that omits its version has that.
  public static final FilesVersion UNKNOWN_OF_SOURCE = new FilesVersion(-2, 0, true);

  public FilesVersion(long digest, long since) {
    this(digest, since, false);
  }

  public boolean isUnknown() {
    return equals(UNKNOWN) || equals(UNKNOWN_OF_SOURCE);
  }

  /// Whether these are other files that a planner took in later. The digest decides a tie, so that
  /// two planners never undo each other's plans.
  public boolean isNewerThan(FilesVersion other) {
    return !equals(UNKNOWN)
        && digest != other.digest
        && (since > other.since || since == other.since && digest > other.digest);
  }
}
