package dev.holdfast.cli.freeze;

import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.ConsistencyOptions;
import dev.holdfast.cli.connect.ZoneOrName;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.NameFilter;
import dev.holdfast.cli.console.Table;
import dev.holdfast.cli.console.Times;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.translation.FreezeText;
import dev.holdfast.v1.FreezeInForce;
import dev.holdfast.v1.ListFreezesRequest;
import dev.holdfast.v1.ListFreezesResponse;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Lists what is frozen.
@Command(
    name = "freezes",
    description = "Lists the freezes, with their authors and reasons.",
    footer = {
      "  holdfast freezes",
      "  holdfast freezes api.eu.example.",
      "  holdfast freezes --output json"
    })
public final class ListFreezes extends ClusterCommand {

  @Parameters(
      paramLabel = "NAME",
      arity = "0..1",
      description =
          "List only the freezes that apply to this name: its own, that of its zone, and that of"
              + " the store.")
  private String name = "";

  @Option(
      names = "--under",
      paramLabel = "NAME",
      description = "List only the freezes at, below and above this name, such as a zone.")
  private Optional<String> under = Optional.empty();

  @Mixin private ConsistencyOptions reading = new ConsistencyOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    ListFreezesRequest request =
        ListFreezesRequest.newBuilder().setHolding(name).setRead(reading.message()).build();
    List<FreezeInForce> freezes =
        client
            .freezes()
            .list(request)
            .filter(NameFilter.related(under, ListFreezes::frozenName))
            .toList();
    console.show(ListFreezesResponse.newBuilder().addAllFreezes(freezes), () -> text(freezes));
    if (!name.isEmpty()) {
      ZoneOrName.noteIfApex(client, console, name, reading.message(), "--under");
    }
    return ExitCode.DONE;
  }

  private static String frozenName(FreezeInForce freeze) {
    return switch (freeze.getSubjectCase()) {
      case STORE, SUBJECT_NOT_SET -> ".";
      case ZONE -> freeze.getZone();
      case ENDPOINT -> freeze.getEndpoint();
    };
  }

  private String text(List<FreezeInForce> freezes) {
    if (freezes.isEmpty()) {
      return name.isEmpty()
          ? "Nothing is frozen%s.".formatted(under.isPresent() ? " there" : "")
          : "No freeze applies to " + DomainName.ofEndpoint(name);
    }
    Table table = Table.of("FROZEN", "SINCE", "BY", "STOPS", "REASON");
    freezes.forEach(freeze ->
        table.row(
            subject(freeze),
            Times.print(freeze.getFrozenAt()),
            freeze.getFrozenBy(),
            FreezeText.stops(freeze.getOnlyPlans()),
            freeze.getReason()));
    return table.toString();
  }

  private static String subject(FreezeInForce freeze) {
    return switch (freeze.getSubjectCase()) {
      case STORE -> "the store";
      case ZONE -> "zone " + freeze.getZone();
      case ENDPOINT -> freeze.getEndpoint();
      case SUBJECT_NOT_SET -> "unknown to this version of the command";
    };
  }
}
