package dev.holdfast.cli.rollout;

import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.DryRun;
import dev.holdfast.cli.connect.FailOnWarnings;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.EffectText;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.mapping.Advice;
import dev.holdfast.v1.AbortRollOutRequest;
import dev.holdfast.v1.AbortRollOutResponse;
import dev.holdfast.v1.OperatorAction;
import dev.holdfast.v1.RollOutResult;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// Aborts a rollout.
@Command(
    name = "abort",
    description = {
      "Rolls back the running rollout of a zone, and holds the zone's plans.",
      "Names that were changed manually meanwhile stay as they are. The exit code is 1 if an"
          + " operator's freeze or never-empty keeps a name from being restored. Remove the"
          + " cause, and repeat the command.",
      "Unlike a failing gate, the command also restores a name whose earlier backends are dead."
    },
    footer = {
      "  holdfast rollout abort eu.example. --reason 'the new load balancer drops requests'"
    })
public final class AbortRollOut extends ClusterCommand {

  @Parameters(paramLabel = "ZONE", description = "The zone.")
  private String zone = "";

  @Mixin private ChangeOptions change = new ChangeOptions();
  @Mixin private FailOnWarnings warnings = new FailOnWarnings();

  @Mixin private DryRun dryRun = new DryRun();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    long id = RollOutCommands.withRollOut(client, zone).getRollout().getId();
    var request =
        AbortRollOutRequest.newBuilder()
            .setHeader(warnings.in(change.headerOfAct()))
            .setZone(zone)
            .setId(id)
            .build();
    if (dryRun.isAsked()) {
      return DryRun.show(client, console, OperatorAction.newBuilder().setAbort(request));
    }
    AbortRollOutResponse response = client.rollOuts().abort(request);
    RollOutResult result = response.getResult();
    console.show(
        response,
        () ->
            EffectText.after(
                "Rollout %d is aborted, and has restored %s."
                    .formatted(id, RollOutText.names(result.getEndpointCount())),
                response.getHeader()));
    if (result.getNotRestoredCount() == 0) {
      return ExitCode.DONE;
    }
    console.note(
        "%s could not be restored. ".formatted(RollOutText.names(result.getNotRestoredCount()))
            + Advice.command("'holdfast rollout show %s' lists them.", zone));
    return ExitCode.REFUSED;
  }
}
