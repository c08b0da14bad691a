package dev.holdfast.client;

import dev.holdfast.contract.Failure;
import dev.holdfast.contract.Plural;
import dev.holdfast.v1.GetPlanRequest;
import dev.holdfast.v1.PlanServiceGrpc;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.Refusal;
import dev.holdfast.v1.StageRecordSetsRequest;
import dev.holdfast.v1.StageRecordSetsResponse;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.BlockingClientCall;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Sends the contents of one open plan as a stream of chunks.
///
/// If the stream breaks, a new one resumes, possibly at another node, with the last chunk that the
/// store has. Chunks are identified by their index, so sending one twice does no harm.
///
/// The client's deadline does not limit the whole upload, but starts anew with each chunk that is
/// sent. That shows real progress, because a node accepts a chunk only when it has finished all but
/// a few of the earlier ones.
final class Staging {

  private final Calls calls;
  private final long generation;
  private final Iterable<PlannedEndpoint> endpoints;
  private final int chunkBytes;
  private int furthest = -1;

  Staging(Calls calls, long generation, Iterable<PlannedEndpoint> endpoints, int chunkBytes) {
    this.calls = calls;
    this.generation = generation;
    this.endpoints = endpoints;
    this.chunkBytes = chunkBytes;
  }

  StagedPlan run() {
    Attempts attempts = calls.attemptsOfRead();
    int firstIndex = 0;
    while (true) {
      Node node = calls.nodes().leaderOrCurrent();
      try {
        return send(node, firstIndex, attempts);
      } catch (StatusException | StatusRuntimeException thrown) {
        Failure failure = node.failure(thrown);
        calls.moveOn(node, failure);
        attempts.failed(node.address(), failure);
      }
      int reached = Math.max(0, stagedChunks() - 1);
      if (reached > firstIndex) {
        attempts.progressed();
      }
      firstIndex = reached;
    }
  }

  private int stagedChunks() {
    GetPlanRequest request = GetPlanRequest.newBuilder().setGeneration(generation).build();
    return calls.read(PlanServiceGrpc.getGetPlanMethod(), request).getPlan().getNextChunkIndex();
  }

  private StagedPlan send(Node node, int firstIndex, Attempts attempts) throws StatusException {
    Chunks chunks = new Chunks(generation, endpoints, chunkBytes);
    if (!chunks.hasNext()) {
      throw HoldfastException.of(
          new Failure.InvalidInput("endpoints", "a plan needs at least one name"));
    }
    BlockingClientCall<StageRecordSetsRequest, StageRecordSetsResponse> call =
        node.upload(PlanServiceGrpc.getStageRecordSetsMethod());
    try {
      while (chunks.hasNext()) {
        StageRecordSetsRequest chunk = chunks.next();
        if (chunk.getChunkIndex() < firstIndex) {
          continue;
        }
        Calls.requireFitting(chunk);
        calls.nodes().formats().require(chunk, true, node, attempts);
        if (!call.write(chunk, attempts.timeout().toNanos(), TimeUnit.NANOSECONDS)) {
          break;
        }
        if (chunk.getChunkIndex() > furthest) {
          furthest = chunk.getChunkIndex();
          attempts.progressed();
        }
      }
      call.halfClose();
      return agreed(chunks, answer(call.read(attempts.timeout().toNanos(), TimeUnit.NANOSECONDS)));
    } catch (TimeoutException late) {
      throw new Failure.TooLate(
              "the node accepted no chunk of plan %d in time".formatted(generation))
          .toException();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw Status.CANCELLED.withDescription("interrupted").asException();
    } finally {
      call.cancel("staging is over", null);
    }
  }

  private StageRecordSetsResponse answer(StageRecordSetsResponse response) throws StatusException {
    return Optional.ofNullable(response)
        .orElseThrow(() -> Status.UNKNOWN.withDescription("the node gave no answer").asException());
  }

  /// Checks that the store has staged as much as was sent. Otherwise the sealed plan would not be
  /// the intended one.
  private StagedPlan agreed(Chunks sent, StageRecordSetsResponse staged) {
    if (sent.endpointCount() != staged.getStagedEndpointCount()
        || sent.recordSetCount() != staged.getStagedRecordSetCount()) {
      throw new RefusedException(
          new Failure.Refused(List.of(mismatch(sent, staged)), staged.getHeader()));
    }
    return new StagedPlan(
        generation, staged.getStagedDigest(), sent.endpointCount(), sent.recordSetCount());
  }

  private Refusal mismatch(Chunks sent, StageRecordSetsResponse staged) {
    String limit = counted(sent.endpointCount(), sent.recordSetCount()) + ", as sent";
    String figure =
        counted(staged.getStagedEndpointCount(), staged.getStagedRecordSetCount()) + ", as staged";
    return Refusal.newBuilder()
        .setRule("count-mismatch")
        .setSubject("plan " + generation)
        .setLimit(limit)
        .setFigure(figure)
        .setMessage(
            "Plan %d does not hold what was sent: %s; %s. Open a new plan and stage it again."
                .formatted(generation, limit, figure))
        .build();
  }

  private static String counted(long endpoints, long recordSets) {
    return Plural.format("%d {name|names} and %d record {set|sets}", endpoints, recordSets);
  }
}
