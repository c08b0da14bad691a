package dev.holdfast.cli.plan;

import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.ConsistencyOptions;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Limited;
import dev.holdfast.cli.console.Table;
import dev.holdfast.cli.console.Times;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.ListPlansRequest;
import dev.holdfast.v1.ListPlansResponse;
import dev.holdfast.v1.Plan;
import dev.holdfast.v1.PlanAtomicity;
import dev.holdfast.v1.PlanState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Lists plans.
@Command(
    name = "list",
    description = "Lists plans, newest first.",
    footer = {
      "  holdfast plan list",
      "  holdfast plan list --state sealed --output json",
      "  holdfast plan list --limit 5"
    })
final class ListPlans extends ClusterCommand {

  /// The states of a plan, as people write them.
  enum State {
    open(PlanState.PLAN_STATE_OPEN),
    sealed(PlanState.PLAN_STATE_SEALED),
    cleaned(PlanState.PLAN_STATE_CLEANED);

    private final PlanState message;

    State(PlanState message) {
      this.message = message;
    }
  }

  @Option(
      names = "--state",
      split = ",",
      paramLabel = "STATE",
      description =
          "List only plans in these states: open (being written), sealed (complete), or"
              + " cleaned (its contents are deleted).")
  private List<State> states = new ArrayList<>();

  @Option(
      names = "--limit",
      paramLabel = "N",
      description =
          "List at most this many plans. A note reports if there are more. Default:"
              + " ${DEFAULT-VALUE}.",
      defaultValue = "100")
  private long limit;

  @Mixin private ConsistencyOptions reading = new ConsistencyOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    ListPlansRequest request =
        ListPlansRequest.newBuilder()
            .addAllStates(states.stream().map(state -> state.message).toList())
            .setRead(reading.message())
            .build();
    Limited<Plan> plans = Limited.of(client.plans().list(request), limit);
    console.show(ListPlansResponse.newBuilder().addAllPlans(plans.entries()), () -> text(plans));
    noteAtomicPlans(console, plans.entries());
    plans.noteCut(console, "plan", "Raise --limit to see older ones.");
    return ExitCode.DONE;
  }

  /// An overtaken plan needs no step once another atomic plan has followed it.
  private static void noteAtomicPlans(Console console, List<Plan> newestFirst) {
    boolean isNewest = true;
    for (Plan plan : newestFirst) {
      PlanAtomicity status = plan.getAtomicity();
      if (status == PlanAtomicity.PLAN_ATOMICITY_PENDING
          && plan.getState() == PlanState.PLAN_STATE_SEALED) {
        console.note(PlanTexts.waitsAsAWhole(plan.getGeneration()));
      } else if (status == PlanAtomicity.PLAN_ATOMICITY_OVERTAKEN && isNewest) {
        console.note(
            "Plan %d is atomic and never went live, because a newer change came first at one of its names. If you still want it, run 'holdfast plan submit' again."
                .formatted(plan.getGeneration()));
      }
      isNewest &=
          status == PlanAtomicity.PLAN_ATOMICITY_UNSPECIFIED
              || status == PlanAtomicity.PLAN_ATOMICITY_IMPORT;
    }
  }

  private static String text(Limited<Plan> plans) {
    if (plans.isEmpty()) {
      return "No plan matches.";
    }
    Table table =
        Table.of("GENERATION", "STATE", "NAMES", "RECORD SETS", "OPENED", "SOURCE", "BY", "REASON");
    plans
        .entries()
        .forEach(plan ->
            table.row(
                plan.getGeneration(),
                PlanTexts.state(plan),
                plan.getEndpointCount(),
                plan.getRecordSetCount(),
                Times.print(plan.getOpenedAt()),
                PlanTexts.source(plan),
                plan.getAuthor(),
                PlanTexts.reason(plan)));
    return table.toString();
  }

  @Override
  public Optional<String> adviceForName() {
    return Optional.of(
        "'holdfast audit --under NAME' shows the plans and other changes at and below that name, and 'holdfast drift NAME' shows the plans that wait.");
  }
}
