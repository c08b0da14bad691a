package dev.holdfast.server.change;

import dev.holdfast.access.Area;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.state.AuditEntry;
import dev.holdfast.protocol.state.AuditLog;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.RequestTable;
import dev.holdfast.protocol.state.State;
import dev.holdfast.server.call.CallerInterceptor;
import dev.holdfast.server.call.Identity;
import dev.holdfast.server.translation.refusal.Redaction;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/// The remembered requests that a caller may see: all for a reader of the whole store, and
/// otherwise its own. Any other request looks like one that never arrived.
///
/// The table of requests has no callers, but the audit log does, as far back as it goes.
///
/// @param seesAll whether the caller may read the whole store
record VisibleRequests(State state, String caller, boolean seesAll) {

  /// Those visible to the caller of the current call.
  static VisibleRequests of(State state) {
    String caller = CallerInterceptor.name();
    return new VisibleRequests(
        state,
        caller,
        CallerInterceptor.identity() instanceof Identity.Node
            || Permissions.mayRead(state, caller, Area.store()));
  }

  Optional<RequestTable.Entry> find(String id) {
    return state.requests().find(id).filter(entry -> seesAll || isOwn(entry));
  }

  /// The refusals of a remembered request, without the names that the caller may not read.
  Stream<Refusal> refusals(Outcome outcome) {
    return seesAll
        ? outcome.refusals().stream()
        : Permissions.disclosed(outcome, state, caller).refusals().stream()
            .map(refusal -> Redaction.of(refusal, state, caller))
            .map(refusal -> Permissions.disclosed(refusal, Stream.empty()));
  }

  /// Requests from before this may be missing here; absent if none is.
  Optional<Instant> forgottenBefore(Instant now) {
    Stream<Instant> ends =
        Stream.concat(
            state.requests().forgottenBefore(now).stream(),
            seesAll ? Stream.empty() : beginningOfAudit().stream());
    return ends.max(Instant::compareTo);
  }

  private Optional<Instant> beginningOfAudit() {
    AuditLog audit = state.audit();
    return audit
        .oldest()
        .filter(oldest -> oldest > 1)
        .map(oldest -> audit.entries().get(oldest).at());
  }

  private boolean isOwn(RequestTable.Entry entry) {
    return state.audit().entries().values().stream()
        .anyMatch(audited -> audited.caller().equals(caller) && isAbout(audited, entry));
  }

  private static boolean isAbout(AuditEntry audited, RequestTable.Entry entry) {
    return audited.revision() == entry.reply().revision()
        && audited.at().equals(entry.at())
        && audited.hasResultOf(entry.reply().outcome())
        && (!(entry.reply().outcome() instanceof Outcome.Refused refused)
            || audited.lists(refused.refusals().getFirst()));
  }
}
