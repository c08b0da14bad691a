package dev.holdfast.protocol.sources;

import dev.holdfast.collection.SortedTable;
import dev.holdfast.drift.Orphans;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.format.Feature;
import dev.holdfast.format.Legacy;
import dev.holdfast.guard.Retirement;
import dev.holdfast.protocol.sources.OrphanScan.Fate;
import dev.holdfast.protocol.sources.OrphanScan.Reason;
import dev.holdfast.protocol.state.PlannerScope;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.SourceZone;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// How planners of release 0.3.0 retire a name: it is due once all planners of its zone have listed
/// it for the delay. Their lists say nothing about the names of a source.
@Legacy
public final class OldOrphanVotes {

  private record Vote(Orphans list, boolean isCurrent) {}

  private final State state;
  private final SortedMap<DomainName, Fate> fates = new TreeMap<>();
  private final Map<String, PlannerScope> scopes = new HashMap<>();

  /// For each list, how many of its names are under each permission. No order of these maps is
  /// used.
  private final IdentityHashMap<Orphans, Map<DomainName, Long>> counts = new IdentityHashMap<>();

  private OldOrphanVotes(State state) {
    this.state = state;
  }

  /// Surveys a list that is stored in `state`.
  public static OrphanScan survey(State state, Orphans list, Change change) {
    OldOrphanVotes votes = new OldOrphanVotes(state);
    votes.judgeAll(list, votes::votes);
    return new OrphanScan(votes.fates).deleting(state, change);
  }

  /// What would become of the names if all planners reported them, and nothing else changed until
  /// the delay is over.
  public static SortedMap<DomainName, Fate> preview(State state, Orphans.Report report) {
    OldOrphanVotes votes = new OldOrphanVotes(state);
    Orphans list = OldOrphanReports.listed(state, report, Orphans.NONE, _ -> true);
    votes.judgeAll(list, _ -> List.of(new Vote(list, true)));
    return new OrphanScan(votes.fates).afterDelay(state);
  }

  /// A planner of a source lists no orphans, and so prevents every retirement by votes.
  public static boolean decideIn(State state, DomainName zone) {
    List<String> planners =
        state.planners().byKey().entrySet().stream()
            .filter(it ->
                it.getValue().zones().containsKey(zone)
                    && PlannerScope.of(state, it.getKey()).reachesFilesOf(zone))
            .map(Map.Entry::getKey)
            .toList();
    return planners.isEmpty()
        ? !state.has(Feature.SOURCES)
        : planners.stream().allMatch(it -> state.sources().membershipOf(it).isEmpty());
  }

  /// The first marks of an upgraded planner's source: the names that all planners have listed.
  ///
  /// With different lists or another source, the zone may have several teams. It gets no marks
  /// then, because a name must not be retired by the head of a team that never had it.
  public static SortedTable<DomainName, SourceZone.Mark> agreedMarks(
      State state, String planner, DomainName zone) {
    OldOrphanVotes votes = new OldOrphanVotes(state);
    SortedMap<DomainName, SourceZone.Mark> marks = new TreeMap<>();
    Orphans list =
        Optional.ofNullable(state.planners().byKey().get(planner))
            .map(it -> it.zones().get(zone))
            .map(PlannerStatus.ZoneFiles::listed)
            .filter(it -> it.unlisted() == 0)
            .orElse(Orphans.NONE);
    IdentityHashMap<Orphans, Boolean> isSame = new IdentityHashMap<>();
    for (Orphans.Name listed : list.names()) {
      NameState name = state.zones().at(listed.owner());
      if (votes.isOpenToVotes(name)
          && state.sources().over(name).isEmpty()
          && !listed.isDisputed()
          && votes.votes(name).stream()
              .allMatch(vote ->
                  isSame.computeIfAbsent(vote.list(), it -> owners(it).equals(owners(list)))
                      && vote.list()
                          .find(listed.owner())
                          .filter(it -> !it.isDisputed())
                          .isPresent())) {
        marks.put(listed.owner(), new SourceZone.Mark(listed.since(), Duration.ZERO, false));
      }
    }
    return SortedTable.copyOf(marks);
  }

  private static List<DomainName> owners(Orphans list) {
    return list.names().stream().map(Orphans.Name::owner).toList();
  }

  /// Selects the names that release 0.3.0 compares with the files of `zone`, in its planners and
  /// its reviews.
  public static Predicate<NameState> foundByScan(State state, DomainName zone) {
    List<Orphans> reported = listsOf(state, zone);
    return name ->
        !name.provenance().files().equals(FilesVersion.UNKNOWN)
            || state.sources().over(name).stream().anyMatch(it -> it.hasOrHad(name.owner()))
            || reported.stream().anyMatch(it -> it.find(name.owner()).isPresent());
  }

  public static List<Orphans> listsOf(State state, DomainName zone) {
    return state.planners().byKey().values().stream()
        .flatMap(it -> Stream.ofNullable(it.zones().get(zone)))
        .flatMap(it -> it.orphans().stream())
        .toList();
  }

  private boolean isOpenToVotes(NameState name) {
    return OrphanScan.canBeOrphan(name)
        && state.sources().over(name).stream().noneMatch(it -> it.hasOrHad(name.owner()));
  }

  private void judgeAll(Orphans list, Function<NameState, List<Vote>> votes) {
    for (Orphans.Name listed : list.names()) {
      NameState name = state.zones().at(listed.owner());
      if (isOpenToVotes(name)) {
        judge(name, votes.apply(name)).ifPresent(fate -> fates.put(name.owner(), fate));
      }
    }
  }

  private List<Vote> votes(NameState name) {
    List<Vote> votes = new ArrayList<>();
    state
        .planners()
        .byKey()
        .forEach((key, planner) ->
            planner
                .filesOf(name.owner(), name.zone().orElseThrow().name())
                .filter(_ ->
                    scopes
                        .computeIfAbsent(key, _ -> PlannerScope.of(state, key))
                        .covers(name.owner()))
                .ifPresent(files ->
                    votes.add(
                        new Vote(
                            files.listed(),
                            files.problem().isEmpty() && !planner.isSilent(state.clock())))));
    return votes;
  }

  private Optional<Fate> judge(NameState name, List<Vote> votes) {
    List<Orphans.Name> entries =
        votes.stream().flatMap(vote -> vote.list.find(name.owner()).stream()).toList();
    if (entries.isEmpty() || entries.size() < votes.size()) {
      return Optional.empty();
    }
    Zone zone = name.zone().orElseThrow();
    Optional<Retirement> permission = zone.retirementAt(name.owner());
    if (permission.isEmpty()) {
      return kept(Reason.NO_PERMISSION);
    }
    if (votes.stream().anyMatch(vote -> isTooLong(vote.list, zone, permission.get()))) {
      return kept(Reason.TOO_MANY);
    }
    if (name.provenance() instanceof Provenance.ByHand) {
      return kept(Reason.CHANGED_BY_HAND);
    }
    if (entries.stream().anyMatch(Orphans.Name::isDisputed)) {
      return kept(Reason.DISPUTED);
    }
    if (!votes.stream().allMatch(Vote::isCurrent)) {
      return kept(Reason.FILES_UNKNOWN);
    }
    if (zone.rollOut().filter(it -> it.isRunning() || it.isAborted()).isPresent()) {
      return kept(Reason.ROLL_OUT);
    }
    return Optional.of(new Fate.Due(dueAt(name, entries, permission.get())));
  }

  private static Optional<Fate> kept(Reason reason) {
    return Optional.of(new Fate.Kept(reason));
  }

  /// Half of a zone is too much for any budget, because a small zone could otherwise vanish as a
  /// whole.
  private boolean isTooLong(Orphans list, Zone zone, Retirement permission) {
    long covered =
        counts
            .computeIfAbsent(
                list,
                _ ->
                    list.names().stream()
                        .flatMap(it -> zone.retirementAt(it.owner()).stream())
                        .collect(Collectors.groupingBy(Retirement::suffix, Collectors.counting())))
            .getOrDefault(permission.suffix(), 0L);
    return list.areFilesEmpty()
        || list.unlisted() > 0
        || covered > permission.terms().budget()
        || 2 * list.names().size() >= zone.answering();
  }

  /// The delay also starts anew with the permission, so that its author can see in the drift what
  /// it will delete.
  private static Instant dueAt(NameState name, List<Orphans.Name> entries, Retirement permission) {
    return Stream.concat(
            entries.stream().map(Orphans.Name::since),
            Stream.of(permission.by().at(), name.endpoint().orElseThrow().lastEdit().change().at()))
        .max(Comparator.naturalOrder())
        .orElseThrow()
        .plus(permission.terms().delay());
  }
}
