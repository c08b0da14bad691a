package dev.holdfast.server;

import static dev.holdfast.server.Planner.set;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.google.protobuf.MessageLite;
import dev.holdfast.client.ClientOptions;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.OverLimitException;
import dev.holdfast.contract.CarriedStatus;
import dev.holdfast.contract.Failure;
import dev.holdfast.v1.CarriedResult;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.RecordSet;
import dev.holdfast.v1.RecordSetServiceGrpc;
import dev.holdfast.v1.StageRecordSetsRequest;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Every node refuses a request above the limit with the limit and its size, whatever the kind of
/// call. Its outcome is never reported as unknown.
@Tag("thorough")
class TooLargeRequestTest {

  private static final int TRIES = 10;
  private static final String TEN_KILOBYTES = ("\"" + "x".repeat(248) + "\" ").repeat(40);

  private static final TestCluster cluster = TestCluster.sharedThree();

  @ParameterizedTest
  @ValueSource(ints = {(1 << 20) + 1, (1 << 20) + (80 << 10), 3 << 20})
  void refusesALargeRequestAtEveryNode(int octets) {
    PutRecordSetsRequest large = sized(octets);
    for (RunningNode node : cluster.all()) {
      for (int i = 0; i < TRIES; i++) {
        assertThat(Failures.of(() -> node.recordSets().putRecordSets(large)))
            .isEqualTo(refusal(large));
      }
    }
  }

  @Test
  void refusesALargeChunkAtEveryNode() {
    for (RunningNode node : cluster.all()) {
      for (int i = 0; i < TRIES; i++) {
        Planner planner = new Planner(node, "large.");
        long generation = planner.open();
        StageRecordSetsRequest large = chunk(generation, 1, 110);
        assertThat(Failures.of(() -> planner.stage(chunk(generation, 0, 1), large)))
            .isEqualTo(refusal(large));
      }
    }
  }

  @Test
  void refusesALargeCallAndKeepsTheSharedStream() {
    PutRecordSetsRequest large = sized((1 << 20) + 1);
    for (RunningNode node : cluster.all()) {
      ExchangeClient stream = new ExchangeClient(node.channel());
      for (int i = 0; i < TRIES; i++) {
        CarriedResult result =
            stream.call(RecordSetServiceGrpc.getPutRecordSetsMethod(), large).join();
        assertThat(Failure.of(CarriedStatus.of(result.getStatus()))).isEqualTo(refusal(large));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {(1 << 20) + 1, 3 << 20})
  void theJavaClientRefusesALargeRequestBeforeSending(int octets) {
    try (HoldfastClient client =
        HoldfastClient.connect(List.of("127.0.0.1:1"), ClientOptions.DEFAULT)) {
      assertThatExceptionOfType(OverLimitException.class)
          .isThrownBy(() -> client.recordSets().put(sized(octets)))
          .withMessageMatching("request size: the limit is 1048576 bytes, this is \\d{7} bytes");
    }
  }

  private static StageRecordSetsRequest chunk(long generation, int index, int endpoints) {
    StageRecordSetsRequest.Builder chunk =
        StageRecordSetsRequest.newBuilder().setGeneration(generation).setChunkIndex(index);
    for (int i = 0; i < endpoints; i++) {
      RecordSet text = set("t%d-%d.large.".formatted(index, i), "TXT", TEN_KILOBYTES);
      chunk.addEndpoints(PlannedEndpoint.newBuilder().setName(text.getName()).addRecordSets(text));
    }
    return chunk.build();
  }

  private static Failure refusal(MessageLite request) {
    return new Failure.OverLimit(
        "request size", "1048576 bytes", request.getSerializedSize() + " bytes");
  }

  /// A request of a little more than `octets`.
  private static PutRecordSetsRequest sized(int octets) {
    PutRecordSetsRequest.Builder request = PutRecordSetsRequest.newBuilder();
    for (int size = 0; size < octets; size += TEN_KILOBYTES.length()) {
      request.addRecordSets(set("t%d.large.".formatted(size), "TXT", TEN_KILOBYTES));
    }
    return request.build();
  }
}
