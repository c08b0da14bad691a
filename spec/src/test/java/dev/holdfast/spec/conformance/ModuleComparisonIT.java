package dev.holdfast.spec.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.spec.conformance.machine.Counterparts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The state machine takes and refuses the same steps as `ZoneGuard.tla`, `FailBack.tla` and
/// `Drains.tla`.
@Tag("thorough")
class ModuleComparisonIT {
  @ParameterizedTest
  @CsvSource({
    "ZoneGuard,           Enact",
    "ZoneGuard_pools,     Enact",
    "ZoneGuard_shrinking, Enact",
    "ZoneGuard_growing,   Enact",
    "ZoneGuard_budget,    Enact Put",
    "ZoneGuard_overrides, Enact Put",
    "FailBack,            FailOver Put",
    "FailBack_alias,      FailOver Put",
    "RollOut_commands,    EnactPlan FailOver ReportGate ApproveStage AbortRollOut ResumeRollOut",
    "RollOut_mixed,       EnactPlan ReportGate",
    "RollOut_calm,        EnactPlan ReportGate",
    "Drains_commands,     Drain Undrain"
  })
  void specAndMachineTakeTheSameSteps(String configuration, String acceptedAndRefused) {
    String module = ModuleComparison.module(configuration);
    ModuleComparison.Result result =
        ModuleComparison.of(configuration, constants -> Counterparts.of(module, constants));

    assertThat(result.difference()).isEmpty();
    assertThat(result.states()).isGreaterThan(50);
    assertThat(result.taken()).contains(acceptedAndRefused.split(" "));
    assertThat(result.refused()).contains(acceptedAndRefused.split(" "));
  }
}
