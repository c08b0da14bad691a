package dev.holdfast.agents.directory;

import dev.holdfast.agents.directory.DirectoryContents.Zone;
import dev.holdfast.agents.planfile.ReverseZones;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planfile.layout.ReverseTree;
import dev.holdfast.agents.planfile.problem.PlanProblem;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.Checkout;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Gives the reverse zones with derived PTR records their commit or number.
///
/// Such a zone is made of its own files and those of all forward zones. It has a version only while
/// all of these have the same one, and while that version has no [further
/// zone][ZoneSnapshot#OTHERS]. It is edited if any of them is.
///
/// For example, commit 2 moves a host from `a.example.yaml` to `b.example.yaml`, and a planner has
/// so far read only the first file. Its reverse zone lacks the host. If that counted as commit 2,
/// the store would mark the PTR record for retirement, and two planners would have different
/// records for one commit. So the zone has no version until the second file is read, and nothing is
/// planned there.
final class DerivedVersions {

  /// @param logged the problem that was logged last
  private record Last(
      Optional<PlannedContents> contents, Optional<Zone> version, Optional<String> logged) {
    static final Last NONE = new Last(Optional.empty(), Optional.empty(), Optional.empty());
  }

  private final ReverseZones reverse;
  private final Map<DomainName, Last> last = new HashMap<>();

  DerivedVersions(ReverseZones reverse) {
    this.reverse = reverse;
  }

  /// The status of the files that all derived zones depend on.
  ///
  /// @param others the status of [ZoneSnapshot#OTHERS]
  static Zone ofForward(Map<DomainName, Zone> zones, Zone others) {
    return zones.entrySet().stream()
        .filter(zone -> !ReverseTree.contains(zone.getKey()))
        .map(Map.Entry::getValue)
        .reduce(others, DerivedVersions::joined);
  }

  /// Files that git does not track count as an edit of the commit that the other files have.
  static Zone joined(Zone one, Zone other) {
    Optional<Checkout> checkout =
        one.checkout().flatMap(own -> other.checkout().flatMap(theirs -> common(own, theirs)));
    return new Zone(
        one.isRead() && other.isRead(),
        one.problem().or(other::problem),
        checkout,
        checkout.isPresent()
            && (one.isEdited() || other.isEdited() || !one.checkout().equals(other.checkout())));
  }

  private static Optional<Checkout> common(Checkout one, Checkout other) {
    if (one.equals(other) || !other.isOrdered()) {
      return Optional.of(one);
    }
    return one.isOrdered() ? Optional.empty() : Optional.of(other);
  }

  void retain(Set<DomainName> zones) {
    last.keySet().retainAll(zones);
  }

  /// The status of a derived zone for a planner. Contents that stay keep their version until they
  /// get another one. The call also logs a problem that has changed.
  ///
  /// @param own the status of the zone's own files, if it has any
  Zone describe(DomainName name, Optional<Zone> own, Zone forward) {
    Optional<PlannedContents> contents = reverse.inForce(name);
    Last before = last.getOrDefault(name, Last.NONE);
    Optional<Zone> current =
        Optional.of(own.map(it -> joined(it, forward)).orElse(forward))
            .filter(it -> it.checkout().isPresent() && reverse.isCurrent(name));
    Optional<Zone> version =
        current.or(() ->
            before.version().filter(_ -> before.contents().orElse(null) == contents.orElse(null)));
    Optional<String> ofOwnFiles = own.flatMap(Zone::problem);
    Optional<String> problem =
        reverse
            .problem(name)
            .map(PlanProblem::toString)
            .or(() ->
                forward
                    .problem()
                    .filter(_ -> current.isEmpty())
                    .map(it -> "the PTR records of %s wait for %s".formatted(name, it)))
            .filter(_ -> ofOwnFiles.isEmpty());
    if (!problem.equals(before.logged()) && ofOwnFiles.isEmpty()) {
      DirectoryLog.zone(name, problem.map(List::of).orElse(List.of()), contents.isPresent());
    }
    last.put(name, new Last(contents, version, problem));
    return new Zone(
        contents.isPresent(),
        ofOwnFiles.or(() -> problem),
        version.flatMap(Zone::checkout),
        version.filter(Zone::isEdited).isPresent());
  }
}
