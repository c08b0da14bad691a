package dev.holdfast.server.journal;

import dev.holdfast.contract.Failure;
import dev.holdfast.contract.Limits;
import dev.holdfast.protocol.state.AuditEntry;
import dev.holdfast.protocol.state.AuditLog;
import dev.holdfast.server.call.ResponseStream;
import dev.holdfast.server.translation.cluster.AuditMessages;
import dev.holdfast.server.watch.AuditSignal;
import dev.holdfast.v1.StreamAuditResponse;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Iterator;

/// One stream of the audit log, at its receiver's speed.
///
/// It keeps only its position and reads entries out of the state when the receiver is ready, so a
/// slow receiver costs the node one message. The stream fails when the next entry is no longer
/// kept.
final class AuditStream {

  private static final Duration RETRY_AFTER = Duration.ofMillis(200);

  private final String node;
  private final AuditSignal auditSignal;
  private final Duration bookmarkInterval;
  private final ResponseStream<StreamAuditResponse> out;

  AuditStream(
      String node,
      AuditSignal auditSignal,
      Duration bookmarkInterval,
      ResponseStream<StreamAuditResponse> out) {
    this.node = node;
    this.auditSignal = auditSignal;
    this.bookmarkInterval = bookmarkInterval;
    this.out = out;
  }

  /// Sends all entries after `sequence` until the receiver leaves.
  void follow(long sequence) {
    long last = sequence;
    while (out.isOpen()) {
      StreamAuditResponse next = next(last, awaitEntriesAfter(last));
      if (!out.send(next)) {
        return;
      }
      last = next.getLastSequence();
    }
  }

  private AuditLog awaitEntriesAfter(long sequence) {
    AuditLog log = auditSignal.after(sequence, bookmarkInterval);
    if (auditSignal.isClosed()) {
      throw closed(sequence);
    }
    return log;
  }

  /// Sends the entries of `log` after `sequence`.
  void send(long sequence, AuditLog log) {
    long last = sequence;
    while (last < log.last()) {
      StreamAuditResponse next = next(last, log);
      if (!out.send(next)) {
        return;
      }
      last = next.getLastSequence();
    }
  }

  /// As many entries as fit into one message; empty at the end of the log.
  private static StreamAuditResponse next(long sequence, AuditLog log) {
    long oldest = log.oldest().orElse(log.next());
    if (sequence < log.last() && oldest > sequence + 1) {
      throw new Failure.AuditGone(sequence, oldest).toException();
    }
    StreamAuditResponse.Builder message =
        StreamAuditResponse.newBuilder().setLastSequence(sequence).setNewestSequence(log.last());
    Iterator<AuditEntry> entries = log.after(sequence).iterator();
    int octets = 0;
    while (entries.hasNext() && octets < Limits.RESPONSE_OCTETS / 2) {
      AuditEntry entry = entries.next();
      message.addEntries(AuditMessages.entry(entry)).setLastSequence(entry.sequence());
      octets += message.getEntries(message.getEntriesCount() - 1).getSerializedSize();
    }
    return message.build();
  }

  private StatusRuntimeException closed(long last) {
    return new Failure.Unavailable(
            "Node %s is being shut down; resume after audit entry %d at another"
                .formatted(node, last),
            RETRY_AFTER)
        .toException();
  }
}
