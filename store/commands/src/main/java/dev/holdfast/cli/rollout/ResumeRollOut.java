package dev.holdfast.cli.rollout;

import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.DryRun;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.EffectText;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.OperatorAction;
import dev.holdfast.v1.ResumeRollOutRequest;
import dev.holdfast.v1.ZoneRollOut;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// Ends the hold that follows an abort.
@Command(
    name = "resume",
    description = {
      "Lets plans change a zone again after its rollout was aborted.",
      "The plans that still wait begin a new rollout at the first stage. So first correct the"
          + " plan files, or abandon the wrong plan."
    },
    footer = {"  holdfast rollout resume eu.example. --reason 'the address is corrected'"})
final class ResumeRollOut extends ClusterCommand {

  @Parameters(paramLabel = "ZONE", description = "The zone.")
  private String zone = "";

  @Mixin private ChangeOptions change = new ChangeOptions();

  @Mixin private DryRun dryRun = new DryRun();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    ZoneRollOut found = RollOutCommands.withRollOut(client, zone);
    var request =
        ResumeRollOutRequest.newBuilder()
            .setHeader(change.headerOfAct())
            .setZone(zone)
            .setId(found.getRollout().getId());
    if (dryRun.isAsked()) {
      return DryRun.show(client, console, OperatorAction.newBuilder().setResume(request));
    }
    var response = client.rollOuts().resume(request.build());
    console.show(
        response,
        () ->
            EffectText.after(
                "Rollout %d is resumed.".formatted(request.getId()), response.getHeader()));
    return ExitCode.DONE;
  }
}
