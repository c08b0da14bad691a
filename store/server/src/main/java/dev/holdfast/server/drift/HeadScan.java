package dev.holdfast.server.drift;

import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.format.Feature;
import dev.holdfast.mapping.HeadMessages;
import dev.holdfast.mapping.SoaMessages;
import dev.holdfast.mapping.VersionMessages;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.sources.HeadLiveness;
import dev.holdfast.protocol.sources.VersionOrder;
import dev.holdfast.protocol.state.PlannerScope;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.translation.plan.SoaTexts;
import dev.holdfast.source.Branch;
import dev.holdfast.source.Head;
import dev.holdfast.source.HeadProgress;
import dev.holdfast.source.SoaProgress;
import dev.holdfast.source.Source;
import dev.holdfast.source.SourceFiles;
import dev.holdfast.source.SourceZone;
import dev.holdfast.source.Sources;
import dev.holdfast.source.VersionComparison;
import dev.holdfast.v1.DriftCause;
import dev.holdfast.v1.HeadState;
import dev.holdfast.v1.SourceHead;
import dev.holdfast.v1.SourceSummary;
import dev.holdfast.zone.Zone;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The heads in one state, and whether each is fully applied.
public final class HeadScan {

  /// One source in one zone, whether or not it has a head there.
  ///
  /// @param zone absent for a source without zones
  public record Place(String source, Optional<DomainName> zone) implements Comparable<Place> {
    private static final Comparator<Place> ORDER =
        Comparator.comparing(Place::source).thenComparing(it -> it.zone.orElse(DomainName.ROOT));

    @Override
    public int compareTo(Place other) {
      return ORDER.compare(this, other);
    }

    /// The form for page tokens.
    public String text() {
      return source + zone.map(it -> " " + it).orElse("");
    }

    public static Place parse(String text) {
      String[] parts = text.split(" ", 2);
      return new Place(
          parts[0], parts.length == 1 ? Optional.empty() : Optional.of(DomainName.of(parts[1])));
    }
  }

  /// With the longest texts, these take less than 2 MiB.
  private static final int MAX_SUMMARIES = 1_000;

  private final State state;
  private final Optional<DomainName> zone;
  private final NameRanges ranges;

  /// @param zone the only zone of interest, if there is one
  HeadScan(NameRanges ranges, Optional<DomainName> zone) {
    this.state = ranges.state();
    this.zone = zone;
    this.ranges = ranges;
  }

  public static HeadScan of(
      WaitingNames names, State state, Instant now, Optional<DomainName> zone) {
    return new HeadScan(names.at(state, now), zone);
  }

  /// Whether a planner sends no versions although the store could check them. A report from before
  /// format 8 lacks the flag, so it does not count against a planner that has joined a source
  /// afterwards.
  public static boolean isOfEarlierRelease(State state, String planner, PlannerStatus status) {
    Sources.Member member = state.sources().members().get(planner);
    return state.has(Feature.SOURCES)
        && !status.summary().knowsSources()
        && (member == null || status.reportedAt().isAfter(member.joinedAt()));
  }

  /// How long a planner's clone has been behind a commit that it has fetched. The start is a
  /// reading of the planner's clock, which may be ahead.
  public static Duration cloneLag(PlannerStatus status, Instant now) {
    return status
        .summary()
        .gitClone()
        .filter(it -> it.fetched().isPresent() && !status.isSilent(now))
        .flatMap(PlannerStatus.Clone::fetchedSince)
        .filter(now::isAfter)
        .map(since -> Duration.between(since, now))
        .orElse(Duration.ZERO);
  }

  State state() {
    return state;
  }

  /// The heads of the zones for which their sources have files.
  Stream<SourceZone> withFiles() {
    return state
        .sources()
        .all()
        .filter(it -> it.extent() != HeadProgress.Extent.NO_FILES && isWanted(it.zone()));
  }

  /// Files may be named after a part of a zone of the store, or after a zone that does not exist
  /// yet.
  boolean isWanted(DomainName top) {
    return zone.isEmpty()
        || zone.get().equals(top)
        || zone.equals(state.zones().enclosing(top).map(Zone::name));
  }

  /// All heads, the zones that planners report and that have none yet, and the sources without
  /// zones.
  public NavigableSet<Place> places() {
    NavigableSet<Place> places = new TreeSet<>();
    state
        .sources()
        .all()
        .filter(this::isListed)
        .forEach(it -> places.add(new Place(it.source(), Optional.of(it.zone()))));
    state
        .planners()
        .byKey()
        .forEach((planner, status) ->
            state
                .sources()
                .membershipOf(planner)
                .ifPresent(member ->
                    status
                        .zones()
                        .keySet()
                        .forEach(top -> places.add(new Place(member.source(), Optional.of(top))))));
    Set<String> withZones = places.stream().map(Place::source).collect(Collectors.toSet());
    state.sources().byName().keySet().stream()
        .filter(it -> !withZones.contains(it))
        .forEach(it -> places.add(new Place(it, Optional.empty())));
    places.removeIf(it -> !it.zone().map(this::isWanted).orElse(zone.isEmpty()));
    return places;
  }

  /// A placeholder outlasts the stray checkout for which it was made.
  private boolean isListed(SourceZone stored) {
    return !stored.head().isPlaceholder()
        || stored.head().copies().stream()
            .anyMatch(it -> VersionOrder.isReporting(state, stored, it.planner()));
  }

  Optional<Branch> branchOf(String source) {
    return Optional.ofNullable(state.sources().byName().get(source)).flatMap(Source::branch);
  }

  /// A team with a role for only a suffix of a zone sees the heads that have names under that
  /// suffix.
  public Predicate<Place> visibleTo(String caller) {
    PlannerScope readable =
        new PlannerScope(DrainScopes.scopesOf(state, caller, Role.READER), state.zones());
    return place ->
        readable.isWholeStore()
            || place
                .zone()
                .map(readable::covers)
                .orElseGet(
                    () -> state.sources().byName().get(place.source()).founder().equals(caller))
            || find(place)
                .filter(stored ->
                    readable.scopes().stream().anyMatch(scope -> hasNameUnder(stored, scope)))
                .isPresent();
  }

  private static boolean hasNameUnder(SourceZone stored, Scope scope) {
    return scope instanceof Scope.Suffix(DomainName suffix)
        && stored.names().tailMap(suffix, true).keySet().stream()
            .limit(1)
            .anyMatch(it -> it.isWithin(suffix));
  }

  Optional<SourceZone> find(Place place) {
    return place.zone().flatMap(it -> state.sources().find(place.source(), it));
  }

  HeadState stateOf(Place place) {
    return find(place)
        .map(this::stateOf)
        .orElse(
            place.zone().isEmpty()
                ? HeadState.HEAD_STATE_NO_FILES
                : HeadState.HEAD_STATE_NOT_OFFERED);
  }

  HeadState stateOf(SourceZone stored) {
    return HeadLiveness.obstacle(stored, () -> oldestWaitingIn(stored).isPresent())
        .map(obstacle ->
            switch (obstacle) {
              case NO_FILES ->
                  planners(stored).anyMatch(it -> hasFilesAgain(stored, it))
                      ? HeadState.HEAD_STATE_NOT_OFFERED
                      : HeadState.HEAD_STATE_NO_FILES;
              case NOT_PLANNED -> HeadState.HEAD_STATE_NOT_PLANNED;
              case ROLLED_BACK -> HeadState.HEAD_STATE_ROLLED_BACK;
              case PLAN_WAITS -> HeadState.HEAD_STATE_PLAN_WAITS;
            })
        .orElse(HeadState.HEAD_STATE_LIVE);
  }

  /// A planner with a copy has files from before their removal, or from another branch. But a
  /// commit of the production branch may have added the zone, and wait because its file is edited.
  private boolean hasFilesAgain(SourceZone stored, String planner) {
    return stored
        .head()
        .copyOf(planner)
        .map(copy ->
            (copy.standing() == VersionComparison.CONTESTED
                    || copy.standing() == VersionComparison.OUTVOTED)
                && branchOf(stored.source())
                    .filter(it -> it.name().equals(copy.version().checkout().branch()))
                    .isPresent())
        .orElse(true);
  }

  /// The planners of the source that are at work in the zone.
  Stream<String> planners(SourceZone stored) {
    return state.planners().byKey().keySet().stream()
        .filter(it -> VersionOrder.isReporting(state, stored, it));
  }

  /// The plan that was sealed first of those that wait at a name of the head.
  Optional<Plan.Sealed> oldestWaitingIn(SourceZone stored) {
    Set<Long> found = new HashSet<>();
    for (NameRange range : ranges.within(stored.zone())) {
      range
          .plans()
          .forEach((generation, names) -> {
            if (!found.contains(generation)
                && NameRange.from(stored.zone(), names.waiting(), it -> it).stream()
                    .takeWhile(it -> it.isWithin(stored.zone()))
                    .anyMatch(stored::hasOrHad)) {
              found.add(generation);
            }
          });
    }
    return found.stream()
        .map(ranges::plan)
        .min(Comparator.comparingLong(it -> it.sealed().revision()));
  }

  /// Why a planner's version is drift. An older version with the head's records is none, unless the
  /// zone needs a repair, which that planner may not make.
  Optional<DriftCause> causeOf(SourceZone stored, Head.Copy copy) {
    Optional<DriftCause> cause =
        switch (copy.standing()) {
          case BEHIND ->
              Optional.of(DriftCause.DRIFT_CAUSE_FILES_BEHIND)
                  .filter(_ ->
                      copy.version().digest() != stored.head().version().digest()
                          || copy.version().hasOtherSoaThan(stored.head().version())
                          || stored.extent() == HeadProgress.Extent.PARTLY_PLANNED);
          case DIVERGED -> Optional.of(DriftCause.DRIFT_CAUSE_FILES_DIVERGED);
          case NOT_COMPARABLE -> Optional.of(DriftCause.DRIFT_CAUSE_FILES_NOT_COMPARABLE);
          case CONTESTED, OUTVOTED -> Optional.of(DriftCause.DRIFT_CAUSE_FILES_CONTESTED);
          case AT_HEAD, NEWER, CHOSEN, FORBIDDEN, HEAD_MOVED -> Optional.empty();
        };
    return cause.filter(_ -> VersionOrder.isReporting(state, stored, copy.planner()));
  }

  public SourceHead message(Place place) {
    SourceHead.Builder message =
        SourceHead.newBuilder()
            .setSource(place.source())
            .setZone(place.zone().map(DomainName::toString).orElse(""))
            .setState(stateOf(place));
    find(place).ifPresent(stored -> addHead(stored, message));
    branchOf(place.source()).map(HeadMessages::message).ifPresent(message::setBranch);
    Optional.ofNullable(state.sources().byName().get(place.source()))
        .map(Source::files)
        .map(files -> files.location().isEmpty() ? files.directory() : files.location())
        .ifPresent(message::setFilesLocation);
    return message.build();
  }

  private void addHead(SourceZone stored, SourceHead.Builder message) {
    Head head = stored.head();
    if (!head.isPlaceholder()) {
      message
          .setVersion(VersionMessages.message(head.version()))
          .setAcceptedAt(TimeMessages.message(head.by().at()))
          .setGeneration(head.plan())
          .setNameCount(stored.names().size())
          .setLeftCount(stored.marks().size())
          .setMixed(head.progress().isMixed());
    }
    message.setFollowsSoa(head.soa().isPresent());
    head.soa()
        .flatMap(SoaProgress::taken)
        .map(SoaMessages::message)
        .ifPresent(message::setTakenSoa);
    SoaTexts.ofHead(state, stored).ifPresent(message::setSoaDifference);
    head.accepted()
        .filter(it -> !it.isSameAs(head.version()))
        .map(VersionMessages::message)
        .ifPresent(message::setNextVersion);
    for (Head.Copy copy : head.copies()) {
      message.addCopies(
          HeadMessages.message(copy).toBuilder()
              .setReporting(VersionOrder.isReporting(state, stored, copy.planner()))
              .setDrifting(causeOf(stored, copy).isPresent()));
    }
  }

  /// One summary for each source and commit, in the order of the sources.
  List<SourceSummary> summaries() {
    Map<SourceFiles, List<SourceZone>> groups =
        withFiles()
            .sorted(Comparator.comparing(SourceZone::source))
            .collect(
                Collectors.groupingBy(
                    it ->
                        new SourceFiles(
                            it.source(),
                            it.head().version().checkout(),
                            it.head().version().isEdited()),
                    LinkedHashMap::new,
                    Collectors.toList()));
    return groups.entrySet().stream()
        .limit(MAX_SUMMARIES)
        .map(group ->
            SourceSummary.newBuilder()
                .setFiles(VersionMessages.message(group.getKey()))
                .setBranch(branchOf(group.getKey().source()).map(Branch::name).orElse(""))
                .setZoneCount(group.getValue().size())
                .setLiveZoneCount(
                    (int)
                        group.getValue().stream()
                            .filter(it -> stateOf(it) == HeadState.HEAD_STATE_LIVE)
                            .count())
                .build())
        .toList();
  }
}
