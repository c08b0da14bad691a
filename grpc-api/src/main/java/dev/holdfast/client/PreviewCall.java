package dev.holdfast.client;

import dev.holdfast.contract.Failure;
import dev.holdfast.v1.DiffPlanResponse;
import dev.holdfast.v1.OrphanList;
import dev.holdfast.v1.PlanServiceGrpc;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.PreviewPlanRequest;
import dev.holdfast.v1.PreviewedFiles;
import dev.holdfast.v1.PreviewedImport;
import dev.holdfast.v1.ReadOptions;
import io.grpc.CallOptions;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ClientCalls;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Sends the contents of a preview to one node, and joins its responses. A node keeps nothing of a
/// broken stream, so the next attempt sends everything again.
record PreviewCall(
    Calls calls,
    Iterable<PlannedEndpoint> endpoints,
    List<OrphanList> orphans,
    List<PreviewedFiles> files,
    Optional<PreviewedImport> zoneImport,
    ReadOptions read) {

  DiffPlanResponse run() {
    Attempts attempts = calls.attemptsOfRead();
    while (true) {
      Node node = calls.nodes().leaderOrCurrent();
      try {
        return exchange(node, attempts.timeout().toNanos());
      } catch (StatusException | StatusRuntimeException thrown) {
        Failure failure = node.failure(thrown);
        calls.moveOn(node, failure);
        attempts.failed(node.address(), failure);
      }
    }
  }

  private DiffPlanResponse exchange(Node node, long timeoutNanos) throws StatusException {
    BlockingClientCall<PreviewPlanRequest, DiffPlanResponse> call =
        ClientCalls.blockingBidiStreamingCall(
            node.channel(), PlanServiceGrpc.getPreviewPlanMethod(), CallOptions.DEFAULT);
    try {
      Chunks chunks = new Chunks(0, endpoints, Chunks.OCTETS);
      Iterator<OrphanList> lists = orphans.iterator();
      Iterator<PreviewedFiles> parts = files.iterator();
      boolean isOpen = true;
      if (zoneImport.isPresent()) {
        PreviewPlanRequest first =
            PreviewPlanRequest.newBuilder().setRead(read).setZoneImport(zoneImport.get()).build();
        isOpen = call.write(first, timeoutNanos, TimeUnit.NANOSECONDS);
      }
      while (isOpen && (chunks.hasNext() || lists.hasNext() || parts.hasNext())) {
        PreviewPlanRequest.Builder request = PreviewPlanRequest.newBuilder().setRead(read);
        if (chunks.hasNext()) {
          request.addAllEndpoints(chunks.next().getEndpointsList());
        } else if (lists.hasNext()) {
          request.addOrphans(lists.next());
        } else {
          request.setFiles(parts.next());
        }
        isOpen = call.write(request.build(), timeoutNanos, TimeUnit.NANOSECONDS);
      }
      call.halfClose();
      // The node tries the whole plan before its first response, so that may take the time of a
      // whole call.
      long waitNanos = calls.options().deadline().toNanos();
      DiffPlanResponse.Builder whole = DiffPlanResponse.newBuilder();
      for (DiffPlanResponse part = call.read(waitNanos, TimeUnit.NANOSECONDS);
          part != null;
          part = call.read(waitNanos, TimeUnit.NANOSECONDS)) {
        whole.mergeFrom(part);
      }
      return whole.build();
    } catch (TimeoutException ignored) {
      throw new Failure.TooLate("the node did not answer the preview in time").toException();
    } catch (InterruptedException ignored) {
      Thread.currentThread().interrupt();
      throw Status.CANCELLED.withDescription("interrupted").asException();
    } finally {
      call.cancel("the preview is over", null);
    }
  }
}
