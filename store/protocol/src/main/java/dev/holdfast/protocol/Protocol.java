package dev.holdfast.protocol;

import dev.holdfast.audit.AuditEntry;
import dev.holdfast.endpoint.Change;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The state machine. [CommandTable] has the commands.
public final class Protocol {

  private Protocol() {}

  /// Applies one request.
  ///
  /// @param stamp the leader's time of the log entry; time never runs back, whatever it says
  public static Step apply(State before, Request request, Instant stamp) {
    State state = before.with(before.counters().at(stamp));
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
    Change change =
        new Change(request.caller(), request.reason(), state.clock(), state.revision() + 1);
    return conclude(
        state,
        request,
        Permissions.judge(state, request.caller(), request.command())
            .map(refusal -> Transition.of(state, Outcome.Refused.because(refusal)))
            .orElseGet(() -> CommandTable.carryOut(state, request.command(), change)));
  }

  /// The reply given before, if this is the same request; a refusal if another one has its id.
  private static Step repeat(State state, Request.Key key, RequestTable.Entry earlier) {
    if (earlier.body().equals(key.body())) {
      return new Step(state, earlier.reply().repeated(), List.of());
    }
    Refusal refusal =
        new Refusal(
            Rule.REQUEST_ID_REUSED,
            "request " + key.id(),
            "one body per request id",
            "another body, sent at " + earlier.at());
    return new Step(
        state, Reply.first(state.revision(), Outcome.Refused.because(refusal)), List.of());
  }

  /// The refusal of a request that was answered long ago: to carry it out now would put it over
  /// whatever came after.
  private static Optional<Refusal> spent(State state, String id) {
    return state.requests().spent().contains(id)
        ? Optional.of(
            new Refusal(
                Rule.REQUEST_FORGOTTEN,
                id,
                "a new request id",
                "one that was answered more than %d minutes or %d requests ago"
                    .formatted(Limits.REQUEST_MEMORY.toMinutes(), Limits.REMEMBERED_REQUESTS)))
        : Optional.empty();
  }

  private static Step conclude(State before, Request request, Transition transition) {
    boolean changed = transition.state() != before;
    State carriedOut = transition.state();
    State after = changed ? carriedOut.with(carriedOut.counters().nextRevision()) : carriedOut;
    Reply reply = Reply.first(after.revision(), transition.outcome());
    after = audited(after, request, transition.outcome());
    if (request.key().isPresent()) {
      after =
          after.with(
              after
                  .requests()
                  .remember(request.key().get(), reply, after.clock(), after.isBounded()));
    }
    return new Step(after, reply, transition.events());
  }

  /// Adds a command and its outcome to the audit log. The regular reports of planners are left out
  /// unless a backend went up or down, because there are thousands a day, and so is the renewal of
  /// signatures.
  ///
  /// @param after the state after the command, at its final revision
  private static State audited(State after, Request request, Outcome outcome) {
    if (outcome instanceof Outcome.BackendsReported(int changed) && changed == 0
        || outcome instanceof Outcome.PlannerReported) {
      return after;
    }
    Object command =
        request.command() instanceof Command.ChangeKeys(var keys) ? keys : request.command();
    if (command instanceof KeyChange.ByLeader && outcome.equals(new Outcome.KeysChanged(""))) {
      return after;
    }
    AuditEntry entry =
        new AuditEntry(
            after.audit().next(),
            after.clock(),
            after.revision(),
            request.caller(),
            request.reason(),
            command.getClass().getSimpleName(),
            CommandTable.subjects(request.command()),
            !(outcome instanceof Outcome.Refused),
            outcome.summary(),
            CommandTable.few(outcome.refusals(), Refusal::message));
    return after.with(after.audit().with(entry));
  }
}
