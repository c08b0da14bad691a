package dev.holdfast.spec.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.testing.TestSize;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The state machine takes and refuses the same steps as the modules that have a store of their
/// own. [ModuleComparisonTest] compares the models that are small enough for every build.
///
/// The small size compares a sample of the large models, and all states of the others.
@Tag("long")
class ModuleComparisonIT {
  private static final int WIDTH = TestSize.choose(40, ModuleComparison.ALL_STATES);

  @ParameterizedTest
  @CsvSource({
    "Wanted,           EnactPlan Refresh PassGate Put GiveBack",
    "Wanted_regions,   Refresh",
    "Policies_old,     EnactPlan Refresh",
    "ZoneGuard,        Enact",
    "ZoneGuard_budget, Enact Put",
    "Undo_long,        EnactPlan RollBackPlan RollBackName",
    "Undo_thrice,      EnactPlan RollBackPlan RollBackName",
    "Head_long,        PlanAtOnce SealPlan Retire",
    "Versions_three_long, OfferVersions",
    "Head_doubts,         PlanAtOnce SealPlan OfferVersions Retire",
    "Head_two_stalled,    PlanAtOnce SealPlan OfferVersions Retire",
    "Versions_forced,     OfferVersions",
    "ZoneGuard_shrinking, Enact",
    "Policies_forced,     Refresh",
    "AliasSlices,         Refresh",
    "Retirement,       Delete"
  })
  void specAndMachineAgreeInALargeModel(String configuration, String acceptedAndRefused) {
    ModuleComparisonTest.compare(configuration, WIDTH, acceptedAndRefused);
  }

  @ParameterizedTest
  @CsvSource({
    "Policies_drains,     Refresh",
    "Policies_unchecked,  Refresh",
    "Policies_minimum,    Refresh",
    "Policies_edits,      EnactPlan Refresh",
    "Policies_new_name,   EnactPlan Refresh",
    "Policies_dead_new_name, Refresh",
    "Policies_lost_rule,  EnactPlan",
    "Policies_overrides,  EnactPlan Refresh",
    "Wanted_october,      EnactPlan Refresh",
    "StoredPools,         Refresh",
    "ZoneGuard_pools,     Enact",
    "ZoneGuard_growing,   Enact",
    "ZoneGuard_overrides, Enact Put",
    "ZoneGuard_floor,     Enact Put",
    "FailBack,            FailOver Put",
    "FailBack_alias,      FailOver Put",
    "RollOut_commands,    EnactPlan FailOver ReportGate ApproveStage AbortRollOut ResumeRollOut",
    "RollOut_mixed,       EnactPlan ReportGate",
    "RollOut_calm,        EnactPlan ReportGate",
    "Versions,            OfferVersions",
    "Versions_shallow,    OfferVersions",
    "Versions_numbers,    OfferVersions",
    "Versions_reset,      OfferVersions",
    "Versions_outvoted,   OfferVersions",
    "Versions_outvoted_unordered, OfferVersions",
    "Undo,                EnactPlan RollBackPlan RollBackName",
    "Undo_other_set,      RollBackName",
    "Undo_repeats,        EnactPlan RollBackPlan RollBackName",
    "Undo_twice,          EnactPlan RollBackPlan RollBackName",
    "Undo_given_back,     RollBackPlan",
    "Undo_carried,        RollBackPlan",
    "Undo_corrected,      RollBackPlan",
    "Repairs,             Refresh EnactPlan Put RollBack",
    "Drains,              Drain Undrain"
  })
  void specAndMachineAgreeInEveryState(String configuration, String acceptedAndRefused) {
    ModuleComparisonTest.compare(configuration, ModuleComparison.ALL_STATES, acceptedAndRefused);
  }

  @ParameterizedTest
  @CsvSource({"Routine", "Routine_challenge", "Routine_families"})
  void specAndMachineAgreeOnWhatBudgetsCount(String configuration) {
    ModuleComparisonTest.compare(configuration, ModuleComparison.ALL_STATES, "Write");
  }

  @ParameterizedTest
  @CsvSource({
    "Branches,                  CheckOut Edit RunJob",
    "Branches_strict,           ForcePush AcceptVersions",
    "Branches_new_zone,         RunJob LoseRepository",
    "Branches_zones,            PushAside RunJob",
    "Branches_forced,           ForcePush RunJob",
    "Branches_outvoted,         Edit Wait",
    "Branches_wrong_clock,      PushAside ReportPlanner",
    "Branches_shallow,          ForcePush AcceptVersions",
    "Branches_shallow_return,   RunJob ReportPlanner",
    "Branches_merged,           Merge CheckOut",
    "Branches_limit_far_behind, RunJob",
    "Branches_long,             Merge ForcePush AcceptVersions"
  })
  void specAndMachineAgreeOnBranches(String configuration, String taken) {
    assertThat(ModuleComparisonTest.compare(configuration, WIDTH).taken())
        .contains("OfferVersions")
        .contains(taken.split(" "));
  }

  /// An operator sets the branch only after the planners have changed it, which a narrower sample
  /// does not reach.
  @Test
  void specAndMachineAgreeOnWhoNamesTheBranch() {
    assertThat(ModuleComparisonTest.compare("Branches_naming", Math.max(WIDTH, 200)).taken())
        .contains("OfferVersions", "ReportPlanner", "SetSourceBranch");
  }

  @Test
  void specAndPlannerAgreeOnEveryDecision() {
    ModuleComparison.Result result =
        ModuleComparisonTest.compare(
            "Reconcile_commands", ModuleComparison.ALL_STATES, "EnactNewest Put");

    assertThat(result.taken()).contains("Withdraw", "EnactOlder", "Abandon", "Restart");
  }

  /// The store refuses no report, so these models have only actions that are taken. The three with
  /// the rules of release 0.3.0 are compared with the machine in that release's format.
  @ParameterizedTest
  @CsvSource({
    "Verdicts,                    ChangeHealth Pause Continue",
    "Verdicts_restarts,           Stop PassOnce",
    "Verdicts_blind,              ChangeSight Outage Restore",
    "Verdicts_fallback,           Stop Restore",
    "Verdicts_roles,              RevokeRole GrantRole",
    "Verdicts_exclusion,          Exclude",
    "Verdicts_weights,            ChangeWeight",
    "Verdicts_late,               LateReport",
    "Verdicts_upgrade,            Upgrade",
    "Verdicts_bug_last_report,    Stop",
    "Verdicts_bug_planner_starts, Stop",
    "Verdicts_bug_planner_wakes,  Pause"
  })
  void specAndMachineAgreeOnVerdicts(String configuration, String taken) {
    assertThat(ModuleComparisonTest.compare(configuration, WIDTH).taken())
        .contains("Report", "Tick")
        .contains(taken.split(" "));
  }
}
