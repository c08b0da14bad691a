package dev.holdfast.cli.importing;

import dev.holdfast.agents.outside.TsigKey;
import dev.holdfast.agents.primary.PrimaryServer;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.server.config.HostPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/// The primary server to take zones from.
public final class PrimaryOptions {

  private static final String DNS_PORT = ":53";

  @Option(
      names = "--from",
      paramLabel = "HOST[:PORT]",
      description =
          "The primary DNS server from which the zone is read by a zone transfer (AXFR). The"
              + " default port is 53. An IPv6 address with a port needs brackets, as in"
              + " [2001:db8::53]:5353.")
  private Optional<String> server = Optional.empty();

  @Option(
      names = "--tsig",
      paramLabel = "FILE",
      description =
          "The file with the TSIG key for the zone transfer, in the format that"
              + " 'tsig-keygen' prints.")
  private Optional<Path> key = Optional.empty();

  Optional<PrimaryServer> primary() throws IOException {
    if (server.isEmpty()) {
      if (key.isPresent()) {
        throw CommandException.usage("--tsig needs --from.");
      }
      return Optional.empty();
    }
    try {
      Optional<TsigKey> tsig =
          key.isPresent() ? Optional.of(TsigKey.read(key.get())) : Optional.empty();
      return Optional.of(new PrimaryServer(address(server.get()), tsig));
    } catch (IllegalArgumentException invalid) {
      throw CommandException.usage(invalid.getMessage());
    }
  }

  public PrimaryServer required() throws IOException {
    return primary()
        .orElseThrow(() -> CommandException.usage("Name the zone's primary server with --from."));
  }

  private static InetSocketAddress address(String text) {
    boolean hasPort = text.matches("(\\[.*]|[^:]*):[0-9]+");
    InetSocketAddress address = HostPort.parse(hasPort ? text : text + DNS_PORT).toSocketAddress();
    if (address.isUnresolved()) {
      throw CommandException.usage("The host %s is unknown.".formatted(address.getHostString()));
    }
    return address;
  }
}
