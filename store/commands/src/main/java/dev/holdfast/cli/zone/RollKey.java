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
      "Begins to replace a key of a signed zone. The nodes take the further steps.",
      "'holdfast zone signing' shows them."
    },
    footer = {"  holdfast zone roll eu.example.", "  holdfast zone roll eu.example. --ksk"})
final class RollKey extends ClusterCommand {

  @Parameters(paramLabel = "ZONE", description = "Name of the zone.")
  private String zone;

  @Option(
      names = "--ksk",
      description = "Roll the key that the parent knows. Default: the zone-signing key.")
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
