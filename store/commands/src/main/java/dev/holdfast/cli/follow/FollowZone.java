package dev.holdfast.cli.follow;

import dev.holdfast.agents.primary.PrimaryServer;
import dev.holdfast.cli.agent.UntilTerminated;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.FailOnWarnings;
import dev.holdfast.cli.console.Addresses;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.importing.FollowedZone;
import dev.holdfast.cli.importing.PrimaryOptions;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.config.HostPort;
import dev.holdfast.server.translation.FreezeText;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.Zone;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Follows another primary server.
@Command(
    name = "follow",
    description = {
      "Acts as a secondary: copies a zone from its primary by AXFR/IXFR, until 'zone take-over'.",
      "Meanwhile the zone is frozen in this store, so that nobody else can change it."
          + " If you stop the command, the zone stays as it is. Run the command again to"
          + " continue."
    },
    footer = {
      "  holdfast zone follow eu.example. --from 192.0.2.53 --tsig transfer.key",
      "  holdfast zone follow eu.example. --from 192.0.2.53 --notify 192.0.2.7:5353",
      "  holdfast zone follow eu.example. --from 192.0.2.53 --notify 192.0.2.7:5353 --notify-from"
          + " 198.51.100.53"
    })
public final class FollowZone extends ClusterCommand {

  @Parameters(paramLabel = "ZONE", description = "The name of the zone.")
  private String name;

  @Mixin private PrimaryOptions server = new PrimaryOptions();

  @Option(
      names = "--notify",
      converter = Addresses.class,
      paramLabel = "HOST:PORT",
      description =
          "Listen at this address for the primary's NOTIFY messages, over UDP. Without this"
              + " option, changes arrive only after the refresh time in the zone's SOA record.")
  private Optional<String> notify = Optional.empty();

  @Option(
      names = "--notify-from",
      converter = Addresses.Host.class,
      split = ",",
      paramLabel = "ADDRESS",
      description =
          "Further IP addresses from which the primary sends NOTIFY messages. Default:"
              + " accept them only from the address in --from.")
  private List<InetAddress> notifyFrom = List.of();

  @Option(
      names = "--replace",
      description =
          "If the store already has this zone and does not follow it yet, replace it with"
              + " the primary's zone.")
  private boolean replace;

  @Mixin private FailOnWarnings warnings = new FailOnWarnings();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) throws IOException {
    warnings.requireChecks(client);
    FollowedZone zone =
        new FollowedZone(
            client, DomainName.of(name), warnings.in(RequestHeader.getDefaultInstance()));
    PrimaryServer primary = server.required();
    zone.find().ifPresent(this::requireFollowed);
    primary.soa(zone.name());
    try (NotifyListener notifications =
        NotifyListener.open(
            zone.name(),
            Stream.concat(Stream.of(primary.address().getAddress()), notifyFrom.stream())
                .collect(Collectors.toSet()),
            notify.map(HostPort::parse).map(HostPort::toSocketAddress))) {
      UntilTerminated.run(new ZoneFollower(zone, primary, notifications)::run);
    }
    return ExitCode.DONE;
  }

  /// A zone that was taken over must not be overwritten when this command is started again.
  private void requireFollowed(Zone zone) {
    if (zone.hasFreeze() && !FollowedZone.isFollowed(zone)) {
      throw CommandException.refused(FreezeText.refusesZone(zone.getName(), zone.getFreeze()));
    }
    if (!zone.hasFreeze() && !replace) {
      throw CommandException.refused(
          "Zone %s exists and does not follow another server. To replace it by the zone of the primary, add --replace."
              .formatted(zone.getName()));
    }
  }
}
