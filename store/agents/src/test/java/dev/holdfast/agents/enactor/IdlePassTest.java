package dev.holdfast.agents.enactor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agents.live.LiveZone;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.server.TestCluster;
import dev.holdfast.v1.EnactMode;
import dev.holdfast.v1.GetPlanRequest;
import dev.holdfast.v1.GuardSettings;
import dev.holdfast.v1.SetGuardsRequest;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Goal: a pass neither reads nor previews a plan that the node knows to be blocked, and goes on
/// once it is not.
@Tag("thorough")
class IdlePassTest {

  @AutoClose private final TestCluster cluster = TestCluster.start();
  @AutoClose private final HoldfastClient client = cluster.client("test");
  private final LiveZone zone = LiveZone.create(client);
  private final List<String> calls = new ArrayList<>();

  private EnactorPass recordingPass(boolean atomic) {
    StoredPlans real = new StoredPlans(client);
    SealedPlans recording =
        (SealedPlans)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {SealedPlans.class},
                (_, method, arguments) -> {
                  calls.add(method.getName());
                  return method.invoke(real, arguments);
                });
    return new EnactorPass(recording, EnactorOptions.DEFAULT.withAtomic(atomic), StepHook.FREE);
  }

  private void requireAddresses(int least) {
    client
        .guards()
        .set(
            SetGuardsRequest.newBuilder()
                .setZone(zone.name())
                .setSettings(GuardSettings.newBuilder().setMinAddresses(least))
                .build());
  }

  /// The node's first search of so many names takes two pages.
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void leavesABlockedPlanAloneUntilItsGuardEnds(boolean atomic) throws Exception {
    requireAddresses(2);
    Map<String, List<String>> addresses =
        new HashMap<>(Map.of("allowed", List.of("192.0.2.1", "192.0.2.2")));
    IntStream.range(0, 12_000).forEach(it -> addresses.put("n" + it, List.of("192.0.2.1")));
    long plan = zone.seal(addresses);
    EnactorPass pass = recordingPass(atomic);
    pass.run(0);
    assertThat(calls).contains("waiting");

    calls.clear();
    pass.run(plan);
    assertThat(calls)
        .contains("progress")
        .isSubsetOf("newestFirst", "isFailOver", "atomicity", "progress");
    assertThat(zone.generation("allowed")).isEqualTo(atomic ? 0 : plan);

    requireAddresses(1);
    pass.run(plan);
    assertThat(zone.generation("n9999")).isEqualTo(plan);
  }

  @Test
  void theNodeRefusesAnUnknownModeAndAModeWithContents() {
    GetPlanRequest.Builder request =
        GetPlanRequest.newBuilder().setGeneration(zone.seal(Map.of("a", List.of("192.0.2.1"))));
    assertThatThrownBy(() -> client.plans().page(request.setProgressInValue(9).build()))
        .hasMessageContaining("progress_in");
    assertThatThrownBy(() ->
            client
                .plans()
                .page(
                    request
                        .setProgressIn(EnactMode.ENACT_MODE_ATOMIC)
                        .setWithContents(true)
                        .build()))
        .hasMessageContaining("with_contents");
  }
}
