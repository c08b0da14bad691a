package dev.holdfast.agents.planner;

import dev.holdfast.agents.directory.DirectoryContents;
import dev.holdfast.agents.planfile.contents.Delegation;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.record.DomainName;
import java.util.Optional;

/// The plan files that a planner works from.
///
/// @param directory as it was read
/// @param contents the same, with delegations to other zones of the store on the outer side of
///   their cuts
/// @param version by which planners of earlier releases order their files
public record FilesInForce(
    DirectoryContents directory,
    PlannedContents contents,
    FilesVersion version,
    FilesDigest digest) {

  static final FilesInForce NONE =
      new FilesInForce(
          DirectoryContents.NONE, PlannedContents.NONE, FilesVersion.UNKNOWN, FilesDigest.NONE);

  boolean has(DomainName owner) {
    return contents.endpoints().containsKey(owner);
  }

  /// Whether the file of a zone above `apex` has `owner`, and a plan would write it into the zone
  /// at `apex`.
  boolean reachesInto(DomainName apex, DomainName owner) {
    return !owner.isOuterSide()
        && Delegation.zoneOf(owner, contents).filter(apex::isBelow).isPresent();
  }

  /// The innermost zone with plan files that this name is in.
  Optional<DirectoryContents.Zone> zoneOf(DomainName owner) {
    if (owner.isOuterSide()) {
      return Optional.ofNullable(directory.zones().get(owner.outerZone()));
    }
    for (int labels = owner.labelCount(); labels >= 0; labels--) {
      DirectoryContents.Zone zone = directory.zones().get(owner.ancestor(labels));
      if (zone != null) {
        return Optional.of(zone);
      }
    }
    return Optional.empty();
  }

  /// Whether it is certain that the files lack this name. A missing or empty directory, and a file
  /// that could not be read yet, say nothing.
  boolean lacks(DomainName owner) {
    return !has(owner)
        && !directory.zones().isEmpty()
        && zoneOf(owner).map(DirectoryContents.Zone::isRead).orElse(true);
  }
}
