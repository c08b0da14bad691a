package dev.holdfast.protocol;

import dev.holdfast.endpoint.Change;
import dev.holdfast.protocol.plans.AtomicPlans;
import dev.holdfast.protocol.refresh.Refreshes;
import dev.holdfast.protocol.sources.HeadLiveness;
import dev.holdfast.protocol.sources.SoaUpdates;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Transition;
import dev.holdfast.protocol.verdicts.Voting;
import dev.holdfast.protocol.write.PlanEffects;

/// The consequences that any command can have, in their order. They happen in the command's step,
/// so no reader sees a state without them.
///
/// | | step | why it has this place |
/// |---|---|---|
/// | 1 | ALIAS records follow their targets. | It writes more names, which all later steps must see. |
/// | 2 | Planners lose their votes with their roles. | It could have any place: it reads only roles. |
/// | 3 | Waiting plans are counted again for the guards. | It needs all writes of the command. |
/// | 4 | The heads of sources become dirty. | It needs those writes too. |
/// | 5 | The SOAs of plan files go live. | A head that step 4 has made dirty must hold its SOA back. |
/// | 6 | Overtaken atomic plans are abandoned. | It needs the final fences, and marks heads itself. |
///
/// A step with nothing to do returns the same [State] object, because [Protocol] raises the
/// revision for any other.
final class AfterCommand {

  private AfterCommand() {}

  /// @param carriedOut the result of the command itself
  static Transition apply(State before, Transition carriedOut, Command command, Change change) {
    Transition done = Refreshes.withAliases(before, carriedOut);
    State state = Voting.withRoles(before, done.state());
    state = PlanEffects.updated(before, state, command);
    state = HeadLiveness.withDirtyHeads(before, state, command, change);
    state = SoaUpdates.applied(before, state, command, change);
    Transition all =
        state == done.state() ? done : new Transition(state, done.outcome(), done.events());
    return AtomicPlans.settled(before, all, command, change);
  }
}
