package dev.holdfast.cli.plan;

import dev.holdfast.server.config.HostPort;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/// The resolvers for the names that plan files have as targets.
public final class ResolverOptions {

  @Option(
      names = "--resolver",
      paramLabel = "HOST[:PORT]",
      converter = NameServer.Address.class,
      description =
          "A recursive resolver for the targets of ALIAS records and of pools of CNAMEs. Repeat"
              + " it to give several, which are tried in order. Default: none, so only targets in"
              + " the store are found.")
  private List<HostPort> resolvers = new ArrayList<>();

  public List<InetSocketAddress> addresses() {
    return resolvers.stream().map(NameServer::resolved).toList();
  }
}
