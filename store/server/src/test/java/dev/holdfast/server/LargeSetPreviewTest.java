package dev.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.lab.FreePorts;
import dev.holdfast.v1.DiffPlanRequest;
import dev.holdfast.v1.ListSecondariesRequest;
import dev.holdfast.v1.ResponseHeader;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The comparison of a plan warns of record sets that secondaries may refuse, before they are live.
class LargeSetPreviewTest {

  @RegisterExtension
  private final OneNode one = new OneNode(file -> file.withSecondary(FreePorts.next()));

  @Test
  void warnsBeforeThePlanIsLive() {
    Planner planner = one.planner();
    planner.importZone(Planner.address("www.example.", "192.0.2.1"));
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() ->
            one.node()
                    .zones()
                    .listSecondaries(ListSecondariesRequest.getDefaultInstance())
                    .getSecondariesCount()
                > 0);

    assertThat(compare(planner, 100).getWarningsList()).isEmpty();
    assertThat(compare(planner, 101).getWarningsList())
        .singleElement()
        .asString()
        .contains("www.example. has 101 A records", "max-records-per-type");
  }

  private ResponseHeader compare(Planner planner, int addresses) {
    String[] values =
        IntStream.range(0, addresses).mapToObj(i -> "198.51.100." + i).toArray(String[]::new);
    long plan = planner.seal(Planner.address("www.example.", values));
    return one.node()
        .plans()
        .diffPlan(DiffPlanRequest.newBuilder().setGeneration(plan).build())
        .getHeader();
  }
}
