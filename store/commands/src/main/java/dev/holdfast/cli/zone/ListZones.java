package dev.holdfast.cli.zone;

import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.ConsistencyOptions;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.NameFilter;
import dev.holdfast.cli.console.Table;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.server.translation.FreezeText;
import dev.holdfast.v1.ListZonesResponse;
import dev.holdfast.v1.Zone;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// Lists all zones.
@Command(
    name = "list",
    description = "Lists the zones. 'holdfast records list ZONE' lists the records of one.",
    footer = {"  holdfast zone list", "  holdfast zone list --output json"})
final class ListZones extends ClusterCommand {

  @Parameters(
      paramLabel = "ZONE|NAME",
      arity = "0..1",
      description = "List only the zones at, below and above this name.")
  private Optional<String> subject = Optional.empty();

  @Mixin private ConsistencyOptions reading = new ConsistencyOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    List<Zone> zones =
        client
            .zones()
            .list(reading.message())
            .filter(NameFilter.related(subject, Zone::getName))
            .toList();
    console.show(ListZonesResponse.newBuilder().addAllZones(zones), () -> text(zones));
    return ExitCode.DONE;
  }

  private String text(List<Zone> zones) {
    if (zones.isEmpty()) {
      return subject.isPresent()
          ? "No zone matches."
          : "There are no zones. To import one: holdfast zone import FILE";
    }
    Table table = Table.of("ZONE", "SERIAL", "NAMES", "HISTORY", "PRIMARY", "FROZEN");
    zones.forEach(zone ->
        table.row(
            zone.getName(),
            Integer.toUnsignedString(zone.getSerial()),
            zone.getEndpointCount(),
            zone.getHistoryLimit(),
            zone.getSoa().getPrimaryNameServer(),
            frozen(zone)));
    return table.toString();
  }

  private static String frozen(Zone zone) {
    return zone.hasFreeze() ? FreezeText.cell(zone.getFreeze()) : "-";
  }
}
