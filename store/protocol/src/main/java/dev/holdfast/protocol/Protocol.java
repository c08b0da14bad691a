package dev.holdfast.protocol;

import dev.holdfast.endpoint.Change;
import dev.holdfast.format.Feature;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.Reply;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.RequestTable;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.protocol.state.Transition;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The entry to the state machine. Every request takes these steps:
///
/// 1. A repeated request gets its first reply from the [RequestTable], and changes nothing.
/// 2. [Permissions] checks the caller's roles.
/// 3. [CommandTable] carries the command out.
/// 4. [AfterCommand] draws the consequences for other parts of the state.
/// 5. The revision grows if the state is another object than before.
/// 6. [Auditing] and the request table record the outcome, also that of a refused command.
public final class Protocol {

  private Protocol() {}

  /// The state once an entry of `format` is in the log.
  public static State reaching(State state, int format) {
    return format <= state.rules().format() ? state : Upgrade.to(format, state);
  }

  /// Applies one request.
  ///
  /// @param stamp the leader's time in the log entry. If it is earlier than the store's clock, the
  ///   clock stays where it is
  public static Step apply(State before, Request request, Instant stamp) {
    State state = before.at(stamp);
    Optional<RequestTable.Entry> earlier =
        request.key().flatMap(key -> state.requests().find(key.id()));
    if (earlier.isPresent()) {
      return repeat(state, request.key().orElseThrow(), earlier.get());
    }
    Optional<Refusal> spent = request.key().flatMap(key -> spent(state, key.id()));
    if (spent.isPresent()) {
      return new Step(
          state, Reply.first(state.revision(), Outcome.Refused.because(spent.get())), List.of());
    }
    return conclude(state, request, carryOut(state, request));
  }

  private static Transition carryOut(State state, Request request) {
    Command command = request.command();
    Optional<Refusal> denied = Permissions.judge(state, request.caller(), command);
    if (denied.isPresent()) {
      return Transition.refused(state, denied.get());
    }
    Change change =
        new Change(
            request.caller(), Auditing.reason(state, request), state.clock(), state.revision() + 1);
    return AfterCommand.apply(
        state, CommandTable.carryOut(state, command, change), command, change);
  }

  /// Returns the earlier reply if this is the same request again, and a refusal if a different
  /// request has used the id.
  private static Step repeat(State state, Request.Key key, RequestTable.Entry earlier) {
    if (earlier.body().equals(key.body())) {
      return new Step(state, earlier.reply().repeated(), List.of());
    }
    Refusal refusal = new Refusal.RequestIdReused(key.id(), earlier.at());
    return new Step(
        state, Reply.first(state.revision(), Outcome.Refused.because(refusal)), List.of());
  }

  /// Refuses a request whose reply is no longer remembered. Carrying it out a second time could
  /// overwrite changes that were made after the first time.
  private static Optional<Refusal> spent(State state, String id) {
    return state.requests().spent().contains(id)
        ? Optional.of(
            new Refusal.RequestForgotten(
                id, Limits.REQUEST_MEMORY.toMinutes(), Limits.REMEMBERED_REQUESTS))
        : Optional.empty();
  }

  private static Step conclude(State before, Request request, Transition transition) {
    boolean changed = transition.state() != before;
    State carriedOut = transition.state();
    State after = changed ? carriedOut.with(carriedOut.counters().nextRevision()) : carriedOut;
    Reply reply = Reply.first(after.revision(), transition.outcome());
    after = Auditing.audited(before, after, request, transition.outcome(), changed);
    if (request.key().isPresent()) {
      Reply stored = Reply.first(after.revision(), storedForm(transition.outcome(), after));
      after =
          after.with(
              after
                  .requests()
                  .remember(
                      request.key().get(),
                      stored,
                      after.clock(),
                      after.has(Feature.FORGOTTEN_REQUEST_IDS)));
    }
    return new Step(after, reply, transition.events());
  }

  private static Outcome storedForm(Outcome outcome, State state) {
    return state.has(Feature.REFUSAL_CAUSES) ? outcome : OldRefusalTexts.inReply(outcome, state);
  }
}
