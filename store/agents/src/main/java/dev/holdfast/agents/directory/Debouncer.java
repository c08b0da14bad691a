package dev.holdfast.agents.directory;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// Decides which files of a zone are complete, and which may still be written to.
///
/// A file that was renamed into place is complete at once. Nothing shows whether the program that
/// writes a file in place has come to its end, so such a file counts as complete when it has not
/// changed for a while. The same goes for a file that has disappeared: many programs replace a file
/// by deleting it first.
final class Debouncer {

  private final WatchContext context;
  private final Map<Path, FileStamp> stamps = new HashMap<>();

  /// The files that may be incomplete, each with the time of its last change.
  private final SortedMap<Path, Instant> incomplete = new TreeMap<>();

  Debouncer(WatchContext context) {
    this.context = context;
  }

  FileStamp stamp(Path file) {
    return stamps.getOrDefault(file, FileStamp.MISSING);
  }

  Map<Path, FileStamp> stamps() {
    return stamps;
  }

  /// The files that exist.
  Set<Path> files() {
    return stamps.keySet();
  }

  /// The files that may still be being written, and those that have just disappeared.
  Set<Path> incomplete() {
    return incomplete.keySet();
  }

  /// Records the current stamp of a file.
  ///
  /// @return whether it differs from the previous one
  boolean update(Path file, FileStamp stamp) {
    Instant now = context.clock().instant();
    FileStamp before = stamp(file);
    boolean hasChanged = !stamp.equals(before);
    if (hasChanged) {
      // A file that is seen to change counts from this moment. The time of a new one is its own,
      // because it may have been there before the planner, or have come with its whole directory.
      boolean hasOwnTime =
          stamp.kind() == FileStamp.Kind.FILE
              && !stamp.isSameFile(before)
              && stamp.changed().isBefore(now);
      incomplete.put(file, hasOwnTime ? stamp.changed() : now);
      stamps.compute(file, (_, _) -> stamp.equals(FileStamp.MISSING) ? null : stamp);
    }
    Instant since = incomplete.get(file);
    if (since != null && isComplete(file, stamp, since, now)) {
      incomplete.remove(file);
    }
    return hasChanged;
  }

  /// Takes an operator's word that the file is complete as it was last seen. An empty or missing
  /// file still has to settle, because it would take all its records away.
  void accept(Path file) {
    if (stamp(file).size() > 0) {
      incomplete.remove(file);
    }
  }

  void forget(Path file) {
    stamps.remove(file);
    incomplete.remove(file);
  }

  private boolean isComplete(Path file, FileStamp stamp, Instant since, Instant now) {
    return context.settle().isZero()
        || !now.isBefore(since.plus(context.settle()))
        || stamp.kind() == FileStamp.Kind.UNUSABLE
        || stamp.size() > 0 && stamp.isFinished()
        || renamedAt(file)
            .filter(at -> at.plus(FileEvents.PAUSE).isBefore(Instant.now()))
            .isPresent();
  }

  /// The times of a file do not show a rename that follows the write within one tick of the
  /// kernel's clock, some 4 ms. The events do: the file appears, and is not written to afterwards.
  private Optional<Instant> renamedAt(Path file) {
    FileStamp stamp = stamp(file);
    return context
        .events()
        .createdAt(file)
        .filter(at -> stamp.size() > 0 && !stamp.changed().isAfter(at));
  }

  /// The first incomplete file that does not seem to have been renamed into place.
  Optional<Path> awaited() {
    return incomplete.keySet().stream().filter(file -> renamedAt(file).isEmpty()).findFirst();
  }

  /// The time until all files are complete if none changes again.
  Duration remaining() {
    Instant now = context.clock().instant();
    return incomplete.entrySet().stream()
        .map(file ->
            renamedAt(file.getKey())
                .map(at -> Duration.between(Instant.now(), at.plus(FileEvents.PAUSE)))
                .orElse(Duration.between(now, file.getValue().plus(context.settle()))))
        .max(Comparator.naturalOrder())
        .orElse(Duration.ZERO);
  }
}
