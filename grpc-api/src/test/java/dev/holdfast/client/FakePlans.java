package dev.holdfast.client;

import com.google.protobuf.ByteString;
import dev.holdfast.contract.Failure;
import dev.holdfast.v1.GetPlanRequest;
import dev.holdfast.v1.GetPlanResponse;
import dev.holdfast.v1.OpenPlanRequest;
import dev.holdfast.v1.OpenPlanResponse;
import dev.holdfast.v1.Plan;
import dev.holdfast.v1.PlanServiceGrpc;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.SealPlanRequest;
import dev.holdfast.v1.SealPlanResponse;
import dev.holdfast.v1.StageRecordSetsRequest;
import dev.holdfast.v1.StageRecordSetsResponse;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/// The only plan of a [FakeCluster]. It ignores repeated chunks and refuses gaps.
final class FakePlans {

  final List<String> events = new CopyOnWriteArrayList<>();

  /// The number of chunks after which the stream breaks once; never if 0.
  final AtomicInteger breakAfter = new AtomicInteger();

  /// The store takes no chunk until this future is complete.
  volatile CompletableFuture<Void> gate = CompletableFuture.completedFuture(null);

  /// The number of endpoints that the store leaves out of its count.
  volatile int miscounted;

  private final List<StageRecordSetsRequest> chunks = new ArrayList<>();
  private Optional<SealPlanRequest> sealed = Optional.empty();

  synchronized List<PlannedEndpoint> endpoints() {
    return chunks.stream().flatMap(chunk -> chunk.getEndpointsList().stream()).toList();
  }

  synchronized int chunkCount() {
    return chunks.size();
  }

  synchronized SealPlanRequest sealRequest() {
    return sealed.orElseThrow();
  }

  synchronized void record(String event) {
    events.add(event);
  }

  private synchronized void seal(SealPlanRequest request) {
    sealed = Optional.of(request);
  }

  private synchronized void stage(StageRecordSetsRequest chunk) {
    if (chunk.getChunkIndex() > chunks.size()) {
      throw new Failure.InvalidInput("chunk_index", "a chunk is missing before it").toException();
    }
    if (chunk.getChunkIndex() == chunks.size()) {
      chunks.add(chunk);
    }
  }

  private synchronized StageRecordSetsResponse staged() {
    return StageRecordSetsResponse.newBuilder()
        .setStagedEndpointCount(endpoints().size() - miscounted)
        .setStagedRecordSetCount(
            endpoints().stream().mapToInt(PlannedEndpoint::getRecordSetsCount).sum())
        .setStagedDigest(digest())
        .setNextChunkIndex(chunks.size())
        .build();
  }

  synchronized ByteString digest() {
    return ByteString.copyFromUtf8("digest of %d chunks".formatted(chunks.size()));
  }

  static final class Service extends PlanServiceGrpc.PlanServiceImplBase {
    private final FakeNode node;
    private final FakePlans plans;

    Service(FakeNode node, FakePlans plans) {
      this.node = node;
      this.plans = plans;
    }

    @Override
    public void openPlan(OpenPlanRequest request, StreamObserver<OpenPlanResponse> caller) {
      plans.record("opened");
      FakeNode.reply(
          caller, OpenPlanResponse.newBuilder().setHeader(node.header()).setGeneration(17).build());
    }

    @Override
    public void sealPlan(SealPlanRequest request, StreamObserver<SealPlanResponse> caller) {
      plans.record("sealed");
      plans.seal(request);
      FakeNode.reply(
          caller,
          SealPlanResponse.newBuilder()
              .setHeader(node.header())
              .setPlan(Plan.newBuilder().setGeneration(request.getGeneration()))
              .build());
    }

    @Override
    public void getPlan(GetPlanRequest request, StreamObserver<GetPlanResponse> caller) {
      FakeNode.reply(
          caller,
          GetPlanResponse.newBuilder()
              .setHeader(node.header())
              .setPlan(Plan.newBuilder().setNextChunkIndex(plans.chunkCount()))
              .build());
    }

    @Override
    public StreamObserver<StageRecordSetsRequest> stageRecordSets(
        StreamObserver<StageRecordSetsResponse> caller) {
      plans.record("stream at " + node.id);
      return new StreamObserver<>() {
        private boolean broken;
        private boolean named;

        @Override
        public void onNext(StageRecordSetsRequest chunk) {
          if (broken) {
            return;
          }
          named = true;
          plans.gate.join();
          try {
            plans.stage(chunk);
          } catch (RuntimeException refused) {
            broken = true;
            caller.onError(refused);
          }
          if (plans.breakAfter.get() > 0 && plans.breakAfter.decrementAndGet() == 0) {
            broken = true;
            caller.onError(Status.UNAVAILABLE.withDescription("reset").asRuntimeException());
          }
        }

        @Override
        public void onError(Throwable gone) {}

        @Override
        public void onCompleted() {
          if (!named) {
            caller.onError(
                new Failure.InvalidInput("generation", "no chunk names a plan").toException());
          } else if (!broken) {
            FakeNode.reply(caller, plans.staged());
          }
        }
      };
    }
  }
}
