package dev.holdfast.protocol.undo;

import dev.holdfast.endpoint.Change;
import dev.holdfast.format.Feature;
import dev.holdfast.freeze.Freezes;
import dev.holdfast.protocol.core.LiveWriter;
import dev.holdfast.protocol.plans.PlanChanges;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Transition;
import dev.holdfast.protocol.write.OverrideUse;
import dev.holdfast.protocol.write.Undo;
import dev.holdfast.protocol.write.Writer;
import dev.holdfast.record.DomainName;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.Edit;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/// RollBack: restores earlier values, rejects the undone ones, and freezes the restored names
/// against plans. It does so at all of its names or at none.
public final class RollBackTransition {

  private final State state;
  private final Command.RollBack command;
  private final Change change;
  private final EarlierValues earlier;

  private RollBackTransition(State state, Command.RollBack command, Change change) {
    this.state = state;
    this.command = command;
    this.change = change;
    this.earlier = new EarlierValues(state, command);
  }

  public static Transition rollBack(State state, Command.RollBack command, Change change) {
    Optional<Refusal> problem =
        OverrideUse.problem(state, command.overrides())
            .or(() ->
                command.selection() instanceof Command.Selection.LiveFrom(long plan)
                    ? PlanChanges.whyUnknown(state, plan)
                    : Optional.empty());
    if (problem.isPresent()) {
      return Transition.refused(state, problem.get());
    }
    return state.has(Feature.ONE_UNDO)
        ? new RollBackTransition(state, command, change).carryOut()
        : OldRollBacks.rollBack(state, command, change);
  }

  private Transition carryOut() {
    if (!earlier.refusals().isEmpty()) {
      return Transition.of(state, new Outcome.Refused(earlier.refusals()));
    }
    Transition whole = restore(earlier.all());
    if (!(whole.outcome() instanceof Outcome.Refused)
        || earlier.withoutAdded().size() == earlier.all().size()) {
      return whole;
    }
    // A new name that has to stay must not keep the other new names wrong.
    SequencedMap<DomainName, Wanted> unrefused = earlier.withoutAdded(whole.outcome().refusals());
    if (state.has(Feature.ADDED_NAMES)
        && unrefused.size() < earlier.all().size()
        && unrefused.size() > earlier.withoutAdded().size()) {
      Transition most = restore(unrefused);
      if (!(most.outcome() instanceof Outcome.Refused)) {
        return most;
      }
    }
    // A rollback that a freeze keeps from restoring anything must not report success.
    if (earlier.withoutAdded().isEmpty()
        && whole.outcome().refusals().stream().anyMatch(Refusal.Frozen.class::isInstance)) {
      return whole;
    }
    // New names that cannot give way to their wildcard must not keep the others wrong.
    Transition rest = restore(earlier.withoutAdded());
    return rest.outcome() instanceof Outcome.Refused ? whole : rest;
  }

  private Transition restore(SequencedMap<DomainName, Wanted> restored) {
    Rejecting rejecting = new Rejecting(state, command, earlier.plan(), restored, change);
    State revised =
        earlier
            .plan()
            .map(plan -> new RollOutCopies(plan, command, change.author()).revised(state))
            .orElse(state);
    if (restored.isEmpty() && rejecting.rejections() == state.rejections() && revised == state) {
      return Transition.of(
          state,
          earlier.plan().isPresent()
              ? new Outcome.Refused(earlier.refusalsOfPlan())
              : new Outcome.RolledBack(0, 0, false));
    }
    SequencedMap<DomainName, Edit> edits = new LinkedHashMap<>();
    restored.forEach((owner, wanted) -> edits.put(owner, Edit.of(state.zones().at(owner), wanted)));
    rejecting
        .restated()
        .forEach(name -> edits.putIfAbsent(name.owner(), new Edit(name.wanted(), name.pools())));

    State drawn = revised.with(rejecting.rejections()).drawingGeneration();
    LiveWriter.Result written =
        Undo.restore(
            drawn,
            new Writer.RollBack(),
            edits,
            Command.Mode.ATOMIC,
            OverrideUse.of(state, command.overrides()),
            change);
    if (written.refused()) {
      return Transition.of(state, new Outcome.Refused(written.refusals()));
    }
    boolean freezes = command.freeze() && !restored.isEmpty();
    return new Transition(
        freezes ? frozen(written.state(), restored.keySet(), change) : written.state(),
        new Outcome.RolledBack(drawn.lastGeneration(), restored.size(), freezes),
        written.events());
  }

  /// The reason of the freeze mentions the rollback, for those whose plans it refuses.
  public static State frozen(State state, Collection<DomainName> endpoints, Change change) {
    String reason = change.reason().isEmpty() ? "rolled back" : "rolled back: " + change.reason();
    Change plain = new Change(change.author(), reason, change.at(), change.revision());
    Change by = state.has(Feature.ONE_UNDO) ? plain.asUndo() : plain;
    Freezes freezes = state.freezes();
    for (DomainName owner : endpoints) {
      freezes = freezes.withEndpoint(owner, by);
    }
    return state.with(freezes);
  }
}
