package dev.holdfast.cli.zone;

import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Table;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.NotifiedSecondary;
import dev.holdfast.v1.NotifySecondariesResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// Sends a NOTIFY for one zone, as `rndc notify` does.
@Command(
    name = "notify",
    description = {
      "Sends a NOTIFY for a zone to its secondary servers, and shows their responses.",
      "The leader sends one message to each secondary that dns.notify lists for the zone, even if"
          + " that secondary is current. The zone does not change. The exit code is 1 if the zone"
          + " has no secondary, or if a secondary does not acknowledge the message."
    },
    footer = {
      "  holdfast zone notify eu.example.",
      "  holdfast zone notify eu.example. --output json"
    })
final class NotifySecondaries extends ClusterCommand {

  @Parameters(paramLabel = "ZONE", description = "The name of the zone.")
  private String zone;

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    NotifySecondariesResponse response = client.zones().notifySecondaries(zone);
    if (response.getSecondariesCount() == 0) {
      throw CommandException.refused(
          "Zone %s has no secondary to notify. Add one to dns.notify; for a private zone, it must be within the zone's networks."
              .formatted(zone));
    }
    console.show(response, () -> text(response));
    return response.getSecondariesList().stream().allMatch(NotifiedSecondary::getAcknowledged)
        ? ExitCode.DONE
        : ExitCode.REFUSED;
  }

  private static String text(NotifySecondariesResponse response) {
    Table table = Table.of("SECONDARY", "SERIAL", "RESULT");
    for (NotifiedSecondary one : response.getSecondariesList()) {
      table.row(
          one.getAddress(),
          Integer.toUnsignedString(one.getSerial()),
          one.getAcknowledged() ? "acknowledged" : "failed: " + one.getProblem());
    }
    return table.toString();
  }
}
