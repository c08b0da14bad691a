package dev.holdfast.cli.guard;

import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.ConsistencyOptions;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Table;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.GetGuardsRequest;
import dev.holdfast.v1.GetGuardsResponse;
import dev.holdfast.v1.GuardInForce;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// Shows what is in force.
@Command(
    name = "show",
    description = {
      "Shows the guards that apply to a name, with their limits and where each is set.",
      "For the name of a zone, it shows the guards of the zone's apex. Those that are set at the"
          + " zone also apply to every name that has no setting of its own."
    },
    footer = {"  holdfast guards show api.eu.example.", "  holdfast guards show eu.example."})
final class ShowGuards extends ClusterCommand {

  @Parameters(paramLabel = "ZONE|NAME", description = "A DNS name or a zone.")
  private String name;

  @Mixin private ConsistencyOptions reading = new ConsistencyOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    GetGuardsRequest request =
        GetGuardsRequest.newBuilder().setName(name).setRead(reading.message()).build();
    GetGuardsResponse response = client.guards().at(request);
    console.show(response, () -> text(response));
    return ExitCode.DONE;
  }

  private static String text(GetGuardsResponse response) {
    Table table = Table.of("GUARD", "LIMIT", "SET AT");
    for (GuardInForce guard : response.getGuardsList()) {
      table.row(
          guard.getRule(),
          guard.getLimit().isEmpty() ? "off" : guard.getLimit(),
          scope(guard, response.getZone()));
    }
    return table.toString();
  }

  private static String scope(GuardInForce guard, String zone) {
    return switch (guard.getSource()) {
      case SOURCE_ALWAYS -> "always on";
      case SOURCE_ZONE -> "zone " + zone;
      case SOURCE_ENDPOINT -> "the name";
      case SOURCE_NOWHERE -> "-";
      case SOURCE_UNSPECIFIED, UNRECOGNIZED -> "unknown to this version of the command";
    };
  }
}
