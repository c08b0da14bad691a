package dev.holdfast.chaos.report;

import dev.holdfast.chaos.cluster.ResourceUse;
import java.time.Duration;

/// The resources of one node at the end of a segment of a soak run.
///
/// @param segment counted from 1
/// @param at the time since the start of the run
/// @param pid tells the processes of a node apart
/// @param storedBytes the size of the whole replicated state in the format of a snapshot
public record ResourceSample(
    int segment, Duration at, String node, long pid, long storedBytes, ResourceUse use) {

  /// The id that the node shares with its replacements: `a` for `a`, `a2` and `a3`.
  public String lineage() {
    return node.substring(0, 1);
  }
}
