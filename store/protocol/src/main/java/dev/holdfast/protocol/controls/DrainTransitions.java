package dev.holdfast.protocol.controls;

import dev.holdfast.access.Role;
import dev.holdfast.drain.Drain;
import dev.holdfast.drain.Drains;
import dev.holdfast.endpoint.Change;
import dev.holdfast.format.Feature;
import dev.holdfast.protocol.refresh.DrainedNames;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Transition;
import java.time.Instant;
import java.util.Optional;

/// Drain and Undrain. A drain is a stored fact, like the verdict on a backend. After each of these
/// commands, `AnswerIndex` finds the names that have the addresses, and the leader proposes a
/// [Command.Refresh] that selects their answers anew.
public final class DrainTransitions {

  private DrainTransitions() {}

  public static Transition drain(State state, Command.Drain command, Change change) {
    Drains others = state.drains().withoutExpired(state.clock());
    Optional<Refusal> tooMany =
        Limit.DRAINS
            .checkShared(
                state, change.author(), others.byId().size() + 1, Refusal.TooManyDrains::new)
            .or(() -> tooManyOf(change.author(), state, others));
    if (tooMany.isPresent()) {
      return Transition.refused(state, tooMany.get());
    }
    Optional<Instant> until = command.validFor().map(state.clock()::plus);
    Drain drain =
        new Drain(
            change.revision(),
            command.networks(),
            command.scopes(),
            until,
            change,
            command.isForced());
    Transition stored =
        Transition.of(state.with(others.with(drain)), new Outcome.Drained(drain.id(), until, 0));
    return DrainedNames.rewrittenForOldPlanners(stored, drain);
  }

  private static Optional<Refusal> tooManyOf(String caller, State state, Drains others) {
    if (!state.has(Feature.FAIR_SHARES) || state.access().grantsEverywhere(caller, Role.OPERATOR)) {
      return Optional.empty();
    }
    long own =
        others.byId().values().stream().filter(it -> it.by().author().equals(caller)).count();
    return Limit.DRAINS_OF_CALLER.check(state, own + 1, Refusal.TooManyDrainsOfCaller::new);
  }

  public static Transition undrain(State state, Command.Undrain command) {
    Drains drains = state.drains().withoutExpired(state.clock());
    return drains.find(command.drain()).isEmpty()
        ? Transition.refused(state, new Refusal.NoSuchDrain(command.drain()))
        : Transition.of(
            state.with(drains.without(command.drain())), new Outcome.Undrained(command.drain()));
  }
}
