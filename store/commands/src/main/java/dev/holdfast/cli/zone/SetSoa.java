package dev.holdfast.cli.zone;

import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.FailOnWarnings;
import dev.holdfast.cli.connect.SoaImport;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Seconds;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.mapping.SoaMessages;
import dev.holdfast.v1.ImportZoneResponse;
import dev.holdfast.v1.Soa;
import dev.holdfast.v1.Zone;
import dev.holdfast.zone.Serial;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Changes the SOA record of a zone, by an import that changes no name.
@Command(
    name = "set-soa",
    description = {
      "Changes the SOA record of a zone.",
      "The fields that you do not give stay as they are, and the serial rises by itself unless"
          + " you give --serial."
    },
    footer = {
      "  holdfast zone set-soa eu.example. --mailbox dns@example.com --minimum 300",
      "  holdfast zone set-soa eu.example. --serial 2026120101"
    })
final class SetSoa extends ClusterCommand {

  @Parameters(paramLabel = "ZONE", description = "The name of the zone.")
  private String name;

  @Option(
      names = "--primary",
      paramLabel = "NAME",
      description = "The full name of the primary name server.")
  private Optional<String> primary = Optional.empty();

  @Option(
      names = "--ttl",
      converter = Seconds.class,
      paramLabel = "SECONDS",
      description = "The TTL of the SOA record.")
  private Optional<Integer> ttlSeconds = Optional.empty();

  @Option(
      names = "--serial",
      converter = SerialConverter.class,
      paramLabel = "NUMBER",
      description =
          "Raise the serial to this number, by at most 2147483647 (RFC 1982). Use this if a"
              + " secondary has a higher serial from a former primary.")
  private Optional<Serial> serial = Optional.empty();

  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      description = "Why you make the change. The store keeps this text in the audit log.")
  private String reason = "new SOA record";

  @Mixin private SoaOptions fields = new SoaOptions();
  @Mixin private FailOnWarnings warnings = new FailOnWarnings();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    Zone zone =
        client
            .zones()
            .find(name)
            .orElseThrow(() ->
                CommandException.refused(
                    "There is no zone %s. 'holdfast zone list' lists the zones.".formatted(name)));
    Soa.Builder soa = zone.getSoa().toBuilder();
    fields.applyTo(soa);
    primary.map(it -> SoaOptions.name("--primary", it)).ifPresent(soa::setPrimaryNameServer);
    ttlSeconds.ifPresent(soa::setTtlSeconds);
    refuseIfSignedElsewhere(zone, client);
    serial.ifPresent(wanted -> refuseIfOlder(wanted, zone));

    ImportZoneResponse response =
        client
            .zones()
            .importPlan(
                SoaImport.request(
                        zone, soa.build(), serial.map(Serial::bits).orElse(zone.getSerial()))
                    .setHeader(warnings.in(ChangeOptions.header(reason, "")))
                    .build());
    boolean raised = serial.filter(wanted -> wanted.bits() != zone.getSerial()).isPresent();
    String result =
        raised || !response.getZone().getSoa().equals(zone.getSoa())
            ? "was changed"
            : "is unchanged";
    console.show(
        response,
        () ->
            "The SOA record of zone %s %s.".formatted(zone.getName(), result)
                + SoaOptions.line(response.getZone()));
    return ExitCode.DONE;
  }

  /// The store would ignore such a serial, as it does that of an outdated zone file.
  private static void refuseIfOlder(Serial wanted, Zone zone) {
    Serial current = new Serial(zone.getSerial());
    if (!wanted.equals(current) && !wanted.isAfter(current)) {
      throw CommandException.refused(
          "Zone %s has serial %s, and secondaries would take %s for an older one. A serial can only rise, by at most 2147483647 at a time (RFC 1982)."
              .formatted(zone.getName(), current, wanted));
    }
  }

  private static void refuseIfSignedElsewhere(Zone zone, HoldfastClient client) {
    if (SoaImport.isSignedElsewhere(zone, client)) {
      throw CommandException.refused(SoaMessages.signedElsewhere(zone.getName()));
    }
  }
}
