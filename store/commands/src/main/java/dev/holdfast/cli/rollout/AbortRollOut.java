package dev.holdfast.cli.rollout;

import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.AbortRollOutRequest;
import dev.holdfast.v1.AbortRollOutResponse;
import dev.holdfast.v1.RollOutResult;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// Aborts a roll-out.
@Command(
    name = "abort",
    description = {
      "Restores what the running roll-out of a zone has changed, and holds the zone's plans.",
      "Names that were changed by hand meanwhile stay as they are. The exit code is 1 if a freeze"
          + " or never-empty keeps a name from being restored. Remove the cause, and repeat the"
          + " command."
    },
    footer = {
      "  holdfast rollout abort eu.example. --reason 'the new load balancer drops requests'"
    })
final class AbortRollOut extends ClusterCommand {

  @Parameters(paramLabel = "ZONE", description = "The zone.")
  private String zone = "";

  @Mixin private ChangeOptions change = new ChangeOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    long id = RollOutCommands.withRollOut(client, zone).getRollout().getId();
    AbortRollOutResponse response =
        client
            .rollOuts()
            .abort(
                AbortRollOutRequest.newBuilder()
                    .setHeader(change.header())
                    .setZone(zone)
                    .setId(id)
                    .build());
    RollOutResult result = response.getResult();
    console.show(
        response,
        () ->
            "Roll-out %d is aborted, and has restored %s. Plans wait until: holdfast rollout resume %s"
                .formatted(id, RollOutText.names(result.getEndpointCount()), zone));
    if (result.getNotRestoredCount() == 0) {
      return ExitCode.DONE;
    }
    console.note(
        "%s could not be restored. 'holdfast rollout show %s' lists them."
            .formatted(RollOutText.names(result.getNotRestoredCount()), zone));
    return ExitCode.REFUSED;
  }
}
