package dev.holdfast.cli.zone;

import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.NameFilter;
import dev.holdfast.cli.console.Table;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.ListSecondariesResponse;
import dev.holdfast.v1.Secondary;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// Lists the zones at secondaries.
@Command(
    name = "secondaries",
    description = {
      "Lists which serial of each zone each secondary server has.",
      "The secondaries are those that the key dns.notify lists in the nodes' configuration. They"
          + " get NOTIFY messages and transfer zones by AXFR/IXFR, so Holdfast can be their"
          + " hidden primary.",
      "A secondary is current if its serial equals the zone's. For one that is ahead, and so"
          + " transfers nothing, the output has the command that raises the zone's serial."
    },
    footer = {"  holdfast zone secondaries", "  holdfast zone secondaries --output json"})
final class ListSecondaries extends ClusterCommand {

  @Parameters(
      paramLabel = "ZONE|NAME",
      arity = "0..1",
      description = "List only the zones at, below and above this name.")
  private Optional<String> subject = Optional.empty();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    List<Secondary> secondaries =
        client
            .zones()
            .secondaries()
            .filter(NameFilter.related(subject, Secondary::getZone))
            .toList();
    console.show(
        ListSecondariesResponse.newBuilder().addAllSecondaries(secondaries),
        () -> text(secondaries));
    return ExitCode.DONE;
  }

  private String text(List<Secondary> secondaries) {
    if (secondaries.isEmpty()) {
      return subject.isPresent()
          ? "No secondary has a matching zone."
          : "There are no secondaries. To notify one, add its address to dns.notify.";
    }
    Table table = Table.of("ZONE", "SECONDARY", "SERIAL", "CURRENT", "STATE");
    secondaries.forEach(one ->
        table.row(
            one.getZone(),
            one.getAddress(),
            one.hasSerial() ? Integer.toUnsignedString(one.getSerial()) : "-",
            Integer.toUnsignedString(one.getCurrentSerial()),
            state(one)));
    String steps =
        secondaries.stream()
            .map(Secondary::getNextStep)
            .filter(step -> !step.isEmpty())
            .distinct()
            .collect(Collectors.joining("\n"));
    return steps.isEmpty() ? table.toString() : table + "\n" + steps;
  }

  private static String state(Secondary secondary) {
    return switch (secondary.getState()) {
      case SECONDARY_STATE_CURRENT -> "current";
      case SECONDARY_STATE_NOTIFIED -> "notified: it refuses queries for the catalog's serial";
      case SECONDARY_STATE_BEHIND -> differing("behind", secondary);
      case SECONDARY_STATE_AHEAD -> differing("ahead", secondary);
      case SECONDARY_STATE_FOREIGN -> differing("foreign", secondary);
      case SECONDARY_STATE_UNKNOWN -> differing("unknown", secondary);
      case SECONDARY_STATE_EXPOSED -> differing("exposed", secondary);
      case SECONDARY_STATE_UNSPECIFIED, UNRECOGNIZED ->
          secondary.hasBehind() ? differing("behind", secondary) : "current";
    };
  }

  private static String differing(String state, Secondary secondary) {
    String text = "%s for %d s".formatted(state, secondary.getBehind().getSeconds());
    return secondary.getProblem().isEmpty() ? text : text + ": " + secondary.getProblem();
  }
}
