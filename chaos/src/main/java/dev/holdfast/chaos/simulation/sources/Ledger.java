package dev.holdfast.chaos.simulation.sources;

import dev.holdfast.record.DomainName;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/// What the judges remember about one store. A backup includes a copy, because a restored store
/// cannot know what happened after its backup.
///
/// @param heads the position of the files that the store has accepted last
/// @param known all versions that have been the head
/// @param accepted the versions that an operator has accepted since the head last changed
/// @param written for each name, the files whose plan has changed it last
/// @param manuallyChanged the names whose records a person has changed last
/// @param liveWithout for how long a head that lacks the name has been fully applied
/// @param createdBelowWildcard when a plan created each name that is unchanged since, if a wildcard
///   had answered for that name
/// @param isOfferedWithCertainty for each name that a head has had since its last retirement,
///   whether the source of any planner that has moved such a head was certain
record Ledger(
    SequencedMap<Part, Integer> heads,
    Set<Version> known,
    Set<Version> accepted,
    Map<DomainName, Origin> written,
    Set<DomainName> manuallyChanged,
    Map<DomainName, Duration> liveWithout,
    Map<DomainName, Instant> createdBelowWildcard,
    Map<DomainName, Boolean> isOfferedWithCertainty) {

  /// The files of one team in one zone.
  record Part(Repository repository, DomainName zone) {}

  record Version(Snapshot files, DomainName zone) {
    boolean isIn(Set<Version> versions) {
      return versions.stream()
          .anyMatch(it ->
              it.zone.equals(zone)
                  && it.files.team().equals(files.team())
                  && it.files.looksLike(files, zone));
    }
  }

  /// @param position the earliest that the files can have
  /// @param hasReport whether the store had a report of the planner when it sealed the plan
  record Origin(Snapshot files, int position, boolean isOfEarlierRelease, boolean hasReport) {}

  Ledger() {
    this(
        new LinkedHashMap<>(),
        new HashSet<>(),
        new HashSet<>(),
        new HashMap<>(),
        new HashSet<>(),
        new HashMap<>(),
        new HashMap<>(),
        new HashMap<>());
  }

  Optional<Snapshot> head(Part part) {
    return Optional.ofNullable(heads.get(part)).map(part.repository::at);
  }

  boolean isInAHead(DomainName owner) {
    return heads.keySet().stream()
        .anyMatch(part ->
            owner.isWithin(part.zone) && head(part).orElseThrow().entries.containsKey(owner));
  }

  Ledger copy() {
    return new Ledger(
        new LinkedHashMap<>(heads),
        new HashSet<>(known),
        new HashSet<>(accepted),
        new HashMap<>(written),
        new HashSet<>(manuallyChanged),
        new HashMap<>(liveWithout),
        new HashMap<>(createdBelowWildcard),
        new HashMap<>(isOfferedWithCertainty));
  }
}
