package dev.holdfast.cli.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.v1.DiffPlanResponse;
import dev.holdfast.v1.EndpointDiff;
import dev.holdfast.v1.Refusal;
import dev.holdfast.v1.Verdict;
import org.junit.jupiter.api.Test;

/// The last line of `plan diff` predicts what `plan enact` does.
class DiffTextTest {

  private static final String REFUSED =
      "Plan 7 would be refused as a whole, and nothing would change.";

  private final DiffPlanResponse.Builder diff = DiffPlanResponse.newBuilder().setWouldEnactCount(8);

  @Test
  void aRefusalOfTheWholeChangePromisesNoEndpoint() {
    diff.addChangeRefusals(Refusal.newBuilder().setMessage("too many"));

    assertThat(DiffText.of(7, diff, false).lines())
        .containsExactly("! Refused: too many.", REFUSED);
  }

  @Test
  void oneRefusedEndpointStopsOnlyAnAtomicEnactment() {
    diff.setWouldRefuseCount(1);

    assertThat(DiffText.of(7, diff, true)).isEqualTo(REFUSED);
    assertThat(DiffText.of(7, diff, false)).contains("would go live at 8 endpoints");
  }

  @Test
  void showsAChangeThatOnlyConcernsThePools() {
    EndpointDiff.Builder www = EndpointDiff.newBuilder().setName("www.").setChangesPools(true);

    assertThat(DiffText.of(www.setOutcome(Verdict.Outcome.OUTCOME_ENACTED).build()))
        .contains("would get other pools");
    www.setOutcome(Verdict.Outcome.OUTCOME_REFUSED)
        .addRefusals(Refusal.newBuilder().setMessage("frozen"));
    assertThat(DiffText.of(www.build()).lines())
        .endsWith("  ~ other pools", "  ! Refused: frozen.");
  }
}
