package dev.holdfast.cli.zone;

import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.UnsignZoneRequest;
import dev.holdfast.v1.UnsignZoneResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Ends the signing of a zone.
@Command(
    name = "unsign",
    description = {
      "Ends the signing of a zone, in safe steps.",
      "The zone asks its parent to delete the DS, and stays signed until no cache can have it."
    },
    footer = {
      "  holdfast zone unsign eu.example.",
      "  holdfast zone unsign eu.example. --now --reason 'moved to another signer'"
    })
final class UnsignZone extends ClusterCommand {

  @Parameters(paramLabel = "ZONE", description = "Name of the zone.")
  private String zone;

  @Option(
      names = "--now",
      description =
          "Delete keys and signatures at once. Resolvers that have the DS reject these nodes'"
              + " answers.")
  private boolean now;

  @Mixin private ChangeOptions change = new ChangeOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    UnsignZoneRequest request =
        UnsignZoneRequest.newBuilder()
            .setHeader(change.header())
            .setZone(zone)
            .setAtOnce(now)
            .build();
    UnsignZoneResponse response = client.signing().unsign(request);
    console.show(response, () -> SigningText.of(response.getSigning()));
    return ExitCode.DONE;
  }
}
