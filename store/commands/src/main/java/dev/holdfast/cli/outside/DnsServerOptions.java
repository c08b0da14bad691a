package dev.holdfast.cli.outside;

import dev.holdfast.agents.outside.DnsUpdateTarget;
import dev.holdfast.agents.outside.Route53Connection;
import dev.holdfast.agents.outside.Route53Target;
import dev.holdfast.agents.outside.Target;
import dev.holdfast.agents.outside.TsigKey;
import dev.holdfast.cli.console.Addresses;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.config.HostPort;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;

/// A DNS server that takes dynamic updates, or Route 53, and zones there.
public final class DnsServerOptions {

  @Option(
      names = "--dns-server",
      converter = Addresses.class,
      paramLabel = "HOST:PORT",
      description =
          "The primary DNS server of the zones. It must accept RFC 2136 dynamic updates over TCP."
              + " This option needs --tsig-key.")
  private Optional<String> server = Optional.empty();

  @Option(
      names = "--tsig-key",
      paramLabel = "FILE",
      description =
          "The file with the TSIG key for updates and zone transfers, in the format that"
              + " 'tsig-keygen' prints.")
  private Optional<Path> key = Optional.empty();

  @Option(
      names = "--route53",
      description =
          "Use Amazon Route 53 instead of a DNS server. The credentials come from the AWS"
              + " environment variables, profile or role.")
  private boolean route53;

  @Option(
      names = "--route53-endpoint",
      converter = Addresses.Url.class,
      paramLabel = "URL",
      description = "With --route53: the URL of another service that has the API of Route 53.")
  private Optional<URI> endpoint = Optional.empty();

  @Option(
      names = "--zone-id",
      split = ",",
      paramLabel = "ID",
      description =
          "With --route53: the ID of the hosted zone, one for each --zone and in the same"
              + " order. You need it for a private zone, and if the account has several public"
              + " zones of the same name.")
  private List<String> ids = List.of();

  @Option(
      names = "--zone",
      required = true,
      split = ",",
      paramLabel = "ZONE",
      description =
          "The zones, separated by commas. Each must exist both in the store and at the"
              + " server.")
  private List<String> zones;

  /// @param name under which the store lists the server; checked here as the store checks it,
  ///   before anything is written
  public Target target(String name) throws IOException {
    if (route53 == server.isPresent() || server.isPresent() != key.isPresent()) {
      throw CommandException.usage(
          "Name the server with --dns-server and --tsig-key, or use --route53.");
    }
    if (!ids.isEmpty() && (!route53 || ids.size() != zones.size())) {
      throw CommandException.usage(
          "--zone-id goes with --route53 and needs one ID for each --zone, in their order.");
    }
    try {
      String valid = new Command.ForgetTarget(name).target();
      return route53
          ? new Route53Target(
              valid,
              Route53Connection.open(DefaultCredentialsProvider.builder().build(), endpoint),
              chosen())
          : new DnsUpdateTarget(
              valid,
              HostPort.parse(server.orElseThrow()).toSocketAddress(),
              TsigKey.read(key.orElseThrow()));
    } catch (IllegalArgumentException invalid) {
      throw CommandException.usage(invalid.getMessage());
    }
  }

  private Map<DomainName, String> chosen() {
    Map<DomainName, String> chosen = new HashMap<>();
    for (int i = 0; i < ids.size(); i++) {
      chosen.put(zones().get(i), ids.get(i));
    }
    return chosen;
  }

  public List<DomainName> zones() {
    return zones.stream().map(DomainName::of).toList();
  }
}
