package dev.holdfast.cli.outside;

import dev.holdfast.agents.outside.Adoption;
import dev.holdfast.agents.outside.Target;
import dev.holdfast.agents.outside.TargetPass;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Texts;
import dev.holdfast.cli.plan.DiffText;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.DiffPlanResponse;
import java.io.IOException;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Takes over zones of a DNS server.
@Command(
    name = "adopt",
    description = {
      "Takes over zones of an external provider, so that an enactor can write to them.",
      "The command shows how the zones at the server differ from the store. With --yes,"
          + " it also writes the store's live records to the server and marks them as"
          + " Holdfast's. Names that only the server has stay as they are.",
      "The exit code is 1 if a rule refuses some of the changes."
    },
    footer = {
      "  holdfast target adopt edge-1 --dns-server 192.0.2.53:53 --tsig-key edge-1.key --zone"
          + " eu.example.",
      "  holdfast target adopt edge-1 --dns-server 192.0.2.53:53 --tsig-key edge-1.key --zone"
          + " eu.example. --yes"
    })
final class AdoptZones extends ClusterCommand {

  @Parameters(
      paramLabel = "TARGET",
      description = "The name under which the store lists the external provider.")
  private String name;

  @Mixin private DnsServerOptions server = new DnsServerOptions();

  @Option(names = "--yes", description = "Write the changes. Default: only show them.")
  private boolean confirmed;

  @Override
  protected ExitCode run(HoldfastClient client, Console console) throws IOException {
    Target target = server.target(name);
    boolean refused = false;
    for (DomainName zone : server.zones()) {
      Adoption adoption = new Adoption(client, target, zone);
      DiffPlanResponse difference = adoption.compare();
      console.show(difference, () -> text(zone, difference));
      refused |= difference.getWouldRefuseCount() > 0;
      if (confirmed) {
        TargetPass.Summary summary = adoption.adopt();
        summary.notices().forEach(console::note);
        refused |= !summary.notices().isEmpty() && adoption.compare().getEndpointsCount() > 0;
        console.note(
            "%s is adopted at %s: %s written."
                .formatted(zone, target, Texts.counted(summary.written(), "name")));
      }
    }
    if (!confirmed) {
      console.note("Nothing was changed. To write this, add --yes.");
    }
    return refused ? ExitCode.REFUSED : ExitCode.DONE;
  }

  private static String text(DomainName zone, DiffPlanResponse difference) {
    String changes =
        difference.getEndpointsList().stream()
            .filter(endpoint -> endpoint.getChangesContent() || endpoint.getRefusalsCount() > 0)
            .map(endpoint -> DiffText.of(endpoint) + "\n")
            .collect(Collectors.joining());
    long same =
        difference.getEndpointsList().stream()
            .filter(endpoint -> endpoint.getRefusalsCount() == 0)
            .filter(endpoint -> !endpoint.getChangesContent())
            .count();
    return "%s%s: %s would change, %d would only be marked, %d would be refused."
        .formatted(
            changes,
            zone,
            Texts.counted(difference.getWouldEnactCount() - same, "name"),
            same,
            difference.getWouldRefuseCount());
  }
}
