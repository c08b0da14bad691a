package dev.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.reflection.v1.ServerReflectionGrpc;
import io.grpc.reflection.v1.ServerReflectionRequest;
import io.grpc.reflection.v1.ServerReflectionResponse;
import io.grpc.reflection.v1.ServiceResponse;
import io.grpc.stub.BlockingClientCall;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Goal: gRPC reflection describes the services of a node, and the details of failed calls.
@Tag("thorough")
class ReflectionTest {

  @RegisterExtension private static final OneNode one = new OneNode();

  @Test
  void reflectionListsTheServices() throws Exception {
    BlockingClientCall<ServerReflectionRequest, ServerReflectionResponse> call =
        ServerReflectionGrpc.newBlockingV2Stub(one.node().channel()).serverReflectionInfo();
    call.write(ServerReflectionRequest.newBuilder().setListServices("").build());

    assertThat(call.read().getListServicesResponse().getServiceList())
        .extracting(ServiceResponse::getName)
        .contains(
            "holdfast.v1.ZoneService",
            "holdfast.v1.RecordSetService",
            "holdfast.v1.PlanService",
            "holdfast.v1.CleanUpService",
            "holdfast.v1.OverrideService",
            "holdfast.v1.ClusterService",
            "grpc.health.v1.Health");
    call.halfClose();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "google.rpc.ErrorInfo",
        "google.rpc.BadRequest",
        "google.rpc.RetryInfo",
        "holdfast.v1.Refusals",
        "holdfast.v1.UnknownOutcome",
        "grpc.reflection.v1.ServerReflection"
      })
  void reflectionDescribesItselfAndTheDetailsOfFailedCalls(String symbol) throws Exception {
    BlockingClientCall<ServerReflectionRequest, ServerReflectionResponse> call =
        ServerReflectionGrpc.newBlockingV2Stub(one.node().channel()).serverReflectionInfo();
    call.write(ServerReflectionRequest.newBuilder().setFileContainingSymbol(symbol).build());

    assertThat(call.read().getFileDescriptorResponse().getFileDescriptorProtoCount()).isPositive();
    call.halfClose();
  }

  @Test
  void reflectionSupportsTheOlderProtocol() throws Exception {
    var call =
        io.grpc.reflection.v1alpha.ServerReflectionGrpc.newBlockingV2Stub(one.node().channel())
            .serverReflectionInfo();
    call.write(
        io.grpc.reflection.v1alpha.ServerReflectionRequest.newBuilder()
            .setFileContainingSymbol("holdfast.v1.ZoneService")
            .build());

    assertThat(call.read().getFileDescriptorResponse().getFileDescriptorProtoCount()).isPositive();
    call.halfClose();
  }
}
