package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static dev.holdfast.server.Planner.endpoint;
import static dev.holdfast.server.Planner.set;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.v1.DiffPlanRequest;
import dev.holdfast.v1.GetPlanRequest;
import dev.holdfast.v1.GetRecordSetsRequest;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.RecordSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Goal: weights are stored with their addresses, returned with them, and determine the DNS
/// answers.
@Tag("thorough")
class WeightsTest {

  @RegisterExtension private static final OneNode one = new OneNode();

  private final Planner planner = one.plannerOfNewZone();
  private final String api = planner.name("api");

  @BeforeEach
  void importZone() {
    planner.importZone(address(api, "192.0.2.9"));
  }

  private RecordSet weighted(int first, int second, int third) {
    return set(api, "A", "192.0.2.3", "192.0.2.1", "192.0.2.2").toBuilder()
        .addAllWeights(List.of(third, first, second))
        .build();
  }

  private void put(RecordSet set) {
    one.node()
        .recordSets()
        .putRecordSets(PutRecordSetsRequest.newBuilder().addRecordSets(set).build());
  }

  private RecordSet live() {
    return one.node()
        .recordSets()
        .getRecordSets(GetRecordSetsRequest.newBuilder().addNames(api).build())
        .getEndpoints(0)
        .getRecordSets(0);
  }

  private Set<String> answered() {
    Set<String> answered = new TreeSet<>();
    for (int i = 0; i < 100; i++) {
      Set<String> values = one.node().dig().values(api, "A");
      assertThat(values).hasSize(1);
      answered.addAll(values);
    }
    return answered;
  }

  @Test
  void readsBackWeightsInTheOrderOfTheValues() {
    put(weighted(10, 0, 65_535));

    assertThat(live().getValuesList()).containsExactly("192.0.2.1", "192.0.2.2", "192.0.2.3");
    assertThat(live().getWeightsList()).containsExactly(10, 0, 65_535);
  }

  /// The chance that one of two equal weights is missing in a hundred answers is 1 in 2^99.
  @Test
  void answersWithOneAddressAndNeverOneOfWeightZero() {
    put(weighted(1, 0, 1));

    assertThat(answered()).containsExactly("192.0.2.1", "192.0.2.3");
  }

  @Test
  void aPutWithoutWeightsRemovesThem() {
    put(weighted(1, 0, 1));
    put(weighted(1, 1, 1).toBuilder().clearWeights().build());

    assertThat(live().getWeightsList()).isEmpty();
    assertThat(one.node().dig().values(api, "A")).hasSize(3);
  }

  @Test
  void aChangedWeightChangesTheEndpoint() {
    put(weighted(1, 0, 1));
    long plan = planner.seal(endpoint(api, weighted(0, 1, 0)));

    assertThat(
            one.node()
                .plans()
                .diffPlan(DiffPlanRequest.newBuilder().setGeneration(plan).build())
                .getEndpoints(0)
                .getChangesContent())
        .isTrue();
    planner.enactAll(plan);

    assertThat(answered()).containsExactly("192.0.2.2");
    assertThat(
            one.node()
                .plans()
                .getPlan(
                    GetPlanRequest.newBuilder().setGeneration(plan).setWithContents(true).build())
                .getEndpoints(0)
                .getRecordSets(0)
                .getWeightsList())
        .containsExactly(0, 1, 0);
  }
}
