package dev.holdfast.spec.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.protocol.state.Rule;
import dev.holdfast.spec.Resources;
import dev.holdfast.spec.conformance.machine.Counterparts;
import dev.holdfast.wanted.SelectionStep;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The state machine takes and refuses the same steps as the modules that have a store of their
/// own. [ModuleComparisonIT] compares more states of the large models, and further modules.
class ModuleComparisonTest {
  private static final int SAMPLE_WIDTH = 12;

  @ParameterizedTest
  @CsvSource({
    "Wanted_expiry,       Refresh",
    "Wanted_velocity,     Refresh",
    "Wanted_split_pool,   EnactPlan",
    "Wanted_undo,         EnactPlan Refresh GiveBack RollBack",
    "Wanted_budget,       EnactPlan Put",
    "Wanted_new_names,    EnactPlan PassGate",
    "Wanted_kept,         EnactPlan",
    "Verdicts_schedule,   EnactPlan Forget",
    "Policies,            Refresh",
    "Head,                PlanAtOnce SealPlan OfferVersions Retire Tick",
    "Head_mail,           PlanAtOnce Retire",
    "Head_teams,          PlanAtOnce Delete",
    "Head_shared,         PlanAtOnce OfferVersions",
    "Head_forgotten,      SealPlan OfferVersions",
    "Head_returns,        PlanAtOnce OfferVersions",
    "Head_reverts,        PlanAtOnce Retire",
    "Head_wildcard_mail,  PlanAtOnce Retire",
    "Pointers,            RetireHost RetirePointer",
    "Versions_unordered,  OfferVersions",
    "Returns,             GiveBack",
    "FileSoas,            OfferVersions SealPlan EnactPlan",
    "FileSoas_unordered,  OfferVersions SealPlan EnactPlan",
    "Undo_retried,        RollBackPlan RollBackName",
    "Undo_overtaken,      EnactPlan RollBackPlan",
    "AtomicPlans,         SealPlan EnactPlan EnactRest ImportZone ClaimEnactment",
    "NameOrder,           EnactPlan",
    "NameOrder_delegation, EnactPlan",
    "Reverts,             Retire",
    "Retirement_together, Delete"
  })
  void specAndMachineAgreeInEveryStateOfASmallModel(
      String configuration, String acceptedAndRefused) {
    compare(configuration, ModuleComparison.ALL_STATES, acceptedAndRefused);
  }

  /// No small model has an ALIAS, variants, a freeze, a second vote or a forced push.
  @ParameterizedTest
  @CsvSource({
    "Wanted,         EnactPlan Refresh PassGate",
    "Wanted_regions, Refresh",
    "Versions,       OfferVersions",
    "Repairs,        Refresh EnactPlan Put RollBack",
    "Retirement,     Delete"
  })
  void specAndMachineAgreeInASampleOfALargeModel(String configuration, String acceptedAndRefused) {
    compare(configuration, SAMPLE_WIDTH, acceptedAndRefused);
  }

  /// The store answers every offer with a comparison, and refuses none of these commands.
  @Test
  void specAndMachineAgreeInASampleOfBranches() {
    assertThat(compare("Branches", SAMPLE_WIDTH).taken())
        .contains("OfferVersions", "RunJob", "ReportPlanner");
  }

  @Test
  void specAndMachineRefuseAccessByTheSameRules() {
    ModuleComparison.Result result = compare("Access_commands", ModuleComparison.ALL_STATES);

    assertThat(result.states()).as("states compared").isGreaterThan(500);
    assertThat(result.taken())
        .containsExactlyInAnyOrder(
            "EnableAccess",
            "DisableAccess",
            "GrantRole",
            "RevokeRole",
            "AddToken",
            "RevokeToken",
            "WriteWithOverride",
            "NoteMembers",
            "ReportBackup",
            "Write");
    assertThat(result.rules())
        .containsExactlyInAnyOrder(
            Rule.NOT_PERMITTED,
            Rule.ENABLER_NOT_ADMIN,
            Rule.LAST_ADMIN,
            Rule.ROLE_NOT_GRANTED,
            Rule.TOKEN_EXISTS,
            Rule.NO_SUCH_TOKEN);
  }

  @Test
  void specAndMachineAgreeOnEveryReportOfFourPlanners() {
    ModuleComparison.Result result = compare("Backends_commands", ModuleComparison.ALL_STATES);

    assertThat(result.states()).isEqualTo(3 * 3 * 3 * 3);
    assertThat(result.taken()).containsExactly("ReportBackends", "ReportExpires");
  }

  @ParameterizedTest
  @CsvSource({"SigningSteps, 2000", "SigningSteps_one_key, 500"})
  void specAndMachineAgreeOnTheStepsOfSigning(String configuration, int leastStates) {
    assertThat(compare(configuration, ModuleComparison.ALL_STATES, "RollKey").states())
        .isGreaterThan(leastStates);
  }

  @Tag("thorough")
  @ParameterizedTest
  @CsvSource({
    "SigningSteps_cancel,         100, RollKey CancelRollover",
    "SigningSteps_cancel_one_key, 100, RollKey CancelRollover",
    "SigningSteps_confirm,         50, UnsignAtOnce",
    "SigningSteps_algorithm,      100, RollAlgorithm CancelRollover",
    "SigningSteps_validity,       100, RollKey",
    "SigningSteps_again,          20,  UnsignAtOnce"
  })
  void specAndMachineAgreeOnChangesOfKeysByHand(
      String configuration, int leastStates, String acceptedAndRefused) {
    assertThat(compare(configuration, ModuleComparison.ALL_STATES, acceptedAndRefused).states())
        .isGreaterThan(leastStates);
  }

  @Test
  void theSpecHasTheStepsOfTheSelectionInTheOrderOfTheCode() {
    Stream<String> ofPools =
        Pattern.compile("Step\\(\"([a-z-]+)\"")
            .matcher(Resources.module("Selection").orElseThrow())
            .results()
            .map(it -> it.group(1))
            .distinct();

    assertThat(Stream.concat(Stream.of("alias", "no-verdict"), ofPools))
        .containsExactlyElementsOf(
            Stream.of(SelectionStep.values()).map(SelectionStep::text).toList());
  }

  /// @param acceptedAndRefused the actions that must be a step in one state and refused in another
  static ModuleComparison.Result compare(
      String configuration, int width, String acceptedAndRefused) {
    ModuleComparison.Result result = compare(configuration, width);

    assertThat(result.taken()).contains(acceptedAndRefused.split(" "));
    assertThat(result.refused()).contains(acceptedAndRefused.split(" "));
    return result;
  }

  /// @param width from how many states the search goes on at each distance from the start
  static ModuleComparison.Result compare(String configuration, int width) {
    String module = ModuleComparison.module(configuration);
    ModuleComparison.Result result =
        ModuleComparison.of(configuration, constants -> Counterparts.of(module, constants), width);

    assertThat(result.difference()).isEmpty();
    assertThat(result.states()).isGreaterThan(50);
    return result;
  }
}
