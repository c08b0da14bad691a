package dev.holdfast.cli.records;

import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.ConsistencyOptions;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Limited;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.RecordSetClient.DetailedName;
import dev.holdfast.v1.ListRecordSetsRequest;
import dev.holdfast.v1.ListRecordSetsResponse;
import dev.holdfast.v1.LiveEndpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Lists live endpoints.
@Command(
    name = "list",
    description = {
      "Lists the live records, sorted by name in the canonical order of DNS.",
      "With --value or --value-part, it searches the records with their variants, all members of"
          + " pools even if they are down or drained, default answers, and the targets of ALIAS"
          + " records. It then shows where each matching value occurs."
    },
    footer = {
      "  holdfast records list eu.example.",
      "  holdfast records list --under api.eu.example. --type A",
      "  holdfast records list --value 192.0.2.0/24",
      "  holdfast records list eu.example. --value lb.example.net. --output json",
      "  holdfast records list --type TXT --value-part spf1"
    })
final class ListRecords extends ClusterCommand {

  private static final String NO_MATCH = "No name matches.";

  @Mixin private SelectionOptions selection = new SelectionOptions();

  @Option(
      names = "--type",
      split = ",",
      paramLabel = "TYPE",
      description = "Show only record sets of these types, separated by commas.")
  private List<String> types = new ArrayList<>();

  @Option(
      names = "--value",
      paramLabel = "ADDRESS|NETWORK|NAME",
      description =
          "Show only what points to this address, into this network (CIDR), or to this name, such"
              + " as the target of a CNAME, an ALIAS, an MX or an SRV record.")
  private Optional<String> value = Optional.empty();

  @Option(
      names = "--value-part",
      paramLabel = "TEXT",
      description = "Show only the values that contain this text, in any case.")
  private Optional<String> valuePart = Optional.empty();

  @Option(
      names = "--details",
      description =
          "Also show whether plan files or direct writes own each name, and its condition if it has"
              + " pools or an ALIAS.")
  private boolean withDetails;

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
            .setValue(filter("--value", value))
            .setValuePart(filter("--value-part", valuePart))
            .setRead(reading.message())
            .build();
    Limited<?> shown =
        withDetails || isSearch()
            ? showDetails(Limited.of(client.recordSets().listWithDetails(request), limit), console)
            : showRecords(Limited.of(client.recordSets().list(request), limit), console);
    shown.noteCut(console, "name", "Leave out --limit to see all.");
    return ExitCode.DONE;
  }

  private boolean isSearch() {
    return value.isPresent() || valuePart.isPresent();
  }

  /// The API takes an empty filter for none, so an unset shell variable would match every name.
  private static String filter(String option, Optional<String> text) {
    if (text.filter(String::isEmpty).isPresent()) {
      throw CommandException.usage(
          "%s is empty. Give it a value, or leave it out.".formatted(option));
    }
    return text.orElse("");
  }

  private static Limited<?> showRecords(Limited<LiveEndpoint> names, Console console) {
    console.show(
        ListRecordSetsResponse.newBuilder().addAllEndpoints(names.entries()),
        () -> names.isEmpty() ? NO_MATCH : LiveTable.of(names.entries()));
    return names;
  }

  private Limited<?> showDetails(Limited<DetailedName> names, Console console) {
    ListRecordSetsResponse.Builder all = ListRecordSetsResponse.newBuilder();
    names.entries().forEach(it -> all.addEndpoints(it.endpoint()).addDetails(it.details()));
    Function<List<DetailedName>, String> table =
        isSearch() ? DetailsTable::ofMatches : DetailsTable::ofRecords;
    console.show(all, () -> names.isEmpty() ? NO_MATCH : table.apply(names.entries()));
    return names;
  }
}
