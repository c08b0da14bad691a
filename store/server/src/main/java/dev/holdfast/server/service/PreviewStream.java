package dev.holdfast.server.service;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.holdfast.contract.Failure;
import dev.holdfast.contract.Limits;
import dev.holdfast.drift.Orphans;
import dev.holdfast.format.Feature;
import dev.holdfast.protocol.plans.FilesPreview;
import dev.holdfast.protocol.plans.PlanPreview;
import dev.holdfast.protocol.sources.OldOrphanVotes;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.translation.Field;
import dev.holdfast.server.translation.PlanRequests;
import dev.holdfast.server.translation.Refusals;
import dev.holdfast.server.translation.RetirementMessages;
import dev.holdfast.v1.DiffPlanResponse;
import dev.holdfast.v1.EndpointDiff;
import dev.holdfast.v1.Orphan;
import dev.holdfast.v1.PreviewPlanRequest;
import dev.holdfast.v1.ReadOptions;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/// One call of PreviewPlan. It collects the endpoints, and answers once it has all of them, because
/// the guard of a zone judges a plan as a whole.
final class PreviewStream implements StreamObserver<PreviewPlanRequest> {

  /// A trial takes many times the bytes of its requests, and readers must not exhaust the heap.
  private static final long MOST_BYTES = Runtime.getRuntime().maxMemory() / 64;

  /// The bytes of all running previews in this process.
  private static final AtomicLong HELD_BYTES = new AtomicLong();

  private final Reads reads;
  private final ResponseHeaders headers;
  private final SortedMap<DomainName, Command.Desired> endpoints = new TreeMap<>();
  private final List<Orphans.Report> orphans = new ArrayList<>();
  private final AtomicLong ownBytes = new AtomicLong();

  /// Completes with true after the last request, and with false if the call ends before that.
  private final CompletableFuture<Boolean> received = new CompletableFuture<>();

  private ReadOptions read = ReadOptions.getDefaultInstance();
  private DiffPlanResponse.Builder part = DiffPlanResponse.newBuilder();
  private long partBytes;

  private PreviewStream(Reads reads, ResponseHeaders headers) {
    this.reads = reads;
    this.headers = headers;
  }

  static PreviewStream start(
      Reads reads, ResponseHeaders headers, StreamObserver<DiffPlanResponse> observer) {
    PreviewStream stream = new PreviewStream(reads, headers);
    Context.current().addListener(_ -> stream.received.complete(false), Runnable::run);
    ResponseStream.start(
        "PreviewPlan",
        observer,
        out -> {
          try {
            if (stream.received.join()) {
              stream.answer(out);
            }
          } finally {
            stream.release();
          }
        });
    return stream;
  }

  private void release() {
    HELD_BYTES.addAndGet(-ownBytes.getAndSet(0));
  }

  @Override
  public void onNext(PreviewPlanRequest request) {
    ownBytes.addAndGet(request.getSerializedSize());
    if (HELD_BYTES.addAndGet(request.getSerializedSize()) > MOST_BYTES || received.isDone()) {
      release();
      throw new Failure.OverLimit("previews at this node", MOST_BYTES + " bytes", "more")
          .toException();
    }
    List<Command.Desired> named =
        request.getEndpointsCount() == 0
            ? List.of()
            : PlanRequests.desired(request.getEndpointsList());
    for (Command.Desired desired : named) {
      if (endpoints.put(desired.owner(), desired) != null) {
        throw Field.of("endpoints").invalid("names %s twice".formatted(desired.owner()));
      }
    }
    request.getOrphansList().forEach(list -> orphans.add(RetirementMessages.report(list)));
    read = request.getRead();
  }

  @Override
  public void onError(Throwable gone) {
    received.complete(false);
  }

  @Override
  public void onCompleted() {
    received.complete(true);
  }

  private void answer(ResponseStream<DiffPlanResponse> out) {
    ReadState moment = reads.at(read);
    if (!moment.state().has(Feature.DEFINITIONS)) {
      throw Status.UNIMPLEMENTED
          .withDescription("Previews of files need format 7; upgrade all nodes")
          .asRuntimeException();
    }
    FilesPreview files = FilesPreview.of(moment.state(), endpoints, moment.now());
    PlanPreview preview = PlanPreview.of(files.state(), files.command(), moment.now());
    PlanDiff diff =
        new PlanDiff(
            files.state(),
            files.command(),
            preview,
            files.plan().contents().endpoints(),
            ByteString.EMPTY);
    long unchanged =
        endpoints.keySet().stream()
            .filter(owner -> preview.at(owner) instanceof PlanPreview.Verdict.Unchanged)
            .count();
    part.setHeader(headers.of(moment))
        .setAlreadyLiveCount(unchanged)
        .setWouldRefuseCount(preview.refusedCount())
        .setWouldEnactCount(endpoints.size() - unchanged - preview.refusedCount())
        .setUnlistedOrphanCount(orphans.stream().mapToLong(Orphans.Report::unlisted).sum());
    preview.refusalsOfWholeChange().stream()
        .limit(Limits.NAMES_PER_CALL)
        .forEach(
            it -> part.addChangeRefusals(Refusals.previewed(it, files.command(), files.state())));
    for (DomainName owner : endpoints.keySet()) {
      EndpointDiff endpoint =
          diff.at(owner).toBuilder()
              .setChangesPools(preview.changeAt(owner).changesPools())
              .build();
      partWithRoom(endpoint, out).addEndpoints(endpoint);
    }
    for (Orphans.Report report : orphans) {
      OldOrphanVotes.preview(preview.after(), report)
          .forEach((owner, fate) -> {
            Orphan orphan = RetirementMessages.previewed(owner, fate, preview.after().clock());
            partWithRoom(orphan, out).addOrphans(orphan);
          });
    }
    out.send(part.build());
  }

  private DiffPlanResponse.Builder partWithRoom(
      MessageLite entry, ResponseStream<DiffPlanResponse> out) {
    if (partBytes >= Limits.RESPONSE_OCTETS) {
      out.send(part.build());
      part = DiffPlanResponse.newBuilder();
      partBytes = 0;
    }
    partBytes += entry.getSerializedSize();
    return part;
  }
}
