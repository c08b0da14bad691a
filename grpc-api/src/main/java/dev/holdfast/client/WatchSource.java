package dev.holdfast.client;

import dev.holdfast.v1.AuditServiceGrpc;
import dev.holdfast.v1.DrainServiceGrpc;
import dev.holdfast.v1.PlanEvent;
import dev.holdfast.v1.PlanServiceGrpc;
import dev.holdfast.v1.RecordSetServiceGrpc;
import dev.holdfast.v1.StreamAuditRequest;
import dev.holdfast.v1.StreamAuditResponse;
import dev.holdfast.v1.WatchDrainsRequest;
import dev.holdfast.v1.WatchDrainsResponse;
import dev.holdfast.v1.WatchPlansRequest;
import dev.holdfast.v1.WatchPlansResponse;
import dev.holdfast.v1.WatchRecordSetsRequest;
import dev.holdfast.v1.WatchRecordSetsResponse;
import io.grpc.MethodDescriptor;

/// The stream behind a [Watch]: how to open it, and how to read positions from its messages.
interface WatchSource<Q, E> {

  MethodDescriptor<Q, E> method();

  /// The request that continues after `revision`.
  Q resumed(Q request, long revision);

  long revision(E event);

  /// Whether everything up to this event's revision has been sent, so that the watch could resume
  /// after it.
  boolean completesRevision(E event);

  /// Whether the next message belongs to the same event.
  boolean isContinued(E event);

  /// The event that two consecutive messages form.
  E joined(E earlier, E later);

  /// Changes of record sets.
  final class OfRecordSets implements WatchSource<WatchRecordSetsRequest, WatchRecordSetsResponse> {

    @Override
    public MethodDescriptor<WatchRecordSetsRequest, WatchRecordSetsResponse> method() {
      return RecordSetServiceGrpc.getWatchRecordSetsMethod();
    }

    @Override
    public WatchRecordSetsRequest resumed(WatchRecordSetsRequest request, long revision) {
      return request.toBuilder().clearCurrentFirst().setAfterRevision(revision).build();
    }

    @Override
    public long revision(WatchRecordSetsResponse event) {
      return event.getRevision();
    }

    @Override
    public boolean completesRevision(WatchRecordSetsResponse event) {
      return !event.getCurrent() && !event.getMore();
    }

    @Override
    public boolean isContinued(WatchRecordSetsResponse event) {
      return event.getMore() && !event.getCurrent();
    }

    @Override
    public WatchRecordSetsResponse joined(
        WatchRecordSetsResponse earlier, WatchRecordSetsResponse later) {
      return earlier.toBuilder()
          .addAllEndpoints(later.getEndpointsList())
          .setMore(later.getMore())
          .build();
    }
  }

  /// Events of plans, each of which fits in one message.
  final class OfPlans implements WatchSource<WatchPlansRequest, WatchPlansResponse> {

    @Override
    public MethodDescriptor<WatchPlansRequest, WatchPlansResponse> method() {
      return PlanServiceGrpc.getWatchPlansMethod();
    }

    @Override
    public WatchPlansRequest resumed(WatchPlansRequest request, long revision) {
      return request.toBuilder().clearCurrentFirst().setAfterRevision(revision).build();
    }

    @Override
    public long revision(WatchPlansResponse event) {
      return event.getRevision();
    }

    @Override
    public boolean completesRevision(WatchPlansResponse event) {
      return event.getEventsList().stream()
          .noneMatch(one -> one.getKind() == PlanEvent.Kind.KIND_CURRENT);
    }

    @Override
    public boolean isContinued(WatchPlansResponse event) {
      return false;
    }

    @Override
    public WatchPlansResponse joined(WatchPlansResponse earlier, WatchPlansResponse later) {
      throw new IllegalStateException("an event of plans is one message");
    }
  }

  /// The ids of the drains in force. Each message has all of them, so there is no position.
  final class OfDrains implements WatchSource<WatchDrainsRequest, WatchDrainsResponse> {

    @Override
    public MethodDescriptor<WatchDrainsRequest, WatchDrainsResponse> method() {
      return DrainServiceGrpc.getWatchDrainsMethod();
    }

    @Override
    public WatchDrainsRequest resumed(WatchDrainsRequest request, long revision) {
      return request;
    }

    @Override
    public long revision(WatchDrainsResponse event) {
      return event.getRevision();
    }

    @Override
    public boolean completesRevision(WatchDrainsResponse event) {
      return true;
    }

    @Override
    public boolean isContinued(WatchDrainsResponse event) {
      return false;
    }

    @Override
    public WatchDrainsResponse joined(WatchDrainsResponse earlier, WatchDrainsResponse later) {
      throw new IllegalStateException("an event of drains is one message");
    }
  }

  /// Entries of the audit log. Their sequence number takes the place of a revision, and no event
  /// spans several messages.
  final class OfAudit implements WatchSource<StreamAuditRequest, StreamAuditResponse> {

    @Override
    public MethodDescriptor<StreamAuditRequest, StreamAuditResponse> method() {
      return AuditServiceGrpc.getStreamAuditMethod();
    }

    @Override
    public StreamAuditRequest resumed(StreamAuditRequest request, long sequence) {
      return request.toBuilder().setAfterSequence(sequence).build();
    }

    @Override
    public long revision(StreamAuditResponse event) {
      return event.getLastSequence();
    }

    @Override
    public boolean completesRevision(StreamAuditResponse event) {
      return true;
    }

    @Override
    public boolean isContinued(StreamAuditResponse event) {
      return false;
    }

    @Override
    public StreamAuditResponse joined(StreamAuditResponse earlier, StreamAuditResponse later) {
      throw new IllegalStateException("a message of the audit log is whole");
    }
  }
}
