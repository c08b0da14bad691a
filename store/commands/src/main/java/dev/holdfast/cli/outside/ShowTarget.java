package dev.holdfast.cli.outside;

import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.ConsistencyOptions;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Table;
import dev.holdfast.cli.console.Times;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.NotFoundException;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.HeldEndpoint;
import dev.holdfast.v1.ListHeldEndpointsRequest;
import dev.holdfast.v1.ListHeldEndpointsResponse;
import dev.holdfast.v1.ListTargetsRequest;
import dev.holdfast.v1.Target;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// Shows one external provider.
@Command(
    name = "show",
    description = {
      "Shows the claims of an external provider, and which plan was reported for each name.",
      "If you name a DNS server and its zones, the command instead reads from that"
          + " server what it holds. This also shows direct changes, such as those of 'records"
          + " put', which are never reported."
    },
    footer = {
      "  holdfast target show edge-1",
      "  holdfast target show edge-1 --output json",
      "  holdfast target show edge-1 --dns-server 192.0.2.53:53 --tsig-key edge-1.key --zone"
          + " eu.example."
    })
final class ShowTarget extends ClusterCommand {

  @Parameters(
      paramLabel = "TARGET",
      description = "The name under which the store lists the external provider.")
  private String name;

  @Mixin private ConsistencyOptions reading = new ConsistencyOptions();

  @ArgGroup(exclusive = false, heading = "External provider:%n")
  private DnsServerOptions server;

  @Override
  protected ExitCode run(HoldfastClient client, Console console) throws IOException {
    if (server != null) {
      return showZones(console);
    }
    List<HeldEndpoint> endpoints = reported(client);
    Target target =
        client
            .targets()
            .list(ListTargetsRequest.newBuilder().setRead(reading.message()).build())
            .filter(listed -> listed.getName().equals(name))
            .findFirst()
            .orElseThrow(() ->
                CommandException.refused(
                    "Target %s was deleted while this command ran.".formatted(name)));
    console.show(
        ListHeldEndpointsResponse.newBuilder().addAllEndpoints(endpoints),
        () -> claims(target) + "\n\n" + held(endpoints));
    return ExitCode.DONE;
  }

  private List<HeldEndpoint> reported(HoldfastClient client) {
    ListHeldEndpointsRequest request =
        ListHeldEndpointsRequest.newBuilder().setTarget(name).setRead(reading.message()).build();
    try {
      return client.targets().held(request).toList();
    } catch (NotFoundException missing) {
      throw new CommandException(
          ExitCode.REFUSED,
          """
          %s.
          No plan was claimed for it or reported; direct changes never are. To read what a server \
          holds, add --dns-server, --tsig-key and --zone.\
          """
              .formatted(missing.getMessage()),
          missing);
    }
  }

  private ExitCode showZones(Console console) throws IOException {
    dev.holdfast.agents.outside.Target target = server.target(name);
    ListHeldEndpointsResponse.Builder held = ListHeldEndpointsResponse.newBuilder();
    Table table = Table.of("NAME", "GENERATION", "RECORDS");
    for (DomainName zone : server.zones()) {
      target
          .read(zone)
          .endpoints()
          .forEach((owner, endpoint) -> {
            if (endpoint.generation() > 0) {
              held.addEndpoints(
                  HeldEndpoint.newBuilder()
                      .setName(owner.toString())
                      .setGeneration(endpoint.generation()));
              table.row(owner, endpoint.generation(), endpoint.text());
            }
          });
    }
    console.show(
        held,
        () ->
            held.getEndpointsCount() == 0
                ? "%s holds no names of Holdfast in these zones.".formatted(target)
                : table.toString());
    return ExitCode.DONE;
  }

  private static String claims(Target target) {
    if (target.getClaimsCount() == 0) {
      return "No plan is claimed for it.";
    }
    Table table = Table.of("CLAIMED PLAN", "UNTIL", "BY", "REASON");
    target
        .getClaimsList()
        .forEach(claim ->
            table.row(
                claim.getGeneration(),
                Times.print(claim.getExpiresAt()) + (claim.getExpired() ? " (expired)" : ""),
                claim.getClaimedBy(),
                claim.getReason()));
    return table.toString();
  }

  private static String held(List<HeldEndpoint> endpoints) {
    if (endpoints.isEmpty()) {
      return "No plan is reported for it.";
    }
    Table table = Table.of("NAME", "PLAN", "REPORTED", "BY", "REASON");
    endpoints.forEach(endpoint ->
        table.row(
            endpoint.getName(),
            endpoint.getGeneration(),
            Times.print(endpoint.getReportedAt()),
            endpoint.getReportedBy(),
            endpoint.getReason()));
    return table.toString();
  }
}
