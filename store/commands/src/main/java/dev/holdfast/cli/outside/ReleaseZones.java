package dev.holdfast.cli.outside;

import dev.holdfast.agents.outside.Adoption;
import dev.holdfast.agents.outside.Target;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Texts;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.mapping.Advice;
import dev.holdfast.record.DomainName;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// Hands zones back to the people who run a DNS server.
@Command(
    name = "release",
    description = {
      "Hands zones of an external provider back, by removing Holdfast's marker records.",
      "All other records stay. Enactors stop writing to these zones."
    },
    footer =
        "  holdfast target release edge-1 --dns-server 192.0.2.53:53 --tsig-key edge-1.key --zone"
            + " eu.example.")
final class ReleaseZones extends ClusterCommand {

  @Parameters(
      paramLabel = "TARGET",
      description = "The name under which the store lists the external provider.")
  private String name;

  @Mixin private DnsServerOptions server = new DnsServerOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) throws IOException {
    Target target = server.target(name);
    for (DomainName zone : server.zones()) {
      int removed = new Adoption(client, target, zone).release();
      console.note(
          "%s is released at %s: %s removed."
              .formatted(zone, target, Texts.counted(removed, "marker")));
    }
    console.note(
        Advice.command(
            "If the store has no other zones there, also run: holdfast target forget %s", name));
    return ExitCode.DONE;
  }
}
