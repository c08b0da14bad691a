package dev.holdfast.cli.records;

import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.ConsistencyOptions;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Limited;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.ListRecordSetsRequest;
import dev.holdfast.v1.ListRecordSetsResponse;
import dev.holdfast.v1.LiveEndpoint;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Lists live endpoints.
@Command(
    name = "list",
    description = "Lists the live records, sorted by name in the canonical order of DNS.",
    footer = {
      "  holdfast records list eu.example.",
      "  holdfast records list --under api.eu.example. --type A"
    })
final class ListRecords extends ClusterCommand {

  @Mixin private SelectionOptions selection = new SelectionOptions();

  @Option(
      names = "--type",
      split = ",",
      paramLabel = "TYPE",
      description = "Show only record sets of these types, separated by commas.")
  private List<String> types = new ArrayList<>();

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "List at most this many names. A note reports if there are more. Default: all.")
  private long limit = Long.MAX_VALUE;

  @Mixin private ConsistencyOptions reading = new ConsistencyOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    ListRecordSetsRequest request =
        ListRecordSetsRequest.newBuilder()
            .setSelection(selection.message(client, reading.message()))
            .addAllTypes(types)
            .setRead(reading.message())
            .build();
    Limited<LiveEndpoint> endpoints = Limited.of(client.recordSets().list(request), limit);
    console.show(
        ListRecordSetsResponse.newBuilder().addAllEndpoints(endpoints.entries()),
        () -> endpoints.isEmpty() ? "No name matches." : LiveTable.of(endpoints.entries()));
    endpoints.noteCut(console, "name", "Leave out --limit to see all.");
    return ExitCode.DONE;
  }
}
