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

  @RegisterExtension private static final OneNode one = new OneNode();

  private final Planner planner = one.plannerOfNewZone();
  private final String api = planner.name("api");
  private final String www = planner.name("www");

  private long first;

  @BeforeEach
  void replaceOneAddress() {
    first = planner.importZone(address(api, "192.0.2.1"));
    planner.enactAll(planner.seal(address(api, "192.0.2.2")));
  }

  private List<String> refusals(RollBackRequest.Builder request) {
    return one.node().plans().previewRollBack(request.build()).getRefusalsList().stream()
        .map(Refusal::getRule)
        .toList();
  }

  @Test
  void changesNothing() {
    Applied before = one.replica().applied();

    assertThat(refusals(RollBackRequest.newBuilder().addEndpoints(api))).isEmpty();
    assertThat(one.replica().applied().state()).isSameAs(before.state());
  }

  @Test
  void listsTheEndpointsThatTheRollBackOfAPlanThenRestoresAndLeaves() {
    planner.enactAll(planner.seal(address(www, "192.0.2.1")));
    long plan = planner.seal(address(api, "192.0.2.3"), address(www, "192.0.2.3"));
    planner.enactAll(plan);
    planner.enactAll(planner.seal(address(www, "192.0.2.4")));
    RollBackRequest request = RollBackRequest.newBuilder().setAllOfPlan(plan).build();

    var scope = one.node().plans().previewRollBack(request).getScope();

    assertThat(scope.getRestoredNamesList()).containsExactly(api);
    assertThat(scope.getChangedAgainNamesList()).containsExactly(www);
    assertThat(one.node().plans().rollBack(request).getScope()).isEqualTo(scope);
  }

  @Test
  void namesRulesThatWouldRefuse() {
    TestRequests.freeze(one.node(), api);

    assertThat(refusals(RollBackRequest.newBuilder().addEndpoints(api).setToGeneration(first)))
        .containsExactly("frozen");
    assertThat(refusals(RollBackRequest.newBuilder().addEndpoints(api).setToGeneration(1_000_000)))
        .containsExactly("not-in-history");
  }
}
