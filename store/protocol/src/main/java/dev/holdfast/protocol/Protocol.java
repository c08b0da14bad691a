package dev.holdfast.protocol;

import dev.holdfast.endpoint.Change;
import dev.holdfast.format.Feature;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.plans.AtomicPlans;
import dev.holdfast.protocol.refresh.Refreshes;
import dev.holdfast.protocol.sources.HeadLiveness;
import dev.holdfast.protocol.sources.SoaUpdates;
import dev.holdfast.protocol.state.AuditEntry;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.protocol.state.OldAuditTexts;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.Reply;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.RequestTable;
import dev.holdfast.protocol.state.Routine;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.protocol.state.Transition;
import dev.holdfast.protocol.traits.Traits;
import dev.holdfast.protocol.verdicts.Voting;
import dev.holdfast.protocol.write.PlanEffects;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.SourceFiles;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The entry to the state machine. It answers repeated requests from the [RequestTable], checks
/// [Permissions], lets [CommandTable] carry the command out, and then records the outcome in the
/// audit log and in the request table.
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
    Change change =
        new Change(request.caller(), reason(state, request), state.clock(), state.revision() + 1);
    return conclude(
        state,
        request,
        Permissions.judge(state, request.caller(), request.command())
            .map(refusal -> Transition.refused(state, refusal))
            .orElseGet(() -> carryOut(state, request.command(), change)));
  }

  /// The caller's reason. An enactment also names the commit of its plan, because histories and the
  /// audit log outlive the plan.
  private static String reason(State state, Request request) {
    long generation = request.command().enactedPlan();
    return generation == 0
        ? request.reason()
        : state
            .plans()
            .find(generation)
            .flatMap(Plan::stated)
            .flatMap(PlanOrigin::sourceFiles)
            .filter(it -> it.checkout().isOrdered())
            .map(files -> withFiles(request.reason(), files))
            .orElse(request.reason());
  }

  /// An enactor of release 0.4.0 gives the commit without its branch as the reason.
  private static String withFiles(String reason, SourceFiles files) {
    return reason.isEmpty()
            || reason.equals(files.text())
            || reason.equals(files.checkout().on("").text(files.isEdited()))
        ? files.text()
        : "%s (%s)".formatted(files.text(), reason);
  }

  private static Transition carryOut(State state, Command command, Change change) {
    Transition done = Refreshes.withAliases(state, CommandTable.carryOut(state, command, change));
    State counted =
        HeadLiveness.withDirtyHeads(
            state,
            PlanEffects.updated(state, Voting.withRoles(state, done.state()), command),
            command,
            change);
    State withSoas = SoaUpdates.applied(state, counted, command, change);
    Transition all =
        withSoas == done.state() ? done : new Transition(withSoas, done.outcome(), done.events());
    return AtomicPlans.settled(state, all, command, change);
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
    after = audited(before, after, request, transition.outcome(), changed);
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

  private static List<String> subjects(Command command, State state) {
    Supplier<List<String>> newest = Traits.of(command, state).subjects();
    return state.has(Feature.AUDIT_WORDING)
        ? newest.get()
        : OldAuditTexts.subjects(command, newest);
  }

  /// Adds a command and its outcome to the audit log, unless it is [Routine].
  ///
  /// @param after the state after the command, at its final revision
  private static State audited(
      State before, State after, Request request, Outcome outcome, boolean changed) {
    List<DomainName> retired =
        switch (outcome) {
          case Outcome.Retired it -> it.names();
          case Outcome.OrphansReported it -> it.retired();
          case Outcome _ -> List.of();
        };
    List<String> soas = SoaUpdates.changedByOffer(before, after, request.command());
    if (soas.isEmpty() && Routine.covers(after, request.command(), outcome, changed)) {
      return after;
    }
    Object command =
        request.command() instanceof Command.ChangeKeys(var keys) ? keys : request.command();
    AuditEntry entry =
        new AuditEntry(
            after.audit().next(),
            after.clock(),
            after.revision(),
            request.caller(),
            reason(after, request),
            command.getClass().getSimpleName(),
            retired.isEmpty()
                ? joined(subjects(request.command(), after), soas)
                : AuditEntry.few(retired, DomainName::toString),
            !(outcome instanceof Outcome.Refused),
            after.has(Feature.AUDIT_WORDING) ? outcome.summary() : OldAuditTexts.result(outcome),
            after.has(Feature.REFUSAL_CAUSES)
                ? List.of()
                : OldRefusalTexts.inAuditEntry(outcome, after),
            after.has(Feature.REFUSAL_CAUSES)
                ? Optional.of(AuditEntry.Facts.of(request.command(), outcome, changed))
                : Optional.empty());
    return after.with(after.audit().with(entry));
  }

  private static List<String> joined(List<String> first, List<String> second) {
    return second.isEmpty() ? first : Stream.concat(first.stream(), second.stream()).toList();
  }
}
