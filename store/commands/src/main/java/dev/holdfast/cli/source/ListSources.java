package dev.holdfast.cli.source;

import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.ConsistencyOptions;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.ListHeadsRequest;
import dev.holdfast.v1.ListHeadsResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Lists the heads.
@Command(
    name = "list",
    description = {
      "Lists the version that each source has in each zone.",
      "It also shows whether that version is fully applied, which planners have another one, and the production branch of each source."
    },
    footer = {"  holdfast source list", "  holdfast source list eu.example. --output json"})
final class ListSources extends ClusterCommand {

  @Parameters(paramLabel = "ZONE", arity = "0..1", description = "Show only this zone.")
  private String zone = "";

  @Option(names = "--source", paramLabel = "NAME", description = "Show only this source.")
  private String source = "";

  @Mixin private ConsistencyOptions reading = new ConsistencyOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    ListHeadsResponse all =
        SourceCommands.heads(
            client,
            ListHeadsRequest.newBuilder()
                .setZone(zone)
                .setSource(source)
                .setRead(reading.message()));
    console.show(
        all,
        () ->
            all.getHeadsCount() == 0
                ? "No source is known. A planner begins one, and so does 'holdfast plan submit --source NAME'."
                : SourceText.heads(all.getHeadsList()));
    if (all.getPartial()) {
      console.note("This covers only what your roles let you read.");
    }
    return ExitCode.DONE;
  }
}
