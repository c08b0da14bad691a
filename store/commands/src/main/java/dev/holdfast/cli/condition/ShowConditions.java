package dev.holdfast.cli.condition;

import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.ConsistencyOptions;
import dev.holdfast.cli.connect.ZoneOrName;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.contract.Limits;
import dev.holdfast.mapping.Advice;
import dev.holdfast.v1.ConditionCount;
import dev.holdfast.v1.ListConditionsRequest;
import dev.holdfast.v1.ListConditionsResponse;
import dev.holdfast.v1.PageRequest;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Lists the conditions of names.
@Command(
    name = "conditions",
    description = {
      "Shows which names answer with dead or drained backends, or have failed over.",
      "Without a name, it lists all names with pools or an ALIAS whose condition is not normal,"
          + " the worst first, and those whose pools were replaced manually. For each name, it"
          + " shows the state of each backend, the step that selects the answer, and why the name"
          + " has no better answer."
    },
    footer = {
      "  holdfast conditions",
      "  holdfast conditions web.eu.example.",
      "  holdfast conditions --zone eu.example. --check"
    })
public final class ShowConditions extends ClusterCommand {

  @Parameters(
      paramLabel = "ZONE|NAME",
      arity = "0..*",
      description =
          "Show this name, even if it is normal. A single zone works like --zone, unless its apex"
              + " has pools or an ALIAS.")
  private List<String> names = new ArrayList<>();

  @Option(names = "--zone", paramLabel = "ZONE", description = "List only names of this zone.")
  private String zone = "";

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "List at most this many names. The counts cover all names. Default: 100.")
  private int limit = 100;

  @Option(
      names = "--check",
      description =
          "Exit with 1 if a name answers with a dead or drained backend, has failed closed, is unchecked, or has lost its pools by a manual change.")
  private boolean check;

  @Mixin private ConsistencyOptions reading = new ConsistencyOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    if (limit < 1) {
      throw CommandException.usage("--limit is %d; give at least 1.".formatted(limit));
    }
    ListConditionsResponse.Builder list = firstPage(client, console).toBuilder();
    while (!list.getNextPageToken().isEmpty() && list.getNamesCount() < limit) {
      ListConditionsResponse next =
          page(client, list.getNextPageToken(), limit - list.getNamesCount());
      list.addAllNames(next.getNamesList()).setNextPageToken(next.getNextPageToken());
    }
    long all = list.getCountsList().stream().mapToLong(ConditionCount::getCount).sum();
    if (all > 0 || names.isEmpty() || console.isJson()) {
      console.show(list, () -> ConditionText.of(list.build()));
    }
    if (!list.getNextPageToken().isEmpty()) {
      console.note(
          "Only the first %d of %d names are listed. To see all, add --limit %d."
              .formatted(limit, all, all));
    }
    if (list.getPartial()) {
      console.note("The list covers only the names that you may read.");
    }
    if (all < names.size()) {
      console.note(
          Advice.of(
                  "The store has neither pools nor an ALIAS for %d of the names. 'holdfast explain NAME' shows where an answer comes from."
                      .formatted(names.size() - all))
              .with("NAME", names.size() == 1 ? names.getFirst() : "")
              .text());
      return ExitCode.REFUSED;
    }
    return check && ConditionText.needsAttention(list.getCountsList())
        ? ExitCode.REFUSED
        : ExitCode.DONE;
  }

  /// Takes a single name as a zone, if it is one and has no condition of its own.
  private ListConditionsResponse firstPage(HoldfastClient client, Console console) {
    ListConditionsResponse page = page(client, "", limit);
    if (names.size() != 1 || !zone.isEmpty()) {
      return page;
    }
    if (page.getNamesCount() > 0) {
      ZoneOrName.noteIfApex(client, console, names.getFirst(), reading.message(), "--zone");
    } else if (ZoneOrName.find(client, names.getFirst(), reading.message())
        .filter(ZoneOrName::isZone)
        .isPresent()) {
      zone = names.removeFirst();
      return page(client, "", limit);
    }
    return page;
  }

  private ListConditionsResponse page(HoldfastClient client, String token, int size) {
    return client
        .conditions()
        .list(
            ListConditionsRequest.newBuilder()
                .setZone(zone)
                .addAllNames(names)
                .setRead(reading.message())
                .setPage(
                    PageRequest.newBuilder()
                        .setPageSize(Math.min(size, Limits.PAGE_SIZE_MAX))
                        .setPageToken(token))
                .build());
  }
}
