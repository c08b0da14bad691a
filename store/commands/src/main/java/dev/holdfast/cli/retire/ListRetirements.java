package dev.holdfast.cli.retire;

import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.ConsistencyOptions;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.NameFilter;
import dev.holdfast.cli.console.Table;
import dev.holdfast.cli.console.Times;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.ListRetirementsResponse;
import dev.holdfast.v1.RetirementPermission;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// Lists the permissions.
@Command(
    name = "list",
    description = "Lists the permissions to retire names, and what is left of their budgets.",
    footer = "  holdfast retire list")
final class ListRetirements extends ClusterCommand {

  @Parameters(
      paramLabel = "ZONE|NAME",
      arity = "0..1",
      description = "List only the permissions at, below and above this name.")
  private Optional<String> subject = Optional.empty();

  @Mixin private ConsistencyOptions reading = new ConsistencyOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    List<RetirementPermission> all =
        RetireCommands.all(client, reading.message()).stream()
            .filter(NameFilter.related(subject, RetirementPermission::getSuffix))
            .toList();
    Table table = Table.of("SUFFIX", "DELAY", "BUDGET", "LEFT", "BY", "REASON");
    all.forEach(it ->
        table.row(
            it.getSuffix(),
            Times.print(it.getTerms().getDelay()),
            it.getTerms().getBudget() + "/" + Times.print(it.getTerms().getWindow()),
            it.getBudgetLeft(),
            it.getAuthor(),
            it.getReason()));
    console.show(
        ListRetirementsResponse.newBuilder().addAllPermissions(all),
        () ->
            all.isEmpty()
                ? "No names may be retired%s.".formatted(subject.isPresent() ? " there" : "")
                : table);
    return ExitCode.DONE;
  }
}
