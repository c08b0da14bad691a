package dev.holdfast.chaos.simulation.judge;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.DomainName;

/// A rollback to the previous contents gives other contents than the current ones.
final class RollBacksUndo implements Promise {

  @Override
  public void judge(State before, Request request, Step step) {
    if (!step.reply().repeat()
        && step.reply().outcome() instanceof Outcome.RolledBack
        && request.command() instanceof Command.RollBack back
        && back.destination() instanceof Command.Destination.Previous
        && back.selection() instanceof Command.Selection.Endpoints(var endpoints)) {
      endpoints.forEach(owner -> judge(before, step.state(), owner));
    }
  }

  private static void judge(State before, State after, DomainName owner) {
    if (Answers.unimpaired(before.zones().at(owner).wanted())
        .equals(Answers.unimpaired(after.zones().at(owner).wanted()))) {
      throw new BreachException(
          "a rollback undoes", "%s was rolled back to what it held".formatted(owner));
    }
  }
}
