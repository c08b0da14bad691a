package dev.holdfast.cli.guard;

import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.InvalidInputException;
import dev.holdfast.client.NotFoundException;
import dev.holdfast.client.NotPermittedException;
import dev.holdfast.v1.GetGuardsRequest;
import dev.holdfast.v1.GetGuardsResponse;
import dev.holdfast.v1.GuardSettings;
import dev.holdfast.v1.SetGuardsRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Sets guards.
@Command(
    name = "set",
    description = {
      "Replaces the guards of a zone, or of one of its names.",
      "Guards that you do not give are removed. A name's own guards take precedence over those of"
          + " its zone.",
      "The guards apply to later changes. Records that are already live are not" + " checked."
    },
    footer = {
      "  holdfast guards set eu.example. --min-addresses 2 --max-removal 50%% --velocity 60%%/1h",
      "  holdfast guards set eu.example. --max-names-changed 20%% --allowed-networks 192.0.2.0/24",
      "  holdfast guards set eu.example. --name api.eu.example. --min-addresses 4 --no-families",
      "  holdfast guards set eu.example. --clear --reason 'was a trial'"
    })
final class SetGuards extends ClusterCommand {

  @Parameters(paramLabel = "ZONE", description = "The name of the zone.")
  private String zone;

  @Option(
      names = {"--name", "--endpoint"},
      paramLabel = "NAME",
      description = "Set the guards of this name of the zone. Default: those of the whole zone.")
  private String endpoint = "";

  @Mixin private GuardOptions guards = new GuardOptions();

  @Option(
      names = "--clear",
      description = "Remove all guards of the zone or, with --name, of that name.")
  private boolean clear;

  @Mixin private ChangeOptions change = new ChangeOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    GuardSettings settings = guards.message();
    boolean empty = settings.equals(GuardSettings.getDefaultInstance());
    if (clear == !empty) {
      throw CommandException.usage(
          empty
              ? "No guard is given. Give the guards to set, or --clear to remove all."
              : "--clear removes all guards, so it cannot be combined with others.");
    }
    SetGuardsRequest request =
        SetGuardsRequest.newBuilder()
            .setHeader(change.header())
            .setZone(zone)
            .setEndpoint(endpoint)
            .setSettings(settings)
            .build();
    GuardSettings earlier = earlier(client);
    console.show(client.guards().set(request), () -> text(stored(client)));
    String lost = GuardTexts.options(removed(earlier, settings));
    if (!clear && !lost.isEmpty()) {
      console.note("These guards were removed, because you did not repeat them: " + lost);
    }
    return ExitCode.DONE;
  }

  private static GuardSettings removed(GuardSettings earlier, GuardSettings given) {
    GuardSettings.Builder removed = earlier.toBuilder();
    given.getAllFields().keySet().forEach(removed::clearField);
    // A limit for one change does not replace a limit for a window.
    if (removed.hasMaxEndpointsChangedWindow()) {
      removed.setMaxEndpointsChangedPercent(earlier.getMaxEndpointsChangedPercent());
    }
    return removed.build();
  }

  /// A wrong name or a missing role is left to the change itself, whose error is the clearer one.
  private GuardSettings earlier(HoldfastClient client) {
    try {
      return stored(client);
    } catch (NotPermittedException | NotFoundException | InvalidInputException _) {
      return GuardSettings.getDefaultInstance();
    }
  }

  private GuardSettings stored(HoldfastClient client) {
    GetGuardsResponse found =
        client
            .guards()
            .at(
                GetGuardsRequest.newBuilder()
                    .setName(endpoint.isEmpty() ? zone : endpoint)
                    .build());
    return endpoint.isEmpty() ? found.getZoneSettings() : found.getEndpointSettings();
  }

  private String text(GuardSettings settings) {
    String scope = endpoint.isEmpty() ? "zone " + zone : endpoint;
    return settings.equals(GuardSettings.getDefaultInstance())
        ? "All guards of %s were removed.".formatted(scope)
        : "Set at %s: %s".formatted(scope, GuardTexts.options(settings));
  }
}
