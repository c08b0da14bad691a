package dev.holdfast.agents.planner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.agents.live.LiveZone;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.server.TestCluster;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.GuardSettings;
import dev.holdfast.v1.RecordSet;
import dev.holdfast.v1.SetGuardsRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The rules of a plan file become variants. The test decides which backends are down, and nothing
/// connects to them.
class RulesTest {
  private static final String FILE =
      """
      www:
        type: A
        value: 192.0.2.9
        dynamic:
          pools:
            eu: {fallback: us, values: [{value: 192.0.2.1}, {value: 192.0.2.2}]}
            office: {values: [{value: 192.0.2.3}]}
            us: {values: [{value: 192.0.2.5}, {value: 192.0.2.6}]}
          rules:
            - {pool: office, subnets: [10.0.0.0/8]}
            - {pool: eu, geos: [EU]}
            - {pool: us}
      """;

  private final HoldfastClient client = TestCluster.shared().client("operator");
  private final LiveZone zone = LiveZone.create(client);
  @TempDir Path directory;
  private SteppedPlanner planner;

  @BeforeEach
  void start() throws IOException {
    planner = new SteppedPlanner("one", zone, directory);
  }

  @AfterEach
  void stop() {
    planner.close();
    client.close();
  }

  /// The last octets for the office, for Europe and for all others.
  private String answers() {
    RecordSet set = zone.live("www").orElseThrow().getRecordSets(0);
    return Stream.concat(
            set.getVariantsList().stream().map(it -> String.join(" ", it.getValuesList())),
            Stream.of(String.join(" ", set.getValuesList())))
        .collect(Collectors.joining(" | "))
        .replace("192.0.2.", "");
  }

  private void awaitAnswers(String expected, int... down) throws InterruptedException {
    planner.down(IntStream.of(down).mapToObj(it -> "192.0.2." + it).toArray(String[]::new));
    await()
        .atMost(TestTimeouts.WAIT)
        .untilAsserted(() -> assertThat(answers()).isEqualTo(expected));
    assertThat(planner.run()).isEmpty();
  }

  private void guards(GuardSettings.Builder settings) {
    client
        .guards()
        .set(SetGuardsRequest.newBuilder().setZone(zone.name()).setSettings(settings).build());
  }

  @Test
  void aFailedRegionGetsItsFallbackAndNoOtherAnswerChanges() throws Exception {
    planner.publish(FILE);
    guards(GuardSettings.newBuilder().setMaxEndpointsChangedPercent(1));

    assertThat(answers()).isEqualTo("3 | 1 2 | 5 6");
    awaitAnswers("3 | 2 | 5 6", 1);
    awaitAnswers("3 | 5 6 | 5 6", 1, 2);
    awaitAnswers("3 | 1 2 | 5 6");
    assertThat(planner.run()).isEmpty();
  }

  @Test
  void removingTheRulesFromTheFileRemovesTheVariants() throws Exception {
    planner.publish(FILE);
    planner.publish("www: {type: A, value: 192.0.2.9}");

    assertThat(answers()).isEqualTo("9");
  }
}
