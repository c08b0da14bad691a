package dev.holdfast.cli.records;

import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Texts;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.GiveBackRequest;
import dev.holdfast.v1.GiveBackResponse;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// Ends changes by hand.
@Command(
    name = "give-back",
    description = {
      "Gives names that were changed by hand back to their planner.",
      "The planner then plans what its files have for the names, with their health checks. Freezes,"
          + " guards and stages apply to that plan. The exit code is 1 if a name had no change by hand."
    },
    footer = {"  holdfast records give-back api.eu.example. --reason 'the incident is over'"})
final class GiveBack extends ClusterCommand {

  @Parameters(paramLabel = "NAME", arity = "1..*", description = "The name of an endpoint.")
  private List<String> names = new ArrayList<>();

  @Mixin private ChangeOptions change = new ChangeOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    GiveBackResponse response =
        client
            .recordSets()
            .giveBack(
                GiveBackRequest.newBuilder().setHeader(change.header()).addAllNames(names).build());
    console.show(
        response,
        () ->
            response.getNamesCount() == 0
                ? "No name was given back."
                : "Gave %s back to the planner. 'holdfast drift' shows what still differs from the files."
                    .formatted(Texts.counted(response.getNamesCount(), "name")));
    if (response.getUnchangedCount() == 0) {
      return ExitCode.DONE;
    }
    console.note(
        "These names have no change by hand that overrules a planner: "
            + Texts.listed(response.getUnchangedList(), false));
    return ExitCode.REFUSED;
  }
}
