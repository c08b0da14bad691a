package dev.holdfast.server.change;

import dev.holdfast.contract.Plural;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.replica.Committed;
import dev.holdfast.server.call.CallLogContext;
import dev.holdfast.server.translation.refusal.RefusalText;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;
import org.slf4j.spi.LoggingEventBuilder;

/// Logs a line for each change, in a logger of its own: its position in the log and its outcome.
final class ChangeLog {

  private static final Logger log = LoggerFactory.getLogger("dev.holdfast.changes");

  private ChangeLog() {}

  /// The outcome of `request` is known.
  static void committed(Request request, Committed committed) {
    if (!log.isDebugEnabled()) {
      return;
    }
    named(log.atDebug(), request)
        .addKeyValue("log_index", committed.index())
        .addKeyValue("log_offset", committed.offset())
        .addKeyValue("revision", committed.reply().revision())
        .log(
            "{} was {}{}",
            command(request),
            result(committed.reply().outcome()),
            committed.reply().repeat() ? ", as this request was before" : "");
  }

  /// `request` was put into the log, and no outcome came in time.
  static void unknown(Request request) {
    named(log.atWarn(), request)
        .log("{} may have happened: no outcome arrived in time", command(request));
  }

  /// `request` was refused because its caller lacks a role.
  ///
  /// @param leftOut how many more were denied since the line before
  static void denied(Request request, Refusal refusal, long leftOut) {
    named(log.atInfo(), request)
        .log(
            "{} was denied: {}{}",
            command(request),
            RefusalText.of(refusal),
            leftOut == 0
                ? ""
                : Plural.format("; %d more {was|were} denied and not logged", leftOut));
  }

  private static String command(Request request) {
    return request.command().getClass().getSimpleName();
  }

  private static String result(Outcome outcome) {
    return outcome instanceof Outcome.Refused refused
        ? "refused by "
            + refused.refusals().stream()
                .map(Refusal::rule)
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "))
        : "accepted";
  }

  /// Adds the request id to the line, unless the call's logging context has it already. It may not,
  /// because one call can make several requests.
  private static LoggingEventBuilder named(LoggingEventBuilder line, Request request) {
    String id = request.key().map(Request.Key::id).orElse("");
    return id.isEmpty() || id.equals(MDC.get(CallLogContext.REQUEST_ID))
        ? line
        : line.addKeyValue(CallLogContext.REQUEST_ID, id);
  }
}
