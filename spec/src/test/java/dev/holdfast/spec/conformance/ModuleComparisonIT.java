package dev.holdfast.spec.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.spec.conformance.machine.Counterparts;
import dev.holdfast.testing.TestSize;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The state machine takes and refuses the same steps as the modules that have a store of their
/// own.
///
/// The small size compares a sample of the largest models, and all states of the others.
@Tag("long")
class ModuleComparisonIT {
  private static final Set<String> LARGEST =
      Set.of(
          "Retirement",
          "Wanted",
          "Wanted_regions",
          "Wanted_expiry",
          "ZoneGuard",
          "ZoneGuard_budget");
  private static final int WIDTH = TestSize.choose(40, ModuleComparison.ALL_STATES);

  @ParameterizedTest
  @CsvSource({
    "Wanted,           EnactPlan Refresh PassGate Put GiveBack RollBack",
    "Wanted_regions,   Refresh",
    "Wanted_expiry,    Refresh",
    "Wanted_velocity,  Refresh",
    "Wanted_split_pool, EnactPlan",
    "Wanted_undo,      EnactPlan Refresh GiveBack RollBack",
    "Wanted_budget,    EnactPlan Put",
    "Wanted_new_names, EnactPlan PassGate RollBack",
    "Wanted_kept,      EnactPlan"
  })
  void bothDeriveTheSameAnswers(String configuration, String acceptedAndRefused) {
    compare(configuration, acceptedAndRefused);
  }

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
    "Drains,              Drain Undrain",
    "Retirement,          Delete",
    "Retirement_together, Delete"
  })
  void specAndMachineTakeTheSameSteps(String configuration, String acceptedAndRefused) {
    compare(configuration, acceptedAndRefused);
  }

  private static void compare(String configuration, String acceptedAndRefused) {
    String module = ModuleComparison.module(configuration);
    ModuleComparison.Result result =
        ModuleComparison.of(
            configuration,
            constants -> Counterparts.of(module, constants),
            LARGEST.contains(configuration) ? WIDTH : ModuleComparison.ALL_STATES);

    assertThat(result.difference()).isEmpty();
    assertThat(result.states()).isGreaterThan(50);
    assertThat(result.taken()).contains(acceptedAndRefused.split(" "));
    assertThat(result.refused()).contains(acceptedAndRefused.split(" "));
  }
}
