package dev.holdfast.cli.drain;

import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.ConsistencyOptions;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.DrainInForce;
import dev.holdfast.v1.ListDrainsRequest;
import dev.holdfast.v1.ListDrainsResponse;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Lists the drains, or shows the progress of one.
@Command(
    name = "drains",
    description = {
      "Lists the drains that are in force, or shows which names still have the addresses of one.",
      "You see only the drains that concern names which you may read."
    },
    footer = {"  holdfast drains", "  holdfast drains 1742", "  holdfast drains 1742 --wait"})
public final class ListDrains extends ClusterCommand {

  @Parameters(
      paramLabel = "ID",
      arity = "0..1",
      description = "List the names that still answer with an address of this drain.")
  private Optional<Long> id = Optional.empty();

  @Option(
      names = "--wait",
      description = "With an id, wait as 'holdfast drain' does, and exit with the same codes.")
  private boolean waits;

  @Mixin private ScanOptions scan = new ScanOptions();

  @Mixin private ConsistencyOptions reading = new ConsistencyOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) throws InterruptedException {
    scan.check();
    if (id.filter(given -> given < 1).isPresent() || waits && id.isEmpty()) {
      throw CommandException.usage("Give the id of a drain. 'holdfast drains' lists the ids.");
    }
    if (id.isPresent()) {
      return waits
          ? scan.await(client, console, id.get())
          : scan.show(client, console, id.get(), reading.message());
    }
    List<DrainInForce> drains =
        client
            .drains()
            .list(ListDrainsRequest.newBuilder().setRead(reading.message()).build())
            .toList();
    console.show(
        ListDrainsResponse.newBuilder().addAllDrains(drains),
        () -> drains.isEmpty() ? "Nothing is drained." : DrainText.table(drains));
    return ExitCode.DONE;
  }

  @Override
  public Optional<String> adviceForName() {
    return Optional.of(
        "'holdfast conditions NAME' shows the drained backends of a zone or a name.");
  }
}
