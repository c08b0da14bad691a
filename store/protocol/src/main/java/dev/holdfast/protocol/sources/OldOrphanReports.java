package dev.holdfast.protocol.sources;

import dev.holdfast.collection.SortedTable;
import dev.holdfast.drift.Orphans;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.drift.PlannerStatus.ZoneFiles;
import dev.holdfast.drift.Planners;
import dev.holdfast.endpoint.Change;
import dev.holdfast.format.Legacy;
import dev.holdfast.protocol.core.LiveWriter;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.PlannerScope;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Transition;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.Membership;
import dev.holdfast.source.SourceZone;
import dev.holdfast.source.Sources;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// ReportOrphans, which only planners of release 0.3.0 send.
@Legacy
public final class OldOrphanReports {

  /// The most orphans that are stored by name for one planner. Further lists are only counted, and
  /// retire nothing.
  private static final int MAX_PER_PLANNER = 100_000;

  private OldOrphanReports() {}

  public static Transition reportOrphans(
      State state, Command.ReportOrphans command, Change change) {
    PlannerStatus planner = state.planners().byKey().get(command.planner());
    DomainName zone = command.report().zone();
    if (planner == null || !planner.zones().containsKey(zone)) {
      return Transition.refused(state, new Refusal.NoSuchPlanner(command.planner()));
    }
    Orphans before = planner.zones().get(zone).listed();
    Orphans list =
        listed(state, command.report(), before, PlannerScope.of(state, command.planner())::covers);
    List<DomainName> settled = new ArrayList<>(command.report().names());
    settled.removeAll(list.names().stream().map(Orphans.Name::owner).collect(Collectors.toSet()));
    if (list.names().size() > before.names().size()
        && planner.zones().values().stream().mapToInt(it -> it.listed().names().size()).sum()
            >= MAX_PER_PLANNER) {
      list = new Orphans(List.of(), list.names().size() + list.unlisted(), list.areFilesEmpty());
    }
    State reported =
        list.equals(before)
            ? state
            : state.with(state.planners().with(command.planner(), planner.withOrphans(zone, list)));
    OrphanScan scan = OldOrphanVotes.survey(reported, list, change);
    Optional<Instant> next =
        scan.dueTimes().filter(state.clock()::isBefore).min(Comparator.naturalOrder());
    if (scan.deletion().isEmpty()) {
      return Transition.of(reported, new Outcome.OrphansReported(List.of(), 0, settled, next));
    }
    LiveWriter.Result written = scan.deletion().get();
    State after = written.state();
    Predicate<DomainName> isGone =
        owner -> scan.fates().containsKey(owner) && after.zones().at(owner).wanted().isEmpty();
    return new Transition(
        after.with(
            revised(
                after.planners(),
                it ->
                    it.with(
                        it.names().stream().filter(name -> !isGone.test(name.owner())).toList()))),
        new Outcome.OrphansReported(
            scan.fates().keySet().stream().filter(isGone).toList(),
            after.lastGeneration(),
            settled,
            next),
        written.events());
  }

  /// The names of `report` that are orphans, each with the time that it has in `before`.
  static Orphans listed(
      State state, Orphans.Report report, Orphans before, Predicate<DomainName> mayPlan) {
    List<Orphans.Name> names =
        report.names().stream()
            .filter(owner -> owner.isWithin(report.zone()))
            .filter(mayPlan)
            .map(state.zones()::at)
            .filter(name ->
                OrphanScan.canBeOrphan(name)
                    && report.zone().isWithin(name.zone().orElseThrow().name()))
            .map(name ->
                before
                    .find(name.owner())
                    .orElseGet(() -> new Orphans.Name(name.owner(), state.clock(), false)))
            .toList();
    Orphans list = new Orphans(names, report.unlisted(), report.areFilesEmpty());
    return list.isEmpty() ? Orphans.NONE : list;
  }

  /// A planner that has a head no longer keeps its list up to date.
  public static Planners withoutList(Planners planners, String planner, DomainName zone) {
    PlannerStatus status = planners.byKey().get(planner);
    boolean hasList =
        status != null
            && status.zones().containsKey(zone)
            && status.zones().get(zone).orphans().isPresent();
    return hasList ? planners.with(planner, status.withOrphans(zone, Orphans.NONE)) : planners;
  }

  /// The state with the reports `next`, in which planners or their zones may be missing.
  public static State withReports(State before, Planners next) {
    Sources sources = before.sources();
    for (Map.Entry<String, PlannerStatus> planner : before.planners().byKey().entrySet()) {
      PlannerStatus was = planner.getValue();
      PlannerStatus is = next.byKey().get(planner.getKey());
      // The names of a planner that has joined only for the order are in no head either.
      if (sources.membershipOf(planner.getKey()).filter(Membership::isCertain).isEmpty()
          && (is == null || is.zones() != was.zones())
          && !isYetToJoin(sources, planner.getKey(), was)) {
        PlannerScope scope = PlannerScope.of(before, planner.getKey());
        sources =
            sources.revised(it ->
                disputed(
                    it,
                    owner ->
                        scope.covers(owner)
                            && has(before, was, owner)
                            && (is == null || !has(before, is, owner))));
      }
    }
    return before.with(afterDepartures(before, next)).with(sources);
  }

  /// Whether the planner has no names of its own outside the heads. That is so for one that a
  /// restored store has forgotten, but not for one that still has its list from before an upgrade.
  private static boolean isYetToJoin(Sources sources, String planner, PlannerStatus status) {
    return status.summary().knowsSources()
        && sources.membershipOf(planner).isEmpty()
        && status.zones().values().stream().allMatch(it -> it.orphans().isEmpty());
  }

  private static SourceZone disputed(SourceZone stored, Predicate<DomainName> isLost) {
    SortedTable<DomainName, SourceZone.Mark> marks = stored.marks();
    for (Map.Entry<DomainName, SourceZone.Mark> mark : stored.marks().entrySet()) {
      if (isLost.test(mark.getKey())) {
        marks =
            marks.plus(
                mark.getKey(),
                new SourceZone.Mark(mark.getValue().at(), mark.getValue().liveTime(), true));
      }
    }
    return stored.withMarks(marks);
  }

  /// Marks the orphans that a planner still had in its files when it, or its zone, left the
  /// reports. Otherwise the loss of one team's planner would let the planner of another team delete
  /// its names.
  private static Planners afterDepartures(State before, Planners next) {
    Planners marked = next;
    for (Map.Entry<String, PlannerStatus> planner : before.planners().byKey().entrySet()) {
      PlannerStatus was = planner.getValue();
      Optional<PlannerStatus> is = Optional.ofNullable(next.byKey().get(planner.getKey()));
      List<DomainName> gone = new ArrayList<>();
      was.zones()
          .differences(
              is.map(PlannerStatus::zones).orElse(SortedTable.empty()),
              (zone, _, files) -> {
                if (files.isEmpty()) {
                  gone.add(zone);
                }
              });
      if (!gone.isEmpty()) {
        PlannerScope scope = PlannerScope.of(before, planner.getKey());
        Predicate<DomainName> isLost =
            owner ->
                scope.covers(owner)
                    && has(before, was, owner)
                    && is.filter(it -> has(before, it, owner)).isEmpty();
        marked =
            revised(
                marked,
                list ->
                    list.with(
                        list.names().stream()
                            .map(it ->
                                isLost.test(it.owner())
                                    ? new Orphans.Name(it.owner(), it.since(), true)
                                    : notBefore(it, listedBy(before, was, it.owner())))
                            .toList()));
      }
    }
    return marked;
  }

  /// The loss of the planner that was the last to lack a name must not shorten the delay.
  private static Orphans.Name notBefore(Orphans.Name own, Optional<Orphans.Name> other) {
    return other
        .map(Orphans.Name::since)
        .filter(own.since()::isBefore)
        .map(since -> new Orphans.Name(own.owner(), since, own.isDisputed()))
        .orElse(own);
  }

  private static Optional<Orphans.Name> listedBy(
      State state, PlannerStatus planner, DomainName owner) {
    return state
        .zones()
        .enclosing(owner)
        .flatMap(zone -> planner.filesOf(owner, zone.name()))
        .flatMap(files -> files.listed().find(owner));
  }

  /// Whether the planner's report speaks against the retirement of the name.
  private static boolean has(State state, PlannerStatus planner, DomainName owner) {
    return state
        .zones()
        .enclosing(owner)
        .flatMap(zone -> planner.filesOf(owner, zone.name()))
        .filter(files -> files.listed().find(owner).map(Orphans.Name::isDisputed).orElse(true))
        .isPresent();
  }

  private static Planners revised(Planners planners, UnaryOperator<Orphans> revision) {
    Planners next = planners;
    for (Map.Entry<String, PlannerStatus> planner : planners.byKey().entrySet()) {
      for (Map.Entry<DomainName, ZoneFiles> zone : planner.getValue().zones().entrySet()) {
        Optional<Orphans> list = zone.getValue().orphans().map(revision);
        if (!list.equals(zone.getValue().orphans())) {
          next =
              next.with(
                  planner.getKey(),
                  next.byKey()
                      .get(planner.getKey())
                      .withOrphans(zone.getKey(), list.orElseThrow()));
        }
      }
    }
    return next;
  }
}
