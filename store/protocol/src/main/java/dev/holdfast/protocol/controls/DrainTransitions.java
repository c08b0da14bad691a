package dev.holdfast.protocol.controls;

import dev.holdfast.access.Role;
import dev.holdfast.drain.Drain;
import dev.holdfast.drain.Drains;
import dev.holdfast.endpoint.Change;
import dev.holdfast.format.Feature;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Transition;
import dev.holdfast.protocol.write.LiveWriter;
import java.time.Instant;
import java.util.Optional;

/// Drain and Undrain.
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
    State stored = state.with(others.with(drain));
    LiveWriter.Result written = DrainedNames.write(stored, drain, change);
    Outcome outcome = new Outcome.Drained(drain.id(), until, written.enacted());
    return written.enacted() == 0
        ? Transition.of(stored, outcome)
        : new Transition(written.state(), outcome, written.events());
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
