package dev.holdfast.cli.condition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.v1.ListConditionsResponse;
import dev.holdfast.v1.NameCondition;
import dev.holdfast.v1.ValueHealth;
import org.junit.jupiter.api.Test;

class ConditionTextTest {
  @Test
  void printsEachStepWithItsClientsAndEachAdviceOnce() {
    var name = NameCondition.newBuilder().setName("a.").setNextStep("Start a planner.");
    name.addChoicesBuilder().setType("A").setStep("first-pool").setExplanation("It is healthy.");
    name.addChoicesBuilder().setType("A").setVariant(1).setStep("other-pool");
    name.addValuesBuilder()
        .setValue("192.0.2.1")
        .setHealth(ValueHealth.VALUE_HEALTH_UP)
        .setOld(true);

    assertThat(
            ConditionText.of(
                ListConditionsResponse.newBuilder()
                    .addNames(name)
                    .addNames(name.setName("b."))
                    .build()))
        .contains("first-pool (A), other-pool (A rule 1)", "192.0.2.1 (up, stale)")
        .containsOnlyOnce("first-pool: It is healthy.")
        .endsWith("a. and 1 more: Start a planner.");
  }
}
