package dev.holdfast.replica.storage;

/// How far a node's directory has come, in values that only grow. The other members keep the last
/// they have seen of each node; a directory that is behind it is an old copy.
///
/// @param start how many times the node has started with the directory; 0 under releases that did
///   not count
/// @param startId random for each start, so that two starts from copies of one directory differ
/// @param term the newest term that the node has stored
/// @param index up to which its log is known to be committed, or at a start holds entries
public record DirectoryState(long start, String startId, long term, long index) {

  /// Of a directory that no start was counted in.
  public static final DirectoryState NONE = new DirectoryState(-1, "", -1, -1);

  public boolean isOfStart(DirectoryState other) {
    return start == other.start && startId.equals(other.startId);
  }

  /// Whether this directory is missing something that was seen of it.
  public boolean isBehind(DirectoryState seen) {
    return seen.start > start
        || seen.start == start && !seen.startId.equals(startId)
        || seen.term > term
        || seen.index > index;
  }

  /// The greater values of both, unless `next` is of an older copy.
  public DirectoryState and(DirectoryState next) {
    return next.start > start || isOfStart(next)
        ? new DirectoryState(
            next.start, next.startId, Math.max(term, next.term), Math.max(index, next.index))
        : this;
  }

  @Override
  public String toString() {
    return "start %d (%s), term %d and log entry %d".formatted(start, startId, term, index);
  }
}
