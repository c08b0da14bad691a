package dev.holdfast.cli.zone;

import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.RollKeyRequest;
import dev.holdfast.v1.RollKeyResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Begins a roll-over.
@Command(
    name = "roll",
    description = {
      "Starts to replace a key of a signed zone.",
      "The nodes take the remaining steps by themselves, and 'holdfast zone signing'"
          + " shows the next one."
    },
    footer = {"  holdfast zone roll eu.example.", "  holdfast zone roll eu.example. --ksk"})
final class RollKey extends ClusterCommand {

  @Parameters(paramLabel = "ZONE", description = "The name of the zone.")
  private String zone;

  @Option(
      names = "--ksk",
      description =
          "Replace the key-signing key, whose DS record the parent zone publishes. A zone"
              + " with a single key needs this option. Default: replace the zone-signing key.")
  private boolean ksk;

  @Mixin private ChangeOptions change = new ChangeOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    RollKeyRequest request =
        RollKeyRequest.newBuilder().setHeader(change.header()).setZone(zone).setKsk(ksk).build();
    RollKeyResponse response = client.signing().roll(request);
    console.show(response, () -> SigningText.of(response.getSigning()));
    return ExitCode.DONE;
  }
}
