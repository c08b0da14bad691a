package dev.holdfast.client;

import dev.holdfast.v1.AuditServiceGrpc;
import dev.holdfast.v1.ReadJournalRequest;
import dev.holdfast.v1.ReadJournalResponse;
import dev.holdfast.v1.StreamAuditRequest;
import dev.holdfast.v1.StreamAuditResponse;

/// Calls of the audit service.
public final class AuditClient {

  private final Calls calls;

  AuditClient(Calls calls) {
    this.calls = calls;
  }

  /// Follows the audit log from the position in `request`, without gaps even if it has to change
  /// nodes. Returns when the first message has arrived. When `last_sequence` equals
  /// `newest_sequence`, there are no further entries yet. [Watch#revision] is the last delivered
  /// sequence.
  ///
  /// @throws AuditGoneException if the first requested entry is no longer kept
  public Watch<StreamAuditResponse> follow(StreamAuditRequest request) {
    return ResumingWatch.open(
        calls,
        new WatchSource.OfAudit(),
        request.toBuilder().setFollow(true).build(),
        ResumingWatch.SILENCE);
  }

  /// Reads one page of the journal.
  public ReadJournalResponse journal(ReadJournalRequest request) {
    return calls.read(AuditServiceGrpc.getReadJournalMethod(), request);
  }

  /// Reads one page of the journal at the node with this address, without a retry.
  ///
  /// @throws io.grpc.StatusRuntimeException if that node fails, or runs a release without a journal
  public ReadJournalResponse journal(String address, ReadJournalRequest request) {
    return calls
        .nodes()
        .at(address)
        .call(AuditServiceGrpc.getReadJournalMethod(), request, calls.options().deadline());
  }
}
