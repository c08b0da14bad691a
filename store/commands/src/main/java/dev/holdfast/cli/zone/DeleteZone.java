package dev.holdfast.cli.zone;

import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.WriteOverrides;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.DeleteZoneRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// Deletes a zone with all it holds.
@Command(
    name = "delete",
    description = {
      "Deletes a zone with all its names, its guards and its rollout policy.",
      "If the zone still has records, the guard zone-not-empty refuses, and signed-zone does if the nodes sign it."
          + " To delete it anyway, add --grant-override and --reason."
    },
    footer = {
      "  holdfast zone delete eu.example.",
      "  holdfast zone delete eu.example. --grant-override --reason 'region closed'"
    })
final class DeleteZone extends ClusterCommand {

  @Parameters(paramLabel = "ZONE", description = "The name of the zone.")
  private String zone;

  @Mixin private ChangeOptions change = new ChangeOptions();
  @Mixin private WriteOverrides overrides = new WriteOverrides();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    DeleteZoneRequest request =
        DeleteZoneRequest.newBuilder()
            .setHeader(change.header())
            .setName(zone)
            .addAllOverrideIds(overrides.ids())
            .build();
    console.show(
        overrides.send(client, console, request, client.zones()::delete),
        () -> "Zone %s was deleted.".formatted(zone));
    return ExitCode.DONE;
  }
}
