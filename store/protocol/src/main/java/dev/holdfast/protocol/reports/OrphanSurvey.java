package dev.holdfast.protocol.reports;

import dev.holdfast.drift.Orphans;
import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Pools;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.guard.Retirement;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.PlannerScope;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.Edit;
import dev.holdfast.protocol.write.LiveWriter;
import dev.holdfast.protocol.write.OverrideUse;
import dev.holdfast.protocol.write.Writer;
import dev.holdfast.record.DomainName;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.Aliases;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides what becomes of each name in one planner's list of orphans, and tries the deletion. This
/// is `Due` in `Retirement.tla`. The report itself, drift and previews all use it.
public final class OrphanSurvey {

  /// What becomes of an orphan.
  public sealed interface Fate {

    /// The first report from `at` on retires the name.
    record Due(Instant at) implements Fate {}

    record Kept(Reason reason) implements Fate {}

    /// The name is due, but the write refuses its deletion.
    record Refused(Refusal refusal) implements Fate {}
  }

  /// Why an orphan is not retired.
  public enum Reason {
    NO_PERMISSION,
    TOO_MANY,
    CHANGED_BY_HAND,
    DISPUTED,
    /// A planner is silent, or has a problem with the zone's files.
    FILES_UNKNOWN,
    /// An abort could restore an alias to the name.
    ROLL_OUT
  }

  private record Vote(Orphans list, boolean isCurrent) {}

  private final State state;
  private final SortedMap<DomainName, Fate> fates = new TreeMap<>();
  private final Map<String, PlannerScope> scopes = new HashMap<>();

  /// For each list, how many of its names are under each permission. No order of these maps is
  /// used.
  private final IdentityHashMap<Orphans, Map<DomainName, Long>> counts = new IdentityHashMap<>();

  private Optional<LiveWriter.Result> deletion = Optional.empty();

  private OrphanSurvey(State state) {
    this.state = state;
  }

  /// Surveys a list that is stored in `state`.
  public static OrphanSurvey of(State state, Orphans list, Change change) {
    OrphanSurvey survey = new OrphanSurvey(state);
    survey.judgeAll(list, survey::votes);
    survey.delete(state, change);
    return survey;
  }

  /// What would become of the names if all planners reported them, and nothing else changed until
  /// the delay is over.
  public static SortedMap<DomainName, Fate> preview(State state, Orphans.Report report) {
    OrphanSurvey survey = new OrphanSurvey(state);
    Orphans list = OrphanTransitions.listed(state, report, Orphans.NONE, _ -> true);
    survey.judgeAll(list, _ -> List.of(new Vote(list, true)));
    State later = state.at(survey.dueTimes().max(Comparator.naturalOrder()).orElse(state.clock()));
    survey.delete(later, new Change("", "", later.clock(), later.revision() + 1));
    return survey.fates;
  }

  /// The fates of the names that no other planner has in its files.
  public SortedMap<DomainName, Fate> fates() {
    return fates;
  }

  public Stream<Instant> dueTimes() {
    return fates.values().stream()
        .filter(Fate.Due.class::isInstance)
        .map(it -> ((Fate.Due) it).at());
  }

  Optional<LiveWriter.Result> deletion() {
    return deletion;
  }

  /// A name that somebody has created or restored after its retirement belongs to that person.
  public static boolean canBeOrphan(NameState name) {
    return !name.wanted().isEmpty()
        && !name.owner().isOuterSide()
        && !name.owner().equals(name.zone().orElseThrow().name())
        && !(name.provenance() instanceof Provenance.ByHand edit && edit.wanted().isEmpty());
  }

  private void judgeAll(Orphans list, Function<NameState, List<Vote>> votes) {
    for (Orphans.Name listed : list.names()) {
      NameState name = state.zones().at(listed.owner());
      if (canBeOrphan(name)) {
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

  /// Deletes the due names together, so that an alias and its target can both go. A refused name is
  /// left out, and the others are tried again.
  private void delete(State when, Change change) {
    Set<DomainName> due = new TreeSet<>(fates.keySet());
    due.removeIf(
        owner -> !(fates.get(owner) instanceof Fate.Due(Instant at)) || at.isAfter(when.clock()));
    State drawn = when.drawingGeneration();
    for (int round = 0; !due.isEmpty(); round++) {
      LiveWriter writer =
          new LiveWriter(
              drawn,
              new Writer.Retiring(),
              drawn.lastGeneration(),
              Command.Mode.ATOMIC,
              OverrideUse.none(),
              change);
      due.forEach(
          owner -> writer.write(drawn.zones().at(owner), new Edit(Wanted.NONE, Pools.NONE)));
      LiveWriter.Result written = writer.conclude();
      if (!written.refused()) {
        deletion = Optional.of(written);
        return;
      }
      int tried = due.size();
      for (Refusal refusal : written.refusals()) {
        refusal
            .endpoint()
            .filter(due::remove)
            .ifPresent(owner -> fates.put(owner, new Fate.Refused(refusal)));
      }
      if (due.size() == tried || round > Aliases.LONGEST_CHAIN) {
        due.forEach(owner -> fates.put(owner, new Fate.Refused(written.refusals().getFirst())));
        return;
      }
    }
  }
}
