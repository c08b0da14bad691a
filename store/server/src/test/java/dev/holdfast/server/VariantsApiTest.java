package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static dev.holdfast.server.Planner.set;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.v1.ClientAnswer;
import dev.holdfast.v1.GetRecordSetsRequest;
import dev.holdfast.v1.GetRecordSetsResponse;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.RecordSet;
import dev.holdfast.v1.Variant;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Goal: variants pass through the API unchanged, decide the DNS answers, and can be explained.
class VariantsApiTest {
  private static final String API = "api.example.";
  private static final RecordSet VARIED =
      set(API, "A", "192.0.2.9").toBuilder()
          .addVariants(
              Variant.newBuilder()
                  .addPlaces("NA-US")
                  .addValues("192.0.2.1")
                  .addValues("192.0.2.2")
                  .addWeights(1)
                  .addWeights(2))
          .addVariants(
              Variant.newBuilder()
                  .addSubnets("127.0.0.0/8")
                  .addSubnets("2001:db8::/32")
                  .addValues("192.0.2.3"))
          .build();

  @RegisterExtension private final OneNode one = new OneNode();

  private void put(RecordSet set) {
    one.node()
        .recordSets()
        .putRecordSets(PutRecordSetsRequest.newBuilder().addRecordSets(set).build());
  }

  private GetRecordSetsResponse read(String client) {
    return one.node()
        .recordSets()
        .getRecordSets(GetRecordSetsRequest.newBuilder().addNames(API).setClient(client).build());
  }

  @Test
  void storesAnswersAndExplainsVariants() {
    one.planner().importZone(address(API, "192.0.2.9"));
    put(VARIED);

    assertThat(read("").getEndpoints(0).getRecordSets(0)).isEqualTo(VARIED);
    assertThat(read("").hasClientView()).isFalse();
    ClientAnswer answer = read("2001:db8::7").getClientView().getAnswers(0);
    assertThat(answer.getVariant()).isEqualTo(2);
    assertThat(answer.getMatched()).isEqualTo("2001:db8::/32");
    assertThat(answer.getRecordSet().getValuesList()).containsExactly("192.0.2.3");
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(
            () -> assertThat(one.node().dig().values(API, "A")).containsExactly("192.0.2.3"));

    assertThat(Failures.refusal(() -> put(VARIED.toBuilder().clearVariants().build())).getRule())
        .isEqualTo("keep-variants");
    assertThatThrownBy(() -> read("nowhere"))
        .hasMessageContaining("INVALID_ARGUMENT")
        .hasMessageContaining("client");
    assertThatThrownBy(
            () -> put(VARIED.toBuilder().addVariants(Variant.newBuilder().addPlaces("EU")).build()))
        .hasMessageContaining("record_sets[0].variants[2].values");
    assertThatThrownBy(() ->
            put(
                VARIED.toBuilder()
                    .addVariants(Variant.newBuilder().addValues("192.0.2.4"))
                    .build()))
        .hasMessageContaining("needs a subnet or a location");
  }
}
