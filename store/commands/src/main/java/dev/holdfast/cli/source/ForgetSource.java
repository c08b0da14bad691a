package dev.holdfast.cli.source;

import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Texts;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.ForgetSourceRequest;
import dev.holdfast.v1.ForgetSourceResponse;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Removes a source, or one of its heads.
@Command(
    name = "forget",
    description = {
      "Removes a source whose files are no longer used. No record changes.",
      "Its names then belong to no source, so they are never retired. Stop its planners first: one that still runs begins the source again with the files that it has, however old they are."
    },
    footer = {
      "  holdfast source forget shop --reason 'the team has moved its names'",
      "  holdfast source forget dns --zone us.example."
    })
final class ForgetSource extends ClusterCommand {

  @Parameters(paramLabel = "SOURCE", description = "The name of the source.")
  private String source = "";

  @Option(
      names = "--zone",
      paramLabel = "ZONE",
      description = "Remove the source only from this zone.")
  private Optional<String> zone = Optional.empty();

  @Mixin private ChangeOptions change = new ChangeOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    ForgetSourceResponse response =
        client
            .sources()
            .forget(
                ForgetSourceRequest.newBuilder()
                    .setHeader(change.header())
                    .setSource(source)
                    .setZone(zone.map(it -> SourceCommands.given("--zone", it)).orElse(""))
                    .build());
    console.show(
        response,
        () ->
            "Forgot source %s in %s. No record has changed. If one of its planners still runs, the store takes that planner's files as the newest."
                .formatted(source, Texts.counted(response.getZoneCount(), "zone")));
    return ExitCode.DONE;
  }
}
