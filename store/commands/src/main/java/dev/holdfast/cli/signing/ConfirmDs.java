package dev.holdfast.cli.signing;

import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.ConfirmDsRequest;
import dev.holdfast.v1.ConfirmDsResponse;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// States what the parent of a signed zone publishes.
@Command(
    name = "confirm-ds",
    description = {
      "Confirms that the parent zone has published or deleted the DS record of a signed zone.",
      "Use it if the nodes cannot ask the parent's servers. Check all of those servers first,"
          + " because the nodes remove keys without checking your confirmation."
    },
    footer = {
      "  holdfast zone confirm-ds eu.example. --published 24123 --ds-ttl 1d",
      "  holdfast zone confirm-ds eu.example. --gone --ds-ttl 1d"
    })
public final class ConfirmDs extends ClusterCommand {

  @Parameters(paramLabel = "ZONE", description = "The name of the zone.")
  private String zone;

  @Option(
      names = "--published",
      paramLabel = "KEY",
      description = "All servers of the parent have the DS record of the key with this tag.")
  private Optional<Integer> published = Optional.empty();

  @Option(names = "--gone", description = "No server of the parent has a DS record any more.")
  private boolean gone;

  @Mixin private DsTtlOption dsTtl = new DsTtlOption();
  @Mixin private ChangeOptions change = new ChangeOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    if (published.isPresent() == gone) {
      throw CommandException.usage("Give either --published KEY or --gone.");
    }
    ConfirmDsRequest.Builder request =
        ConfirmDsRequest.newBuilder().setHeader(change.header()).setZone(zone);
    published.ifPresentOrElse(request::setPublishedKey, () -> request.setGone(true));
    dsTtl.message().ifPresent(request::setDsTtl);
    ConfirmDsResponse response = client.signing().confirmDs(request.build());
    console.show(response, () -> SigningText.of(response.getSigning()));
    return ExitCode.DONE;
  }
}
