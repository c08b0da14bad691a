package dev.holdfast.protocol.sources;

import dev.holdfast.collection.SortedTable;
import dev.holdfast.drift.Orphans;
import dev.holdfast.endpoint.Change;
import dev.holdfast.guard.BudgetUsage;
import dev.holdfast.guard.Retirement;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Transition;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.SourceZone;
import dev.holdfast.source.Sources;
import dev.holdfast.source.Version;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.ZoneSettings;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// SetRetirement and Retire.
public final class RetirementTransitions {

  private RetirementTransitions() {}

  public static Transition setRetirement(
      State state, Command.SetRetirement command, Change change) {
    DomainName suffix = command.suffix();
    Optional<Zone> found = state.zones().enclosing(suffix);
    if (found.isEmpty()) {
      return Transition.refused(state, new Refusal.InNoZone(suffix));
    }
    Zone zone = found.get();
    Optional<Retirement> before = zone.settings().retirement(suffix);
    Outcome set = new Outcome.RetirementSet(command.terms());
    if (before.map(Retirement::terms).equals(command.terms())) {
      return Transition.of(state, set);
    }
    BudgetUsage spent = before.map(Retirement::spent).orElse(BudgetUsage.NONE);
    ZoneSettings after =
        zone.settings()
            .withRetirement(
                suffix, command.terms().map(terms -> new Retirement(suffix, terms, change, spent)));
    return after.retirements().size() > Retirement.MAX_IN_ZONE
        ? Transition.refused(
            state, new Refusal.TooManyRetirements(zone.name(), Retirement.MAX_IN_ZONE))
        : Transition.of(state.with(state.zones().with(zone.with(after))), set);
  }

  /// The commands that would change something at `now`. The leader proposes them.
  public static List<Command.Retire> due(State before, Instant now) {
    State state = before.at(now);
    Change trial = new Change("", "", state.clock(), state.revision() + 1);
    return state
        .sources()
        .all()
        .filter(it -> !it.marks().isEmpty())
        .map(it -> new Command.Retire(it.source(), it.zone()))
        .filter(command -> retire(state, command, trial).state() != state)
        .toList();
  }

  public static Transition retire(State state, Command.Retire command, Change change) {
    Optional<SourceZone> found =
        state
            .sources()
            .find(command.source(), command.zone())
            .filter(it -> HeadLiveness.obstacle(state, it).isEmpty());
    if (found.isEmpty()) {
      return Transition.of(state, new Outcome.Retired(List.of(), 0));
    }
    SourceZone stored =
        withoutNeedlessMarks(state, found.get())
            .with(found.get().head().progress().started(change.at()), change);
    State started = state.with(state.sources().with(stored));
    Version version = stored.head().version();
    String reason =
        "no longer in the plan files"
            + (version.checkout().isOrdered() ? " at " + version.text() : "");
    OrphanScan scan =
        OrphanScan.of(
            started, stored, new Change(change.author(), reason, change.at(), change.revision()));
    if (scan.deletion().isEmpty()) {
      return Transition.of(started, new Outcome.Retired(List.of(), 0));
    }
    State after = scan.deletion().get().state();
    List<DomainName> retired =
        scan.fates().keySet().stream()
            .filter(owner -> !MarkedNames.isOrphan(after, stored, after.zones().at(owner)))
            .toList();
    Sources sources =
        after
            .sources()
            .with(
                after
                    .sources()
                    .byName()
                    .get(stored.source())
                    .retiring(retired.stream().map(DomainName::plain).toList()));
    for (DomainName owner : retired) {
      // A plan that is being written may lack the name because it was live. The move refuses that
      // plan, and its planner compares again.
      for (SourceZone over : sources.onSideOf(after.zones().at(owner), after.zones())) {
        sources =
            sources.with(
                over.withMarks(over.marks().minus(owner.plain()))
                    .with(over.head().moved(change.revision(), 0), change));
      }
    }
    return new Transition(
        after.with(sources),
        new Outcome.Retired(retired, after.lastGeneration()),
        scan.deletion().get().events());
  }

  /// Removes the marks of names that are gone or are in other files. That must wait until the head
  /// is fully applied, because a waiting plan may still create such a name.
  private static SourceZone withoutNeedlessMarks(State state, SourceZone stored) {
    SortedTable<DomainName, SourceZone.Mark> marks = stored.marks();
    int kept = 0;
    for (DomainName owner : stored.marks().keySet()) {
      NameState name = ParentSide.meantBy(state, stored.zone(), owner);
      // A large zone that is split off would otherwise make the files look truncated for good.
      boolean isCrowdedOut =
          name.owner().isOuterSide() && stored.marks().size() > Orphans.MAX_LISTED;
      if (isCrowdedOut
          || !MarkedNames.isOrphan(state, stored, name)
          || state.sources().haveOnItsSide(name, state.zones())) {
        marks = marks.minus(owner);
      } else if (++kept > Orphans.MAX_LISTED) {
        break;
      }
    }
    return stored.withMarks(marks);
  }
}
