package dev.holdfast.protocol.sources;

import dev.holdfast.drift.Orphans;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.format.Feature;
import dev.holdfast.guard.Retirement;
import dev.holdfast.protocol.sources.OrphanScan.Fate;
import dev.holdfast.protocol.sources.OrphanScan.Reason;
import dev.holdfast.protocol.state.PlannerScope;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.NameReferences;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.HeadProgress.Extent;
import dev.holdfast.source.Membership;
import dev.holdfast.source.SourceZone;
import dev.holdfast.source.VersionComparison;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Reference;
import dev.holdfast.zone.Zone;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The conditions under which a marked name is due for its retirement.
final class MarkedNames {

  private final State state;
  private final SourceZone stored;
  private final boolean isLive;
  private final boolean mayBeTruncated;
  private final List<NameState> orphans;

  /// How many orphans are in no files at all, and how many of these are under each permission.
  private record Missing(int names, Map<DomainName, Long> byPermission) {
    static Missing of(List<NameState> inNoFiles) {
      return new Missing(
          inNoFiles.size(),
          inNoFiles.stream()
              .flatMap(name -> permissionAt(name).stream())
              .collect(Collectors.groupingBy(Retirement::suffix, Collectors.counting())));
    }
  }

  private final Missing all;

  /// A zone that is split off leaves its former names on the parent's side. They must not stop the
  /// retirement of the parent's own names.
  private final Missing own;

  private final Set<DomainName> reverted;

  /// Whether each head of this source is not fully applied, by its zone.
  private final Map<DomainName, Boolean> heldHeads = new TreeMap<>();

  MarkedNames(State state, SourceZone stored, boolean areFilesEmpty, boolean isLive) {
    this.state = state;
    this.stored = stored;
    this.isLive = isLive;
    this.mayBeTruncated = areFilesEmpty || stored.marks().size() > Orphans.MAX_LISTED;
    this.orphans =
        stored.marks().keySet().stream()
            .limit(Orphans.MAX_LISTED)
            .map(owner -> ParentSide.meantBy(state, stored.zone(), owner))
            .filter(name -> isOrphan(state, stored, name))
            .toList();
    List<NameState> inNoFiles =
        orphans.stream()
            .filter(name -> !state.sources().haveOnItsSide(name, state.zones()))
            .toList();
    this.all = Missing.of(inNoFiles);
    this.own = Missing.of(inNoFiles.stream().filter(it -> !it.owner().isOuterSide()).toList());
    Set<DomainName> found =
        mayBeTruncated ? Set.of() : new RevertedNames(state, stored).among(inNoFiles);
    // Files that also lack half of the zone's older names are truncated, and not reverted.
    this.reverted =
        found.isEmpty()
                || 2 * (own.names() - found.size())
                    >= orphans.getFirst().zone().orElseThrow().answering()
            ? Set.of()
            : found;
  }

  /// The orphans that need neither a permission nor its delay. See [RevertedNames].
  Set<DomainName> reverted() {
    return reverted;
  }

  static boolean isOrphan(State state, SourceZone stored, NameState name) {
    return (OrphanScan.canBeOrphan(name) || ParentSide.canBeOrphan(name, state.zones()))
        && stored.zone().isWithin(name.zone().orElseThrow().name());
  }

  private static Optional<Retirement> permissionAt(NameState name) {
    return name.zone().orElseThrow().retirementAt(name.owner().plain());
  }

  SortedMap<DomainName, Fate> fates() {
    SortedMap<DomainName, Fate> fates = new TreeMap<>();
    for (NameState name : orphans) {
      fates.put(
          name.owner(),
          reasonToKeep(name)
              .<Fate>map(Fate.Kept::new)
              .or(() -> reasonToWait(name).map(Fate.Waits::new))
              .orElseGet(() -> new Fate.Due(dueAt(name))));
    }
    return fates;
  }

  private Optional<Reason> reasonToKeep(NameState name) {
    Zone zone = name.zone().orElseThrow();
    Optional<Retirement> permission = permissionAt(name);
    if (state.sources().haveOnItsSide(name, state.zones())) {
      return Optional.of(Reason.OTHER_SOURCE);
    }
    if (reverted.contains(name.owner())) {
      return Optional.empty();
    }
    if (permission.isEmpty()) {
      return Optional.of(Reason.NO_PERMISSION);
    }
    Missing missing = name.owner().isOuterSide() ? all : own;
    // Half of a zone is too much for any budget, because a small zone could otherwise vanish as a
    // whole.
    if (mayBeTruncated
        || missing.byPermission().get(permission.get().suffix()) > permission.get().terms().budget()
        || 2 * missing.names() >= zone.answering()) {
      return Optional.of(Reason.TOO_MANY);
    }
    if (name.provenance() instanceof Provenance.ByHand) {
      return Optional.of(Reason.CHANGED_BY_HAND);
    }
    return stored.marks().get(name.owner().plain()).isDisputed()
        ? Optional.of(Reason.DISPUTED)
        : Optional.empty();
  }

  private Optional<Reason> reasonToWait(NameState name) {
    if (name.zone()
        .flatMap(Zone::rollOut)
        .filter(it -> it.isRunning() || it.isAborted())
        .isPresent()) {
      return Optional.of(Reason.ROLL_OUT);
    }
    // If two sources have dropped the name, each may have put something in its place.
    if (!isLive
        || others(name)
            .anyMatch(
                it -> it.hasOrHad(name.owner()) && HeadLiveness.obstacle(state, it).isPresent())) {
      return Optional.of(Reason.HEAD_NOT_LIVE);
    }
    if (state.has(Feature.KEPT_POINTERS)
        && NameReferences.to(name, state.zones(), Set.of(Reference.Kind.ADDRESS))
            .anyMatch(it -> awaitsEdit(state.zones().at(it.owner())))) {
      return Optional.of(Reason.ADDRESS_LIVE);
    }
    boolean mayBeWanted =
        others(name).anyMatch(it -> it.extent() == Extent.NAMES_MISSING)
            || state.planners().byKey().entrySet().stream()
                .anyMatch(it -> mayWant(it.getKey(), it.getValue(), name));
    return mayBeWanted ? Optional.of(Reason.FILES_UNKNOWN) : Optional.empty();
  }

  /// Whether the files of this source may want something else at a host than it has. A planner
  /// derives PTR records from the files, and not from what is live. If the host is as the files
  /// say, its PTR record was removed on purpose.
  private boolean awaitsEdit(NameState host) {
    return state.sources().over(host).stream()
        .filter(it -> it.source().equals(stored.source()) && it.extent() != Extent.NO_FILES)
        .filter(it -> it.hasOrHad(host.owner()))
        .anyMatch(it -> isAhead(it) || isHeld(it) || awaitsRetirement(host));
  }

  /// A planner moves the heads of its zones in separate steps. Until this zone has followed, the
  /// store cannot know whether the newer files have the PTR record again.
  private boolean isAhead(SourceZone other) {
    return other.head().by().revision() > stored.head().by().revision()
        && !other
            .head()
            .version()
            .checkout()
            .key()
            .equals(stored.head().version().checkout().key());
  }

  private boolean isHeld(SourceZone head) {
    return heldHeads.computeIfAbsent(
        head.zone(), _ -> HeadLiveness.obstacle(state, head).isPresent());
  }

  private boolean awaitsRetirement(NameState host) {
    return !state.sources().have(host)
        && host.zone().orElseThrow().retirementAt(host.owner()).isPresent();
  }

  private Stream<SourceZone> others(NameState name) {
    return state.sources().onSideOf(name, state.zones()).stream()
        .filter(it -> !it.source().equals(stored.source()) || !it.zone().equals(stored.zone()));
  }

  /// Whether the name may be in files that are no head and are not known to be older: those of an
  /// earlier release, broken ones, or those that wait for the other planners.
  private boolean mayWant(String planner, PlannerStatus status, NameState name) {
    Optional<DomainName> zone = status.zoneOf(name.owner(), name.zone().orElseThrow().name());
    if (zone.isEmpty() || !PlannerScope.of(state, planner).covers(name.owner())) {
      return false;
    }
    Optional<SourceZone> own =
        state
            .sources()
            .membershipOf(planner)
            .filter(Membership::isCertain)
            .flatMap(it -> state.sources().find(it.source(), zone.get()))
            .filter(it -> !it.head().isPlaceholder());
    return own.isEmpty()
        || (!status.isSilent(state.clock())
            && (!status.zones().get(zone.get()).problem().isEmpty()
                || own.get()
                    .head()
                    .copyOf(planner)
                    .filter(it -> it.standing() == VersionComparison.CONTESTED)
                    .isPresent()));
  }

  /// The delay also starts anew with the permission, so that its author can see in the drift what
  /// it will delete.
  private Instant dueAt(NameState name) {
    if (reverted.contains(name.owner())) {
      return stored.marks().get(name.owner().plain()).at();
    }
    Retirement permission = permissionAt(name).orElseThrow();
    Stream<Instant> starts =
        Stream.concat(Stream.of(stored), others(name))
            .filter(it -> it.marks().containsKey(name.owner().plain()))
            .map(it ->
                state
                    .clock()
                    .minus(it.head().progress().liveTime(state.clock()))
                    .plus(it.marks().get(name.owner().plain()).liveTime()));
    return Stream.concat(
            starts,
            Stream.of(permission.by().at(), name.endpoint().orElseThrow().lastEdit().change().at()))
        .max(Comparator.naturalOrder())
        .orElseThrow()
        .plus(permission.terms().delay());
  }
}
