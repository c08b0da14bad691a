package dev.holdfast.server.journal;

import dev.holdfast.access.Area;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.state.AuditLog;
import dev.holdfast.replica.Replica;
import dev.holdfast.replica.ReplicaStatus;
import dev.holdfast.replica.membership.Configuration;
import dev.holdfast.server.call.CallerInterceptor;
import dev.holdfast.server.call.Identity;
import dev.holdfast.server.call.Lane;
import dev.holdfast.server.call.Peers;
import dev.holdfast.server.call.ResponseStream;
import dev.holdfast.server.call.WaitLimit;
import dev.holdfast.server.read.ReadState;
import dev.holdfast.server.read.Reads;
import dev.holdfast.server.read.ResponseHeaders;
import dev.holdfast.server.translation.cluster.AuditRequests;
import dev.holdfast.server.watch.AuditSignal;
import dev.holdfast.v1.AuditEntry;
import dev.holdfast.v1.AuditServiceGrpc;
import dev.holdfast.v1.Consistency;
import dev.holdfast.v1.JournalChange;
import dev.holdfast.v1.ReadJournalRequest;
import dev.holdfast.v1.ReadJournalResponse;
import dev.holdfast.v1.StreamAuditRequest;
import dev.holdfast.v1.StreamAuditResponse;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// Streams the audit log, and reads the journal.
public final class AuditService extends AuditServiceGrpc.AuditServiceImplBase {

  private static final Duration COPY_TIMEOUT = Duration.ofSeconds(20);

  private final Replica replica;
  private final Reads reads;
  private final ResponseHeaders headers;
  private final AuditSignal auditSignal;
  private final JournalPages journal;
  private final Duration bookmarkInterval;

  /// @param bookmarkInterval how long a stream may send nothing before it sends its position
  public AuditService(
      Replica replica,
      Reads reads,
      ResponseHeaders headers,
      AuditSignal auditSignal,
      JournalPages journal,
      Duration bookmarkInterval) {
    this.replica = replica;
    this.reads = reads;
    this.headers = headers;
    this.auditSignal = auditSignal;
    this.journal = journal;
    this.bookmarkInterval = bookmarkInterval;
  }

  @Override
  public void streamAudit(
      StreamAuditRequest request, StreamObserver<StreamAuditResponse> observer) {
    ReadState moment = reads.evenWithoutData(request.getRead());
    boolean upToDate = request.getRead().getConsistency() != Consistency.CONSISTENCY_LOCAL;
    AuditStart beginning = AuditStart.of(request, moment.state().audit(), upToDate);
    StreamAuditResponse first =
        StreamAuditResponse.newBuilder()
            .setHeader(headers.of(moment))
            .setLastSequence(beginning.after())
            .setNewestSequence(moment.state().audit().last())
            .setEarlierGone(beginning.earlierGone())
            .build();
    ResponseStream.start(
        "StreamAudit",
        observer,
        request.getFollow() ? following(first) : upTo(moment.state().audit(), first));
  }

  /// A stream that stays open, and so holds nothing of the state that it began with.
  private ResponseStream.Source<StreamAuditResponse> following(StreamAuditResponse first) {
    return out -> {
      if (out.send(first)) {
        stream(out).follow(first.getLastSequence());
      }
    };
  }

  /// A stream that ends with the last entry of `log`.
  private ResponseStream.Source<StreamAuditResponse> upTo(AuditLog log, StreamAuditResponse first) {
    return out -> {
      if (out.send(first)) {
        stream(out).send(first.getLastSequence(), log);
      }
    };
  }

  private AuditStream stream(ResponseStream<StreamAuditResponse> out) {
    return new AuditStream(replica.standing().node(), auditSignal, bookmarkInterval, out);
  }

  @Override
  public void readJournal(
      ReadJournalRequest request, StreamObserver<ReadJournalResponse> observer) {
    ReadState moment = reads.evenWithoutData(request.getRead());
    boolean upToDate = request.getRead().getConsistency() != Consistency.CONSISTENCY_LOCAL;
    ReadJournalRequest checked =
        AuditRequests.checked(
            request, upToDate ? moment.state().audit().last() : Long.MAX_VALUE - 1);
    ReadJournalResponse.Builder page = journal.page(moment.state(), checked).toBuilder();
    if (!(CallerInterceptor.identity() instanceof Identity.Node)
        && !Permissions.mayRead(moment.state(), CallerInterceptor.name(), Area.store())) {
      page.getEntriesBuilderList().forEach(AuditService::withholdOtherNames);
    }
    observer.onNext(page.setHeader(headers.of(moment)).build());
    observer.onCompleted();
  }

  /// These fields describe the whole command, which may concern the names and backends of other
  /// teams.
  private static void withholdOtherNames(AuditEntry.Builder entry) {
    entry
        .clearSubjects()
        .clearRefusals()
        .clearRefusalDetails()
        .clearCauses()
        .setResult(entry.getAccepted() ? "accepted" : "refused")
        .setChangedNameCount(
            entry.getChangesList().stream().mapToInt(JournalChange::getNamesCount).sum());
  }

  public static List<JournalReader.Member> otherMembers(
      String self, Configuration members, Peers peers) {
    return members.members().keySet().stream()
        .filter(id -> !id.equals(self))
        .flatMap(id -> peers.channelTo(id, Lane.READS).stream())
        .map(AuditService::member)
        .toList();
  }

  /// The members from which [JournalCopy] reads. The leader comes last, because it has the most to
  /// do. A node without a leader, or one that is still joining, may not know all members.
  public static Optional<List<JournalCopy.Peer>> peersToCopyFrom(
      ReplicaStatus self, Configuration members, Peers peers) {
    return self.leader()
        .filter(leader -> members.member(leader).isPresent())
        .filter(_ -> members.member(self.node()).isPresent())
        .map(leader ->
            members.members().keySet().stream()
                .filter(id -> !id.equals(self.node()))
                .sorted(Comparator.comparing(leader::equals))
                .map(id -> new JournalCopy.Peer(id, request -> readInBulk(peers, id, request)))
                .toList());
  }

  /// The connection for bulk changes keeps large pages away from reads and from health reports.
  private static ReadJournalResponse readInBulk(
      Peers peers, String id, ReadJournalRequest request) {
    Channel channel =
        peers.channelTo(id, Lane.BULK).orElseThrow(Status.UNAVAILABLE::asRuntimeException);
    return AuditServiceGrpc.newBlockingStub(channel)
        .withDeadlineAfter(COPY_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)
        .readJournal(request);
  }

  /// A member that hangs gets only a part of the caller's time, so that the caller still gets a
  /// response.
  private static JournalReader.Member member(Channel channel) {
    return request ->
        AuditServiceGrpc.newBlockingStub(channel)
            .withDeadlineAfter(
                WaitLimit.ofThisCall().left().dividedBy(3).toNanos(), TimeUnit.NANOSECONDS)
            .readJournal(request);
  }
}
