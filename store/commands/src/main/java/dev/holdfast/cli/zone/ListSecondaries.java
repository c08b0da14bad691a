package dev.holdfast.cli.zone;

import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Table;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.ListSecondariesResponse;
import dev.holdfast.v1.Secondary;
import java.util.List;
import picocli.CommandLine.Command;

/// Lists the zones at secondaries.
@Command(
    name = "secondaries",
    description = {
      "Lists which serial of each zone each secondary server has.",
      "The secondaries are those that the key dns.notify lists in the nodes'" + " configuration."
    },
    footer = {"  holdfast zone secondaries", "  holdfast zone secondaries --output json"})
final class ListSecondaries extends ClusterCommand {

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    List<Secondary> secondaries = client.zones().secondaries().toList();
    console.show(
        ListSecondariesResponse.newBuilder().addAllSecondaries(secondaries),
        () -> text(secondaries));
    return ExitCode.DONE;
  }

  private static String text(List<Secondary> secondaries) {
    if (secondaries.isEmpty()) {
      return "There are no secondaries. To notify one, add its address to dns.notify.";
    }
    Table table = Table.of("ZONE", "SECONDARY", "SERIAL", "CURRENT", "STATE");
    secondaries.forEach(one ->
        table.row(
            one.getZone(),
            one.getAddress(),
            one.hasSerial() ? Integer.toUnsignedString(one.getSerial()) : "-",
            Integer.toUnsignedString(one.getCurrentSerial()),
            state(one)));
    return table.toString();
  }

  private static String state(Secondary secondary) {
    if (!secondary.hasBehind()) {
      return "current";
    }
    String behind = "behind for %d s".formatted(secondary.getBehind().getSeconds());
    return secondary.getProblem().isEmpty() ? behind : behind + ": " + secondary.getProblem();
  }
}
