package dev.holdfast.client;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.holdfast.contract.Failure;
import dev.holdfast.v1.ClusterServiceGrpc;
import dev.holdfast.v1.Refusal;
import dev.holdfast.v1.StatusRequest;
import dev.holdfast.v1.StatusResponse;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/// Keeps a request from nodes that would ignore some of its [NewerFields]. A leader that has the
/// fields gets the request, and decides itself whether the cluster can store them.
final class FormatCheck {
  private final Nodes nodes;

  /// The highest format that a node has reported as in use. All members support it, and a cluster
  /// never returns to an older one.
  private final AtomicInteger inUse = new AtomicInteger();

  FormatCheck(Nodes nodes) {
    this.nodes = nodes;
  }

  void learn(StatusResponse status) {
    inUse.accumulateAndGet(status.getFormatVersion(), Math::max);
  }

  /// @param isChange whether a node that does not lead would pass the request on to the leader
  /// @throws StatusRuntimeException if the request must not be sent to `node`
  void require(Message request, boolean isChange, Node node, Attempts attempts) {
    Optional<FieldDescriptor> field = NewerFields.newest(request, inUse.get());
    if (field.isEmpty()) {
      return;
    }
    StatusResponse status = requireAt(node, field.get(), attempts);
    boolean isForwarded = isChange && !status.getLeaderId().equals(status.getNodeId());
    if (isForwarded && inUse.get() < NewerFields.format(field.get())) {
      if (!nodes.isUsable(status.getLeaderAddress())) {
        throw unavailable("the node names no leader whose release could be checked");
      }
      requireAt(nodes.at(status.getLeaderAddress()), field.get(), attempts);
    }
  }

  private StatusResponse requireAt(Node node, FieldDescriptor field, Attempts attempts) {
    StatusResponse status = status(node, attempts);
    learn(status);
    if (status.getNewestFormatVersion() >= NewerFields.format(field)) {
      return status;
    }
    Refusal refusal = refusal(field, status);
    // A refusal promises that nothing was changed.
    throw attempts.mayHaveHappened()
        ? unavailable(refusal.getMessage())
        : new Failure.Refused(List.of(refusal), 1, Optional.empty()).toException();
  }

  /// The request itself has not been sent, so a lost response leaves no outcome unknown.
  private static StatusResponse status(Node node, Attempts attempts) {
    try {
      return node.call(
          ClusterServiceGrpc.getStatusMethod(),
          StatusRequest.getDefaultInstance(),
          attempts.timeout());
    } catch (StatusRuntimeException thrown) {
      Failure failure = node.failure(thrown);
      throw failure.kind() == Failure.Kind.OUTCOME_UNKNOWN
          ? unavailable(failure.message())
          : thrown;
    }
  }

  private static StatusRuntimeException unavailable(String message) {
    return new Failure.Unavailable(message, Duration.ZERO).toException();
  }

  private static Refusal refusal(FieldDescriptor field, StatusResponse status) {
    int needed = NewerFields.format(field);
    return Refusal.newBuilder()
        .setRule("format-not-yet")
        .setSubject(field.getName())
        .setLimit("format version " + needed)
        .setFigure("format version " + status.getNewestFormatVersion())
        .setMessage(
            "'%s' needs format version %d, and node %s runs an older release that would ignore it (format-not-yet). Upgrade all nodes, then try again"
                .formatted(field.getName(), needed, status.getNodeId()))
        .build();
  }
}
