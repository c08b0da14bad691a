package dev.holdfast.chaos.simulation.cluster;

import dev.holdfast.chaos.simulation.disk.Disk;
import dev.holdfast.replica.storage.DirectoryState;
import java.util.Optional;

/// A copy of a node's directory. Production code decides whether it is out of date.
///
/// @param epoch how often the node had lost its disk when the copy was made
public record DirectoryCopy(Member node, Disk disk, int epoch) {

  /// Whether a reachable node knows of entries that are missing here.
  boolean isSeenToBeOld() {
    return epoch == node.epoch()
        && node.reachable().stream()
            .flatMap(other -> other.disk().seen(node.id()).stream())
            .anyMatch(seen -> seen.index() > disk.last());
  }

  boolean isRefused() {
    return newer().isPresent();
  }

  /// What the others have recorded of the node's directory, if it is newer than this copy.
  private Optional<DirectoryState> newer() {
    DirectoryState held = disk.directory(disk.last());
    return node.reachable().stream()
        .flatMap(other -> other.disk().seen(node.id()).stream())
        .filter(held::isBehind)
        .findFirst();
  }

  /// @throws IllegalStateException if the node would refuse to start from it
  void requireNewest() {
    newer()
        .ifPresent(seen -> {
          throw new IllegalStateException(
              "%s does not start, though nobody touched its directory: it holds %s, and %s was seen"
                  .formatted(node.name(), disk.directory(disk.last()), seen));
        });
  }
}
