package dev.holdfast.cli.records;

import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.ConsistencyOptions;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.NotPermittedException;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.mapping.Advice;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.v1.GetRecordSetsRequest;
import dev.holdfast.v1.GetRecordSetsResponse;
import dev.holdfast.v1.WildcardAnswer;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Reads endpoints by name.
@Command(
    name = "get",
    description = {
      "Shows the live records of the given names, all read at the same moment.",
      "The exit code is 1 if one of the names has never had records."
    },
    footer = {
      "  holdfast records get api.eu.example.",
      "  holdfast records get api.eu.example. AAAA",
      "  holdfast records get api.eu.example. www.eu.example. --type A,AAAA --output json",
      "  holdfast records get api.eu.example. --client 198.51.100.7"
    })
public final class GetRecords extends ClusterCommand {

  @Parameters(
      arity = "1..*",
      paramLabel = "NAME",
      description =
          "The DNS names. A record type after the first name, such as A or MX, selects that type, unless the store has a top-level domain of that name.")
  private List<String> names;

  @Option(
      names = "--type",
      split = ",",
      paramLabel = "TYPE",
      description = "Show only record sets of these types, separated by commas.")
  private List<String> types = new ArrayList<>();

  @Option(
      names = "--client",
      paramLabel = "ADDRESS",
      description =
          "Show the values that a client with this address or subnet gets, and the rule that"
              + " selects them. This tests GeoDNS and split-horizon rules. The node looks up the"
              + " client's location in its GeoIP database.")
  private String address = "";

  @Mixin private ConsistencyOptions reading = new ConsistencyOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    List<String> typed = names.stream().skip(1).filter(word -> isType(word, client)).toList();
    GetRecordSetsRequest request =
        GetRecordSetsRequest.newBuilder()
            .addNames(names.getFirst())
            .addAllNames(names.stream().skip(1).filter(word -> !typed.contains(word)).toList())
            .addAllTypes(types)
            .addAllTypes(typed.stream().anyMatch("ANY"::equalsIgnoreCase) ? List.of() : typed)
            .setClient(address)
            .setRead(reading.message())
            .build();
    GetRecordSetsResponse response = client.recordSets().read(request);
    if (console.isJson() || response.getEndpointsCount() > 0) {
      console.show(
          response,
          () ->
              address.isEmpty()
                  ? LiveTable.of(response.getEndpointsList())
                  : ClientTable.of(address, response.getClientView()));
    }
    if (request.getTypesList().stream().anyMatch("SOA"::equalsIgnoreCase)) {
      console.note("The SOA record belongs to the zone. 'holdfast zone export ZONE' shows it.");
    }
    List<String> unanswered = new ArrayList<>(response.getMissingList());
    for (WildcardAnswer it : response.getWildcardsList()) {
      unanswered.remove(it.getName());
      console.note(
          "%s has no records of its own, and %s answers for it. "
                  .formatted(
                      it.getName(),
                      it.getWildcard().isEmpty()
                          ? "a wildcard"
                          : "the wildcard " + it.getWildcard())
              + Advice.command("See 'holdfast explain %s'.", it.getName()));
    }
    unanswered.forEach(name -> console.note("Nothing was ever live at " + name));
    return response.getMissingCount() == 0 ? ExitCode.DONE : ExitCode.REFUSED;
  }

  /// A word such as `mx` is both a type and a top-level domain. It is the name if the store has
  /// ever had records there, or if a wildcard answers for it.
  private boolean isType(String word, HoldfastClient client) {
    try {
      var _ = TypeText.parse(word);
      GetRecordSetsResponse asName =
          client
              .recordSets()
              .read(
                  GetRecordSetsRequest.newBuilder()
                      .addNames(word)
                      .setRead(reading.message())
                      .build());
      return asName.getEndpointsCount() == 0 && asName.getWildcardsCount() == 0;
    } catch (InvalidRecordException _) {
      return false;
    } catch (NotPermittedException _) {
      return true;
    }
  }
}
