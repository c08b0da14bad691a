package dev.holdfast.cli.plan;

import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.AbandonPlanRequest;
import dev.holdfast.v1.AbandonPlanResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// Gives up one plan.
@Command(
    name = "abandon",
    description = {
      "Abandons an open or sealed plan, and deletes its contents.",
      "Records that are already live stay live. A plan that an external provider holds or"
          + " has claimed cannot be abandoned."
    },
    footer = {
      "  holdfast plan list --state sealed",
      "  holdfast plan abandon 17 --reason 'its zone is frozen for good'"
    })
final class AbandonPlan extends ClusterCommand {

  @Parameters(paramLabel = "GENERATION", description = "The generation (number) of the plan.")
  private long generation;

  @Mixin private ChangeOptions change = new ChangeOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    AbandonPlanRequest request =
        AbandonPlanRequest.newBuilder()
            .setHeader(change.header())
            .setGeneration(generation)
            .build();
    AbandonPlanResponse response = client.plans().abandon(request);
    console.show(response, () -> "Plan %d is abandoned.".formatted(generation));
    return ExitCode.DONE;
  }
}
