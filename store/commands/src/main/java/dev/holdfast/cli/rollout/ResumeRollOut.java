package dev.holdfast.cli.rollout;

import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.ResumeRollOutRequest;
import dev.holdfast.v1.ZoneRollOut;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// Ends the hold that follows an abort.
@Command(
    name = "resume",
    description = {
      "Lets plans change a zone again after its roll-out was aborted.",
      "The plans that still wait begin a new roll-out at the first stage. So first correct the"
          + " plan files, or abandon the wrong plan."
    },
    footer = {"  holdfast rollout resume eu.example. --reason 'the address is corrected'"})
final class ResumeRollOut extends ClusterCommand {

  @Parameters(paramLabel = "ZONE", description = "The zone.")
  private String zone = "";

  @Mixin private ChangeOptions change = new ChangeOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    ZoneRollOut found = RollOutCommands.withRollOut(client, zone);
    var request =
        ResumeRollOutRequest.newBuilder()
            .setHeader(change.header())
            .setZone(zone)
            .setId(found.getRollout().getId());
    console.show(
        client.rollOuts().resume(request.build()),
        () ->
            "Plans may change zone %s again.".formatted(found.getZone())
                + (found.getPendingPlansCount() == 0
                    ? ""
                    : " These begin a new roll-out: %s.".formatted(RollOutText.pending(found))));
    return ExitCode.DONE;
  }
}
