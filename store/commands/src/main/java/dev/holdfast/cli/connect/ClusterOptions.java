package dev.holdfast.cli.connect;

import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Durations;
import dev.holdfast.cli.console.UserName;
import dev.holdfast.cli.running.DataDirectory;
import dev.holdfast.client.ClientOptions;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.server.config.HostPort;
import io.grpc.ClientInterceptor;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Options that select the cluster, the caller and the timeout.
public final class ClusterOptions {

  private static final Duration MAX_TRY = Duration.ofSeconds(3);

  @Option(
      names = "--server",
      split = ",",
      paramLabel = "HOST:PORT",
      description = {
        "The gRPC addresses of nodes, separated by commas. One node that answers is"
            + " enough, because it reports the addresses of the others.",
        "Default: $HOLDFAST_SERVERS; if that is not set, the cluster that 'holdfast up'"
            + " runs in the data directory; otherwise "
            + Servers.DEFAULT_ADDRESS
            + "."
      })
  private List<String> servers = new ArrayList<>();

  @Option(
      names = {"--data", "--data-dir"},
      paramLabel = "DIR",
      description = {
        "The data directory of a cluster that 'holdfast up' has started. The command reads"
            + " that cluster's addresses and certificates from it.",
        DataDirectory.DEFAULT_HELP
      })
  private Path data = DataDirectory.standard().path();

  @Mixin private CredentialOptions credentials = new CredentialOptions();

  @Option(
      names = "--caller",
      paramLabel = "NAME",
      description = {
        "Your name (principal) in the audit log. A certificate or token takes precedence over"
            + " this name.",
        "Default: $HOLDFAST_CALLER, or your user name on this machine."
      })
  private String caller = System.getenv().getOrDefault("HOLDFAST_CALLER", UserName.ofThisProcess());

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      converter = Durations.Positive.class,
      description =
          "How long to keep trying each call to the cluster, such as 30s or 2m. Default:" + " 10s.")
  private Duration timeout = Duration.ofSeconds(10);

  /// A client, which has not called anyone yet.
  HoldfastClient connect(Servers found, List<ClientInterceptor> interceptors) throws IOException {
    return connect(found, interceptors, UnaryOperator.identity());
  }

  /// @param changing the options the client would have
  HoldfastClient connect(
      Servers found, List<ClientInterceptor> interceptors, UnaryOperator<ClientOptions> changing)
      throws IOException {
    try {
      // The client would find an invalid host name only at its first call.
      found.addresses().forEach(HostPort::parse);
      Duration firstTry = timeout.compareTo(MAX_TRY) < 0 ? timeout : MAX_TRY;
      return HoldfastClient.connect(
          found.addresses(),
          changing.apply(
              new ClientOptions(
                  caller,
                  timeout,
                  firstTry,
                  credentials.credentials(found.home(), System.getenv()))),
          interceptors);
    } catch (IllegalArgumentException unusable) {
      throw CommandException.usage("%s (from %s)".formatted(unusable.getMessage(), found.origin()));
    }
  }

  /// Whether nodes are called in TLS.
  boolean isProtected(Servers found) throws IOException {
    return credentials.credentials(found.home(), System.getenv()).tls().isPresent();
  }

  Duration timeout() {
    return timeout;
  }

  String caller() {
    return caller;
  }

  Servers servers() throws IOException {
    return Servers.find(servers, System.getenv(), DataDirectory.of(data));
  }
}
