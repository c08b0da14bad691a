package dev.holdfast.client;

import com.google.protobuf.Int32Value;
import com.google.protobuf.StringValue;
import dev.holdfast.v1.ClusterServiceGrpc;
import dev.holdfast.v1.GetOverviewRequest;
import dev.holdfast.v1.GetOverviewResponse;
import dev.holdfast.v1.Member;
import dev.holdfast.v1.OperatorAction;
import dev.holdfast.v1.OverviewServiceGrpc;
import dev.holdfast.v1.PreviewActionRequest;
import dev.holdfast.v1.PreviewActionResponse;
import dev.holdfast.v1.StatusRequest;
import dev.holdfast.v1.StatusResponse;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.ProtoUtils;
import java.util.ArrayList;
import java.util.List;

/// Calls of the cluster service.
public final class ClusterClient {

  /// gRPC's health check. Its messages have one field each, and are encoded like these wrappers,
  /// which spares the client a further library.
  private static final MethodDescriptor<StringValue, Int32Value> HEALTH_CHECK =
      MethodDescriptor.newBuilder(
              ProtoUtils.marshaller(StringValue.getDefaultInstance()),
              ProtoUtils.marshaller(Int32Value.getDefaultInstance()))
          .setType(MethodDescriptor.MethodType.UNARY)
          .setFullMethodName("grpc.health.v1.Health/Check")
          .build();

  private static final int SERVING = 1;

  private final Calls calls;

  ClusterClient(Calls calls) {
    this.calls = calls;
  }

  /// The cluster as some node sees it.
  public StatusResponse status(StatusRequest request) {
    StatusResponse status = calls.read(ClusterServiceGrpc.getStatusMethod(), request);
    calls.nodes().learn(status);
    return status;
  }

  /// Asks the node at `address` for its status, without a retry. A request for the hash of the
  /// state gets the client's whole deadline, because hashing a million names takes seconds.
  public NodeReport report(String address, StatusRequest request) {
    ClientOptions options = calls.options();
    Node node = calls.nodes().at(address);
    try {
      StatusResponse status =
          node.call(
              ClusterServiceGrpc.getStatusMethod(),
              request,
              request.getWithStateHash() ? options.deadline() : options.tryTimeout());
      calls.nodes().learn(status);
      return new NodeReport.Answered(address, status);
    } catch (StatusRuntimeException thrown) {
      return new NodeReport.Silent(address, node.failure(thrown).message());
    }
  }

  /// Whether the node at `address` answers and is ready, in the sense of its page `/readyz`.
  public boolean isReady(String address) {
    Node node = calls.nodes().at(address);
    try {
      return node.call(HEALTH_CHECK, StringValue.of("linearizable"), calls.options().tryTimeout())
              .getValue()
          == SERVING;
    } catch (StatusRuntimeException silent) {
      return false;
    }
  }

  /// The cluster as each node sees it: the configured nodes and all others they report.
  public List<NodeReport> reports(StatusRequest request) {
    calls.nodes().leaderOrCurrent();
    List<NodeReport> reports = new ArrayList<>();
    // A node may report further nodes only in its status.
    for (List<String> next = calls.nodes().addresses();
        !next.isEmpty();
        next = notYetAsked(reports)) {
      reports.addAll(next.parallelStream().map(address -> report(address, request)).toList());
    }
    return reports.stream().filter(report -> !isRepeated(report, reports)).toList();
  }

  /// Whether a node has answered at a further address, such as that of a load balancer, beside its
  /// own.
  private static boolean isRepeated(NodeReport report, List<NodeReport> all) {
    return report instanceof NodeReport.Answered answered
        && answered.status().getMembersList().stream()
            .filter(member -> member.getNodeId().equals(answered.status().getNodeId()))
            .map(Member::getGrpcAddress)
            .filter(own -> !own.equals(report.address()))
            .anyMatch(own ->
                all.stream()
                    .anyMatch(other ->
                        other instanceof NodeReport.Answered && other.address().equals(own)));
  }

  /// What needs attention, as the node at `address` sees it. This needs no leader.
  ///
  /// @throws StatusRuntimeException if that node fails, or runs a release without this call
  public GetOverviewResponse overview(String address) {
    return calls
        .nodes()
        .at(address)
        .call(
            OverviewServiceGrpc.getGetOverviewMethod(),
            GetOverviewRequest.getDefaultInstance(),
            calls.options().deadline());
  }

  /// Tries `action` on a copy of the store. The header of the response has its effect.
  public PreviewActionResponse preview(OperatorAction action) {
    return calls.read(
        OverviewServiceGrpc.getPreviewActionMethod(),
        PreviewActionRequest.newBuilder().setAction(action).build());
  }

  private List<String> notYetAsked(List<NodeReport> reports) {
    List<String> asked = reports.stream().map(NodeReport::address).toList();
    return calls.nodes().addresses().stream().filter(it -> !asked.contains(it)).toList();
  }
}
