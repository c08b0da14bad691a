package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static dev.holdfast.server.Planner.endpoint;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Duration;
import dev.holdfast.contract.Failure;
import dev.holdfast.v1.DiffPlanRequest;
import dev.holdfast.v1.DiffPlanResponse;
import dev.holdfast.v1.EnactMode;
import dev.holdfast.v1.EnactPlanRequest;
import dev.holdfast.v1.EnactPlanResponse;
import dev.holdfast.v1.GuardSettings;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.Refusal;
import dev.holdfast.v1.VelocityLimit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Goal: on random plans and guards, and in both modes, an enactment does what its preview showed.
class PreviewIsTheActTest {

  private static final int NAMES = 8;
  private static final Duration DAY = Duration.newBuilder().setSeconds(86_400).build();

  @RegisterExtension private final OneNode one = new OneNode();

  private final Random random = new Random(49);
  private final Set<String> seen = new HashSet<>();

  @Test
  void everyEnactmentHasTheVerdictsOfItsDiff() {
    one.planner()
        .importZone(
            IntStream.range(0, NAMES)
                .mapToObj(i -> address(name(i), "192.0.2.1", "192.0.2.2"))
                .toArray(PlannedEndpoint[]::new));
    TestRequests.freeze(one.node(), name(0));
    List<List<PlannedEndpoint>> contents = new ArrayList<>();
    List<Long> plans = new ArrayList<>();
    for (int round = 0; round < 150; round++) {
      if (round % 6 == 0) {
        TestRequests.setGuards(one.node(), guards());
      }
      if (plans.isEmpty() || random.nextInt(3) > 0) {
        contents.add(endpoints());
        plans.add(one.planner().seal(contents.getLast().toArray(PlannedEndpoint[]::new)));
      }
      int plan = Math.max(0, plans.size() - 1 - random.nextInt(2));
      List<String> names =
          contents.get(plan).stream()
              .map(PlannedEndpoint::getName)
              .filter(_ -> random.nextInt(4) == 0)
              .toList();
      EnactMode mode =
          random.nextBoolean() ? EnactMode.ENACT_MODE_ATOMIC : EnactMode.ENACT_MODE_INDEPENDENT;
      compare(plans.get(plan), names, mode);
    }

    assertThat(seen)
        .contains(
            "too-many-changed",
            "over-budget",
            "too-many-removed",
            "removed-too-fast",
            "runs-out",
            "frozen",
            "stale-generation",
            "ENACT_MODE_ATOMIC",
            "ENACT_MODE_INDEPENDENT");
  }

  /// @param names none for the whole plan
  private void compare(long plan, List<String> names, EnactMode mode) {
    DiffPlanResponse diff =
        one.node()
            .plans()
            .diffPlan(
                DiffPlanRequest.newBuilder()
                    .setGeneration(plan)
                    .addAllEndpoints(names)
                    .setMode(mode)
                    .build());
    List<Refusal> foreseen =
        Stream.concat(
                diff.getChangeRefusalsList().stream(),
                diff.getEndpointsList().stream().flatMap(it -> it.getRefusalsList().stream()))
            .toList();
    foreseen.forEach(refusal -> seen.add(refusal.getCause()));
    EnactPlanRequest request =
        EnactPlanRequest.newBuilder()
            .setGeneration(plan)
            .addAllEndpoints(names)
            .setAllEndpoints(names.isEmpty())
            .setMode(mode)
            .setReviewedDigest(diff.getReviewDigest())
            .build();

    if (mode == EnactMode.ENACT_MODE_ATOMIC && !foreseen.isEmpty()) {
      var refused = Failures.of(Failure.Refused.class, () -> one.node().plans().enactPlan(request));
      assertThat(messages(refused.refusals())).isEqualTo(messages(foreseen));
      return;
    }
    EnactPlanResponse done = one.node().plans().enactPlan(request);
    assertThat(List.of(done.getEnactedCount(), done.getAlreadyLiveCount(), done.getRefusedCount()))
        .containsExactly(
            diff.getWouldEnactCount(), diff.getAlreadyLiveCount(), diff.getWouldRefuseCount());
    assertThat(
            messages(
                done.getVerdictsList().stream()
                    .flatMap(it -> it.getRefusalsList().stream())
                    .toList()))
        .isEqualTo(messages(foreseen));
    if (done.getEnactedCount() > 0) {
      seen.add(mode.name());
    }
  }

  private static List<String> messages(List<Refusal> refusals) {
    return refusals.stream().map(Refusal::getMessage).sorted().toList();
  }

  private GuardSettings.Builder guards() {
    GuardSettings.Builder guards = GuardSettings.newBuilder();
    if (random.nextInt(4) > 0) {
      guards.setMaxEndpointsChangedPercent(20 + random.nextInt(40));
      if (random.nextBoolean()) {
        guards.setMaxEndpointsChangedWindow(DAY);
      }
    }
    if (random.nextInt(3) == 0) {
      guards.setMaxRemovalPercent(50);
    }
    if (random.nextInt(3) == 0) {
      guards.setVelocity(VelocityLimit.newBuilder().setPercent(60).setWindow(DAY));
    }
    return guards;
  }

  private List<PlannedEndpoint> endpoints() {
    return random
        .ints(1 + random.nextInt(5), 0, NAMES + 2)
        .distinct()
        .mapToObj(i ->
            switch (random.nextInt(12)) {
              case 0 -> endpoint(name(i));
              case 1 -> endpoint(name(i), Planner.set("", "CNAME", name((i + 1) % NAMES)));
              default ->
                  address(
                      name(i),
                      random
                          .ints(3, 1, 6)
                          .distinct()
                          .mapToObj(last -> "192.0.2." + last)
                          .toArray(String[]::new));
            })
        .toList();
  }

  private static String name(int number) {
    return "n%d.example.".formatted(number);
  }
}
