package dev.holdfast.mapping;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.contract.Limits;
import dev.holdfast.v1.DriftEntry;
import dev.holdfast.v1.NeededOverride;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Goal: the drift prints every command that its entries need, and none that another one includes.
class DriftStepsTest {
  private static final DriftEntry OVER_BUDGET = refused(7, "budget", "zone.");

  private static DriftEntry refused(long plan, String rules, String names) {
    return DriftEntry.newBuilder()
        .setGeneration(plan)
        .setNextStep("%d %s NAMES".formatted(plan, rules))
        .setNeededOverride(
            NeededOverride.newBuilder()
                .addAllRules(List.of(rules.split(",")))
                .addAllEndpoints(List.of(names.split(","))))
        .build();
  }

  private static List<String> printed(DriftEntry... entries) {
    return DriftSteps.of(List.of(entries)).stream().map(DriftSteps.Step::text).toList();
  }

  @Test
  void leavesOutACommandThatAnotherOneIncludes() {
    assertThat(
            printed(
                OVER_BUDGET,
                refused(7, "budget,velocity", "zone.,a."),
                refused(7, "budget,velocity", "zone.,b.")))
        .containsExactly("7 budget,velocity a.,b.,zone.");
  }

  @Test
  void keepsACommandForAnotherPlanRuleOrName() {
    assertThat(printed(OVER_BUDGET, refused(8, "budget,velocity", "zone.,a."))).hasSize(2);
    assertThat(printed(OVER_BUDGET, refused(7, "removal,velocity", "zone.,a."))).hasSize(2);
    assertThat(printed(OVER_BUDGET, refused(7, "budget,velocity", "other.,a."))).hasSize(2);
  }

  @Test
  void keepsACommandWhoseNameTheOtherHasNoRoomFor() {
    String many =
        IntStream.range(0, Limits.NAMES_PER_CALL)
            .mapToObj("n%d."::formatted)
            .collect(Collectors.joining(","));

    assertThat(printed(OVER_BUDGET, refused(7, "budget,velocity", many + ",zone."))).hasSize(2);
  }

  @Test
  void keepsAStepWithoutAnOverride() {
    DriftEntry waiting = DriftEntry.newBuilder().setGeneration(7).setNextStep("Wait.").build();

    assertThat(printed(OVER_BUDGET, waiting)).containsExactly("7 budget zone.", "Wait.");
  }
}
