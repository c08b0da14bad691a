package dev.holdfast.source;

import dev.holdfast.record.DomainName;
import java.util.Optional;

/// What a planner needs to know of a head. [Head] and [HeadProgress] describe the components.
///
/// @param acceptedAt the revision at which the version became the head

public record HeadStatus(
    DomainName zone,
    Version version,
    long acceptedAt,
    long edition,
    long movedAt,
    long plan,
    HeadProgress.Extent extent,
    long doubtedAt,
    boolean isMixed,
    Optional<Head.Copy> ownCopy,
    boolean isContested) {

  public static HeadStatus of(SourceZone stored, String planner) {
    Head head = stored.head();
    return new HeadStatus(
        stored.zone(),
        head.version(),
        head.by().revision(),
        head.edition(),
        head.movedAt(),
        head.plan(),
        stored.extent(),
        head.progress().doubtedAt(),
        head.progress().isMixed(),
        head.copyOf(planner),
        head.copies().stream().anyMatch(it -> it.standing() == VersionComparison.CONTESTED));
  }
}
