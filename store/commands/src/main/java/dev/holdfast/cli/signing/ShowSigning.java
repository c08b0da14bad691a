package dev.holdfast.cli.signing;

import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.ConsistencyOptions;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.GetSigningRequest;
import dev.holdfast.v1.GetSigningResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// Shows how a zone is signed.
@Command(
    name = "signing",
    description =
        "Shows the DNSSEC keys of a zone, the DS records at its parent, and the next" + " steps.",
    footer = {
      "  holdfast zone signing eu.example.",
      "  holdfast zone signing eu.example. --output json"
    })
public final class ShowSigning extends ClusterCommand {

  @Parameters(paramLabel = "ZONE", description = "The name of the zone.")
  private String zone;

  @Mixin private ConsistencyOptions reading = new ConsistencyOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    GetSigningResponse response =
        client
            .signing()
            .read(GetSigningRequest.newBuilder().setZone(zone).setRead(reading.message()).build());
    console.show(response, () -> SigningText.of(response.getSigning()));
    return ExitCode.DONE;
  }
}
