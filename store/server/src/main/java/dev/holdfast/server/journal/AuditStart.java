package dev.holdfast.server.journal;

import dev.holdfast.protocol.state.AuditEntry;
import dev.holdfast.protocol.state.AuditLog;
import dev.holdfast.server.translation.cluster.AuditRequests;
import dev.holdfast.v1.StreamAuditRequest;
import java.time.Instant;

/// The position in the audit log where a stream begins.
///
/// @param after the sequence after which it begins
/// @param earlierGone whether some of the requested entries may no longer be kept
record AuditStart(long after, boolean earlierGone) {

  /// @param upToDate whether `log` holds all that was acknowledged before the request
  static AuditStart of(StreamAuditRequest request, AuditLog log, boolean upToDate) {
    return switch (request.getStartCase()) {
      case AFTER_SEQUENCE -> {
        long newest = upToDate ? log.last() : Long.MAX_VALUE - 1;
        yield new AuditStart(AuditRequests.afterSequence(request, newest), false);
      }
      case SINCE -> since(AuditRequests.since(request), log);
      case START_NOT_SET -> atOldest(log);
    };
  }

  private static AuditStart since(Instant time, AuditLog log) {
    long earlier =
        log.entries().values().stream()
            .takeWhile(entry -> entry.at().isBefore(time))
            .mapToLong(AuditEntry::sequence)
            .reduce(0, (_, later) -> later);
    return earlier == 0 ? atOldest(log) : new AuditStart(earlier, false);
  }

  private static AuditStart atOldest(AuditLog log) {
    long oldest = log.oldest().orElse(log.next());
    return new AuditStart(oldest - 1, oldest > 1);
  }
}
