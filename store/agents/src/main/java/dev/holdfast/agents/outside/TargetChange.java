package dev.holdfast.agents.outside;

import dev.holdfast.agents.outside.TargetZone.Endpoint;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import java.util.Optional;

/// A change of one endpoint at a target.
///
/// @param held what the target held when it was read; its marker must still be the same
/// @param generation the generation that its marker has afterwards
/// @param contents the endpoint's whole new contents; empty to leave its records as they are
public record TargetChange(
    DomainName owner, Endpoint held, long generation, Optional<RecordSets> contents) {

  public TargetChange {
    if (generation < held.generation()) {
      throw new IllegalArgumentException(
          "generation %d after %d at %s".formatted(generation, held.generation(), owner));
    }
  }

  /// Replaces a marker that an earlier version wrote, and leaves the generation and the records.
  static TargetChange moveMarker(DomainName owner, Endpoint held) {
    return new TargetChange(owner, held, held.generation(), Optional.empty());
  }
}
