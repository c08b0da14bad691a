package dev.holdfast.protocol;

import dev.holdfast.format.Feature;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.sources.SoaUpdates;
import dev.holdfast.protocol.state.AuditEntry;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.OldAuditTexts;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.Routine;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.traits.Traits;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.SourceFiles;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Writes the entries of the audit log, and the reason that it shares with the histories of names.
final class Auditing {

  private Auditing() {}

  /// Adds a command and its outcome to the audit log, unless it is [Routine].
  ///
  /// @param after the state after the command, at its final revision
  static State audited(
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

  private static List<String> subjects(Command command, State state) {
    Supplier<List<String>> newest = Traits.of(command, state).subjects();
    return state.has(Feature.AUDIT_WORDING)
        ? newest.get()
        : OldAuditTexts.subjects(command, newest);
  }

  /// The caller's reason. An enactment also names the commit of its plan, because histories and the
  /// audit log outlive the plan.
  static String reason(State state, Request request) {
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
}
