package dev.holdfast.server.change;

import dev.holdfast.contract.LogLimit;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.Request;
import java.util.function.LongSupplier;

/// Logs changes that were refused because the caller lacks a role.
///
/// They are refused before they enter the replicated log, so that callers without a role cannot
/// fill it. This log is limited for the same reason.
final class DenialLog {

  private final LogLimit limit;

  /// @param nanos a clock like [System#nanoTime]
  DenialLog(LongSupplier nanos) {
    this.limit = LogLimit.perSecond(nanos);
  }

  void log(Request request, Refusal refusal) {
    limit.next().ifPresent(leftOut -> ChangeLog.denied(request, refusal, leftOut));
  }
}
