package dev.holdfast.server;

import static dev.holdfast.server.Planner.set;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.server.SpanCollector.CollectedSpan;
import dev.holdfast.server.config.TracingConfig;
import dev.holdfast.server.tracing.Tracing;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.PutRecordSetsResponse;
import dev.holdfast.v1.RecordSetServiceGrpc;
import dev.holdfast.v1.RequestHeader;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Goal: one trace covers a change from the caller through both nodes, and reaches a collector by
/// OpenTelemetry's protocol.
@Tag("thorough")
class TracingTest {

  private static final String PUT = "holdfast.v1.RecordSetService/PutRecordSets";

  @Test
  void aForwardedChangeHasOneTraceFromCallerToLeader() throws Exception {
    try (SpanCollector collector = new SpanCollector()) {
      TracingConfig tracing = new TracingConfig(collector.endpoint(), 1);
      String follower;
      PutRecordSetsResponse response;
      try (TestCluster nodes =
              TestCluster.startThree(file ->
                  file.with("tracing.endpoint", collector.endpoint()).with("tracing.one_in", 1));
          Tracing ofCaller = Tracing.of(Optional.of(tracing), "planner", "ada")) {
        new Planner(nodes.leader(), "traced.").importZone();
        follower = nodes.follower().id();
        response = put(nodes.follower(), ofCaller);
      }
      String leader = response.getHeader().getNodeId();

      // Nodes send their last spans when they close; these may still be on their way.
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> trace(collector).stream().anyMatch(span -> span.name().equals("apply")));
      List<CollectedSpan> trace = trace(collector);
      CollectedSpan called = only(trace, "ada", PUT);
      CollectedSpan received = childOf(called, trace, follower);
      CollectedSpan passedOn = childOf(received, trace, follower);
      CollectedSpan led = childOf(passedOn, trace, leader);
      CollectedSpan append = child(led, trace, "append");
      CollectedSpan apply = child(led, trace, "apply");

      assertThat(leader).isNotEqualTo(follower);
      assertThat(trace).extracting(CollectedSpan::name).filteredOn(PUT::equals).hasSize(4);
      assertThat(append.attribute("holdfast.request_id")).isEqualTo("traced-1");
      assertThat(apply.attribute("holdfast.log_index"))
          .isEqualTo(Long.toString(response.getHeader().getLogIndex()));
      assertThat(apply.attribute("holdfast.revision"))
          .isEqualTo(Long.toString(response.getHeader().getRevision()));
      assertThat(append.span().getEndTimeUnixNano())
          .isEqualTo(apply.span().getStartTimeUnixNano())
          .isGreaterThan(append.span().getStartTimeUnixNano());
      assertThat(append.service()).isEqualTo("holdfast-node");
    }
  }

  private static PutRecordSetsResponse put(RunningNode node, Tracing tracing) {
    Channel channel = ClientInterceptors.intercept(node.channel(), tracing.ofClient());
    return RecordSetServiceGrpc.newBlockingStub(channel)
        .putRecordSets(
            PutRecordSetsRequest.newBuilder()
                .setHeader(RequestHeader.newBuilder().setRequestId("traced-1"))
                .addRecordSets(set("a.traced.", "A", "192.0.2.1"))
                .build());
  }

  /// The spans of the trace that the caller began.
  private static List<CollectedSpan> trace(SpanCollector collector) {
    List<CollectedSpan> all = collector.spans();
    return all.stream()
        .filter(span -> span.service().equals("planner"))
        .findFirst()
        .map(first ->
            all.stream()
                .filter(span -> span.span().getTraceId().equals(first.span().getTraceId()))
                .toList())
        .orElse(List.of());
  }

  private static CollectedSpan only(List<CollectedSpan> trace, String instance, String name) {
    List<CollectedSpan> found =
        trace.stream()
            .filter(span -> span.instance().equals(instance) && span.name().equals(name))
            .toList();
    assertThat(found).as("%s at %s in %s", name, instance, trace).hasSize(1);
    return found.getFirst();
  }

  private static CollectedSpan childOf(
      CollectedSpan parent, List<CollectedSpan> trace, String instance) {
    return only(trace.stream().filter(span -> span.isChildOf(parent)).toList(), instance, PUT);
  }

  private static CollectedSpan child(CollectedSpan parent, List<CollectedSpan> trace, String name) {
    return only(
        trace.stream().filter(span -> span.isChildOf(parent)).toList(), parent.instance(), name);
  }
}
