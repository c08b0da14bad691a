package dev.holdfast.cli.traffic;

import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.ZoneOrName;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.Durations;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.OutputFormat;
import dev.holdfast.cli.console.Table;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.v1.Consistency;
import dev.holdfast.v1.NodeTraffic;
import dev.holdfast.v1.ReadOptions;
import dev.holdfast.v1.ReadTrafficRequest;
import dev.holdfast.v1.ReadTrafficResponse;
import dev.holdfast.v1.TrafficCount;
import dev.holdfast.v1.TrafficState;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// Prints the traffic statistics.
@Command(
    name = "traffic",
    description = {
      "Shows traffic statistics: QPS of the busiest zones, names, client networks and response"
          + " codes.",
      "It adds up the DNS queries of the last minutes at all nodes, as far as you may read their zones. It needs no leader, and names each node whose queries are missing. The exit code is 3 if no node has counts."
    },
    footer = {"  holdfast traffic", "  holdfast traffic eu.example. --minutes 1 --limit 30"})
public final class ShowTraffic extends ClusterCommand {

  @Parameters(
      paramLabel = "ZONE|NAME",
      arity = "0..1",
      description = "Count only the queries for this zone, or for the zone of this name.")
  private Optional<String> subject = Optional.empty();

  @Option(
      names = "--zone",
      paramLabel = "ZONE",
      description = "Count only the queries for this zone.")
  private String zone = "";

  @Option(
      names = "--minutes",
      paramLabel = "N",
      description = "Cover this many minutes, up to 15, and the current one. Default: 5.")
  private int minutes = 5;

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "Show this many entries of each list, up to 250. Default: 10.")
  private int limit = 10;

  @Option(
      names = "--json",
      description = "Print the message of the API as JSON, as --output json does.")
  private boolean json;

  @Spec private CommandSpec command;

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    requirePositive("--minutes", minutes);
    requirePositive("--limit", limit);
    ReadTrafficResponse traffic =
        client
            .traffic()
            .read(
                ReadTrafficRequest.newBuilder()
                    .setZone(zone(client, console))
                    .setMinutes(minutes)
                    .setLimit(limit)
                    .build());
    (json ? Console.of(command, OutputFormat.json) : console).show(traffic, () -> text(traffic));
    traffic.getNodesList().stream()
        .filter(node -> !isCounted(node))
        .map(NodeTraffic::getProblem)
        .forEach(console::note);
    if (traffic.getPartial()) {
      console.note("The statistics cover only the zones and names that you may read.");
    }
    if (traffic.getEstimated()) {
      console.note("The counts are estimates, and rare entries may be missing.");
    }
    if (traffic.getNodesList().stream().noneMatch(ShowTraffic::isCounted)) {
      throw CommandException.unreachable("No node has returned counts.");
    }
    return ExitCode.DONE;
  }

  /// The zone is looked up in the node's own copy, because this command needs no leader.
  private String zone(HoldfastClient client, Console console) {
    if (subject.isEmpty()) {
      return zone;
    }
    if (!zone.isEmpty()) {
      throw CommandException.usage("Give either ZONE or --zone.");
    }
    ZoneOrName given =
        ZoneOrName.of(
            client,
            subject.get(),
            ReadOptions.newBuilder().setConsistency(Consistency.CONSISTENCY_LOCAL).build());
    if (!given.isZone()) {
      console.note("The counts cover the whole zone " + given.zone());
    }
    return given.zone();
  }

  private static void requirePositive(String option, int value) {
    if (value < 1) {
      throw CommandException.usage("%s is %d; give at least 1.".formatted(option, value));
    }
  }

  private static boolean isCounted(NodeTraffic node) {
    return node.getState() == TrafficState.TRAFFIC_STATE_COUNTED;
  }

  private static String text(ReadTrafficResponse traffic) {
    Table nodes = Table.of("QUERIES", "QPS", "NODE", "COVERS");
    for (NodeTraffic node : traffic.getNodesList()) {
      if (isCounted(node)) {
        nodes.row(
            node.getQueries(),
            rate(node.getPerSecond()),
            node.getNodeId(),
            Durations.print(TimeMessages.duration(node.getCovered())));
      } else {
        nodes.row("-", "-", node.getNodeId(), "missing");
      }
    }
    return Stream.of(
            nodes,
            table("RESPONSE", traffic.getResponseCodesList()),
            table("ZONE", traffic.getZonesList()),
            table("CLIENT NETWORK", traffic.getClientNetworksList()),
            table("NAME", traffic.getNamesList()))
        .filter(table -> !table.isEmpty())
        .map(Table::toString)
        .collect(Collectors.joining("\n\n"));
  }

  /// The key is the last column, because one name of a thousand characters would otherwise widen
  /// every row.
  private static Table table(String heading, List<TrafficCount> counts) {
    Table table = Table.of("QUERIES", "QPS", heading);
    counts.forEach(count ->
        table.row(
            count.getQueries(),
            rate(count.getPerSecond()),
            count.getKey().isEmpty() ? "(no zone)" : count.getKey()));
    return table;
  }

  private static String rate(double perSecond) {
    return String.format(Locale.ROOT, "%.1f", perSecond);
  }
}
