package dev.holdfast.cli.rollout;

import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.WriteOverrides;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.ApproveStageRequest;
import dev.holdfast.v1.ApproveStageResponse;
import dev.holdfast.v1.RollOutPhase;
import dev.holdfast.v1.RollOutResult;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Passes a stage.
@Command(
    name = "approve",
    description = {
      "Passes the present stage of a rollout whose gate is an operator's approval.",
      "The stage must have waited for its time. With an override of staged-rollout, the command"
          + " passes the stage at once, whatever the gate is."
    },
    footer = {
      "  holdfast rollout approve eu.example. --reason 'the error rate is flat'",
      "  holdfast rollout approve eu.example. --step 1742"
    })
final class ApproveStage extends ClusterCommand {

  @Parameters(paramLabel = "ZONE", description = "The zone.")
  private String zone = "";

  @Option(
      names = "--step",
      paramLabel = "N",
      description =
          "Approve only if the rollout is still at this step, which 'holdfast rollout show'"
              + " prints. Default: the present step.")
  private Optional<Long> step = Optional.empty();

  @Mixin private WriteOverrides overrides = new WriteOverrides();
  @Mixin private ChangeOptions change = new ChangeOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    if (step.isEmpty() && !change.header().getRequestId().isEmpty()) {
      throw CommandException.usage(
          "--request-id needs --step, so that a repeat cannot approve the next stage.");
    }
    long approved =
        step.orElseGet(() -> RollOutCommands.withRollOut(client, zone).getRollout().getStep());
    ApproveStageRequest request =
        ApproveStageRequest.newBuilder()
            .setHeader(change.header())
            .setZone(zone)
            .setStep(approved)
            .addAllOverrideIds(overrides.ids())
            .build();
    ApproveStageResponse response =
        overrides.send(client, console, request, client.rollOuts()::approve);
    RollOutResult result = response.getResult();
    console.show(
        response,
        () ->
            result.getPhase() == RollOutPhase.ROLL_OUT_PHASE_DONE
                ? "Rollout %d is done, and has changed %s."
                    .formatted(result.getId(), RollOutText.names(result.getEndpointCount()))
                : "Rollout %d goes on with stage %d.".formatted(result.getId(), result.getStage()));
    return ExitCode.DONE;
  }
}
