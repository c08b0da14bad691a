package dev.holdfast.protocol.sources;

import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.format.Feature;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.core.Fence;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.HeadProgress.Extent;
import dev.holdfast.source.SourceFiles;
import dev.holdfast.source.SourceZone;
import dev.holdfast.source.Sources;
import dev.holdfast.zone.NameLookup;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// Finds out whether a head is fully applied: no part of it is unsealed, waits, or was abandoned,
/// overtaken, undone or overwritten by another source.
///
/// The store does not have the files. So when something interferes with a plan, the store only puts
/// the head in doubt, and a planner then compares the zone again.
public final class HeadLiveness {

  /// Why a head is not fully applied.
  public enum Obstacle {
    NO_FILES,
    NOT_PLANNED,
    ROLLED_BACK,
    PLAN_WAITS
  }

  private final State before;
  private final State after;
  private final Command command;
  private final Change change;
  private Sources sources;

  /// Empty until a name of a source is written.
  private Optional<List<Plan.Sealed>> sealedPlans = Optional.empty();

  private HeadLiveness(State before, State after, Command command, Change change) {
    this.before = before;
    this.after = after;
    this.command = command;
    this.change = change;
    this.sources = after.sources();
  }

  /// The result is empty if the head is fully applied.
  public static Optional<Obstacle> obstacle(State state, SourceZone stored) {
    return obstacle(
        stored,
        () ->
            state.plans().sealedNewestFirst().stream()
                .anyMatch(plan -> waitsIn(state, plan, stored)));
  }

  /// For a caller that has found the waiting names already, and need not read all plans again.
  ///
  /// @param planWaits whether a sealed plan can still go live at a name that the source has or had
  public static Optional<Obstacle> obstacle(SourceZone stored, BooleanSupplier planWaits) {
    if (stored.extent() == Extent.NO_FILES) {
      return Optional.of(Obstacle.NO_FILES);
    }
    if (!stored.rolledBack().isEmpty()) {
      return Optional.of(Obstacle.ROLLED_BACK);
    }
    if (stored.extent() != Extent.PLANNED) {
      return Optional.of(Obstacle.NOT_PLANNED);
    }
    // Each plan of the source stops the clock, so the plans need not be read while it runs.
    boolean waits = stored.head().progress().liveSince().isEmpty() && planWaits.getAsBoolean();
    return waits ? Optional.of(Obstacle.PLAN_WAITS) : Optional.empty();
  }

  /// The plans of others count too, because cleanup deletes a plan of the source that they cover.
  private static boolean waitsIn(State state, Plan.Sealed plan, SourceZone stored) {
    NameLookup names = new NameLookup(state.zones());
    for (DomainName owner : plan.contents().endpoints().tailMap(stored.zone(), true).keySet()) {
      if (!owner.isWithin(stored.zone())) {
        break;
      }
      if (Fence.passes(plan.generation(), names.at(owner)) && stored.hasOrHad(owner)) {
        return true;
      }
    }
    return false;
  }

  /// `after` with the doubts that a command has caused.
  public static State withDirtyHeads(State before, State after, Command command, Change change) {
    if (before == after
        || after.sources().byZone().isEmpty()
        || command instanceof Command.Refresh) {
      return after;
    }
    HeadLiveness liveness = new HeadLiveness(before, after, command, change);
    if (command instanceof Command.AbandonPlan(long generation)) {
      sealed(before, generation).ifPresent(plan -> liveness.markDirtyWherePending(plan, false));
    } else if (command instanceof Command.SealPlan seal) {
      sealed(after, seal.generation())
          .filter(HeadLiveness::isOfEarlierRelease)
          .ifPresent(plan -> liveness.markDirtyWherePending(plan, true));
    } else {
      before.zones().byName().differences(after.zones().byName(), liveness::zoneChanged);
    }
    return after.with(liveness.sources);
  }

  private static Optional<Plan.Sealed> sealed(State state, long generation) {
    return state
        .plans()
        .find(generation)
        .filter(Plan.Sealed.class::isInstance)
        .map(Plan.Sealed.class::cast);
  }

  private static boolean isOfEarlierRelease(Plan.Sealed plan) {
    return plan.origin().source() == PlanOrigin.Source.FILES
        && plan.origin().sourceFiles().isEmpty();
  }

  private void markDirtyWherePending(Plan.Sealed plan, boolean isMixed) {
    sources =
        sources.revised(it ->
            waitsIn(after, plan, it)
                ? it.with(
                    it.head()
                        .progress()
                        .markedDirty(change)
                        .mixed(isMixed || it.head().progress().isMixed()),
                    change)
                : it);
  }

  private void zoneChanged(DomainName apex, Optional<Zone> was, Optional<Zone> is) {
    if (was.isEmpty() || is.isEmpty()) {
      sources =
          sources.revised(it ->
              it.zone().isWithin(apex) || apex.isWithin(it.zone()) ? it.markedDirty(change) : it);
      return;
    }
    List<SourceZone> heads =
        sources.byZone().tailMap(apex, true).entrySet().stream()
            .takeWhile(it -> it.getKey().isWithin(apex))
            .flatMap(it -> it.getValue().values().stream())
            .toList();
    Optional<String> source =
        sealed(before, command.enactedPlan())
            .flatMap(it -> it.origin().sourceFiles())
            .map(SourceFiles::source);
    boolean isOfSource = source.isPresent();
    if (heads.isEmpty()
        || (isOfSource
            && after.rejections().byName().isEmpty()
            && heads.stream()
                .allMatch(it -> it.rolledBack().isEmpty() && it.source().equals(source.get())))) {
      return;
    }
    was.get()
        .endpoints()
        .differences(
            is.get().endpoints(),
            (owner, old, next) -> {
              NameState name = new NameState(owner, is, next);
              for (SourceZone stored : sources.over(name)) {
                if (stored.names().containsKey(owner)) {
                  NameState earlier = new NameState(owner, was, old);
                  SourceZone noted = written(stored, earlier, name, isOfSource);
                  boolean isOverwritten =
                      source.filter(it -> !it.equals(stored.source())).isPresent()
                          && edits(earlier, name);
                  sources = sources.with(isOverwritten ? noted.markedDirty(change) : noted);
                } else if (!isOfSource
                    && stored.marks().containsKey(owner)
                    && overtakes(new NameState(owner, was, old), name)) {
                  // A planner whose newer files have the name again may be relying on that plan.
                  sources = sources.with(stored.markedDirty(change));
                }
              }
            });
  }

  /// A plan also changes the answers of the ALIASes that follow its names, which is no edit.
  private boolean edits(NameState was, NameState is) {
    return after.has(Feature.SHARED_EDITS) && !is.wanted().isSameAs(was.wanted());
  }

  private SourceZone written(SourceZone stored, NameState was, NameState is, boolean isOfSource) {
    DomainName owner = is.owner();
    boolean isByHand = is.provenance() instanceof Provenance.ByHand;
    boolean isWritten = is.generation() > was.generation();
    if (command instanceof Command.RollBack && isWritten && isByHand) {
      return stored
          .withRolledBack(stored.rolledBack().plus(owner, change.revision()))
          .markedDirty(change);
    }
    if ((isOfSource || (command.enactedPlan() > 0 && after.has(Feature.ROLLED_BACK_RETURNS)))
        && is.provenance() instanceof Provenance.ByHand edit
        && !stored.rolledBack().containsKey(owner)
        && !after.rejections().against(owner, edit.wanted()).isEmpty()) {
      // A rollback keeps the plan's value out. Only a plan of the source has stopped the clock.
      SourceZone held = stored.withRolledBack(stored.rolledBack().plus(owner, change.revision()));
      return isOfSource ? held : held.markedDirty(change);
    }
    if (stored.rolledBack().containsKey(owner) && (!isByHand || isCorrected(was, is))) {
      SourceZone released = stored.withRolledBack(stored.rolledBack().minus(owner));
      return isOfSource ? released : released.markedDirty(change);
    }
    return !isOfSource
            && isWritten
            && (is.endpoint().filter(it -> it.live().change().isUndo()).isPresent()
                || isAwaited(was))
        ? stored.markedDirty(change)
        : stored;
  }

  /// Whether the rollback has ended, while another manual change stays.
  private boolean isCorrected(NameState was, NameState is) {
    return after.rejections().at(is.owner()).isEmpty()
        && was.provenance() instanceof Provenance.ByHand then
        && is.provenance() instanceof Provenance.ByHand now
        && !now.types().containsAll(then.types());
  }

  private boolean overtakes(NameState was, NameState is) {
    return is.generation() > was.generation() && isAwaited(was);
  }

  private boolean isAwaited(NameState name) {
    DomainName owner = before.zones().nameIn(name.zone().orElseThrow().name(), name.owner());
    if (sealedPlans.isEmpty()) {
      sealedPlans = Optional.of(before.plans().sealedNewestFirst());
    }
    return sealedPlans.get().stream()
        .anyMatch(plan -> Fence.passes(plan.generation(), name) && plan.contents().covers(owner));
  }
}
