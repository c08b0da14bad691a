package dev.holdfast.cli.retire;

import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.ReadingOptions;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Table;
import dev.holdfast.cli.console.Times;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.ListRetirementsResponse;
import dev.holdfast.v1.RetirementPermission;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// Lists the permissions.
@Command(
    name = "list",
    description = "Lists the permissions, and what is left of their budgets.",
    footer = "  holdfast retire list")
final class ListRetirements extends ClusterCommand {

  @Mixin private ReadingOptions reading = new ReadingOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    List<RetirementPermission> all = RetireCommands.all(client, reading.message());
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
        () -> all.isEmpty() ? "No names may be retired." : table);
    return ExitCode.DONE;
  }
}
