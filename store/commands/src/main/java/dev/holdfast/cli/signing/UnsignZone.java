package dev.holdfast.cli.signing;

import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.WriteOverrides;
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
      "Stops signing a zone, in steps that keep it valid for resolvers.",
      "The zone first asks its parent to delete the DS record. It stays signed until no"
          + " cache can still have that record."
    },
    footer = {
      "  holdfast zone unsign eu.example.",
      "  holdfast zone unsign eu.example. --now --override 7 --reason 'moved to another signer'"
    })
public final class UnsignZone extends ClusterCommand {

  @Parameters(paramLabel = "ZONE", description = "The name of the zone.")
  private String zone;

  @Option(
      names = "--now",
      description =
          "Delete the keys and signatures at once. Resolvers that still have the DS record"
              + " then reject the answers of these nodes. If the store knows of a DS record, this needs an override of signed-zone that names the zone.")
  private boolean now;

  @Mixin private DsTtlOption dsTtl = new DsTtlOption();
  @Mixin private ChangeOptions change = new ChangeOptions();
  @Mixin private WriteOverrides overrides = new WriteOverrides();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    UnsignZoneRequest.Builder request =
        UnsignZoneRequest.newBuilder()
            .setHeader(change.header())
            .setZone(zone)
            .setAtOnce(now)
            .addAllOverrideIds(overrides.ids());
    dsTtl.message().ifPresent(request::setDsTtl);
    UnsignZoneResponse response =
        overrides.send(client, console, request.build(), client.signing()::unsign);
    console.show(response, () -> SigningText.of(response.getSigning()));
    return ExitCode.DONE;
  }
}
