package dev.holdfast.cli.zone;

import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.FailOnWarnings;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Seconds;
import dev.holdfast.cli.console.TypedValues;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.mapping.NewZone;
import dev.holdfast.record.RecordType;
import dev.holdfast.v1.CreateZoneRequest;
import dev.holdfast.v1.CreateZoneResponse;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Makes a zone that holds nothing but its top.
@Command(
    name = "create",
    description = "Creates a zone that has only its SOA and NS records.",
    footer = {
      "  holdfast zone create eu.example. --name-server ns1.eu.example.,ns2.eu.example.",
      "  holdfast zone create eu.example. --name-server ns1.example. --reason 'new region'"
    })
final class CreateZone extends ClusterCommand {

  @Parameters(paramLabel = "ZONE", description = "The name of the zone.")
  private String zone;

  @Option(
      names = "--name-server",
      required = true,
      split = ",",
      paramLabel = "NAME",
      description =
          "The full names of the zone's name servers, separated by commas. The SOA record"
              + " names the first one as the primary.")
  private List<String> nameServers;

  @Option(
      names = "--ttl",
      converter = Seconds.class,
      paramLabel = "SECONDS",
      defaultValue = "" + NewZone.TTL_SECONDS,
      description = "The TTL of the SOA and NS records. Default: ${DEFAULT-VALUE}.")
  private int ttlSeconds;

  @Mixin private SoaOptions soa = new SoaOptions();
  @Mixin private ChangeOptions change = new ChangeOptions();
  @Mixin private FailOnWarnings warnings = new FailOnWarnings();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    CreateZoneRequest.Builder request =
        NewZone.request(
                zone, TypedValues.read("--name-server", RecordType.NS, nameServers), ttlSeconds)
            .setHeader(warnings.in(change.header()));
    soa.applyTo(request.getSoaBuilder());
    CreateZoneResponse response = client.zones().create(request.build());
    console.show(
        response,
        () ->
            "Zone %s was created with serial %d."
                    .formatted(
                        response.getZone().getName(),
                        Integer.toUnsignedLong(response.getZone().getSerial()))
                + SoaOptions.line(response.getZone()));
    return ExitCode.DONE;
  }
}
