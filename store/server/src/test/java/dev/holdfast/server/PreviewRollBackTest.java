package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.replica.Applied;
import dev.holdfast.v1.Refusal;
import dev.holdfast.v1.RollBackRequest;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class PreviewRollBackTest {

  @RegisterExtension private final OneNode one = new OneNode();

  private long first;

  @BeforeEach
  void replaceOneAddress() {
    first = one.planner().importZone(address("api.example.", "192.0.2.1"));
    one.planner().enactAll(one.planner().seal(address("api.example.", "192.0.2.2")));
  }

  private List<String> refusals(RollBackRequest.Builder request) {
    return one.node().plans().previewRollBack(request.build()).getRefusalsList().stream()
        .map(Refusal::getRule)
        .toList();
  }

  @Test
  void changesNothing() {
    Applied before = one.replica().applied();

    assertThat(refusals(RollBackRequest.newBuilder().addEndpoints("api.example."))).isEmpty();
    assertThat(one.replica().applied().state()).isSameAs(before.state());
  }

  @Test
  void listsTheEndpointsThatTheRollBackOfAPlanThenRestoresAndLeaves() {
    one.planner().enactAll(one.planner().seal(address("www.example.", "192.0.2.1")));
    long plan =
        one.planner()
            .seal(address("api.example.", "192.0.2.3"), address("www.example.", "192.0.2.3"));
    one.planner().enactAll(plan);
    one.planner().enactAll(one.planner().seal(address("www.example.", "192.0.2.4")));
    RollBackRequest request = RollBackRequest.newBuilder().setAllOfPlan(plan).build();

    var scope = one.node().plans().previewRollBack(request).getScope();

    assertThat(scope.getRestoredNamesList()).containsExactly("api.example.");
    assertThat(scope.getChangedAgainNamesList()).containsExactly("www.example.");
    assertThat(one.node().plans().rollBack(request).getScope()).isEqualTo(scope);
  }

  @Test
  void namesRulesThatWouldRefuse() {
    TestRequests.freeze(one.node(), "api.example.");

    assertThat(
            refusals(
                RollBackRequest.newBuilder().addEndpoints("api.example.").setToGeneration(first)))
        .containsExactly("frozen");
    assertThat(
            refusals(RollBackRequest.newBuilder().addEndpoints("api.example.").setToGeneration(99)))
        .containsExactly("not-in-history");
  }
}
