package dev.holdfast.cli.zone;

import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Texts;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.SetHistoryLimitRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// Sets how far back an endpoint can be rolled.
@Command(
    name = "keep-history",
    description = {
      "Sets how many earlier versions each name of a zone keeps for rollbacks.",
      "A new zone keeps 10. If you lower the number, each name drops its oldest versions at its"
          + " next change."
    },
    footer = {
      "  holdfast zone keep-history eu.example. 25",
      "  holdfast zone keep-history eu.example. 2 --reason 'changes every second'"
    })
final class KeepHistory extends ClusterCommand {

  @Parameters(index = "0", paramLabel = "ZONE", description = "The name of the zone.")
  private String zone;

  @Parameters(
      index = "1",
      paramLabel = "N",
      description = "The number of earlier versions, from 0 to 100.")
  private int contents;

  @Mixin private ChangeOptions change = new ChangeOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    SetHistoryLimitRequest request =
        SetHistoryLimitRequest.newBuilder()
            .setHeader(change.header())
            .setZone(zone)
            .setContents(contents)
            .build();
    console.show(
        client.zones().setHistoryLimit(request),
        () ->
            "Names of zone %s keep %s."
                .formatted(zone, Texts.counted(contents, "earlier version")));
    return ExitCode.DONE;
  }
}
