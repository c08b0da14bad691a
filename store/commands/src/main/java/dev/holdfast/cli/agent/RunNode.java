package dev.holdfast.cli.agent;

import dev.holdfast.cli.config.ConfigOptions;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.ErrorReport;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.log.Logging;
import dev.holdfast.replica.LowPriority;
import dev.holdfast.server.Node;
import dev.holdfast.server.config.ConfigLoader;
import dev.holdfast.server.config.NodeConfig;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// Runs one node.
@Command(
    name = "node",
    description = {
      "Runs one node of a cluster until it is stopped.",
      "At SIGHUP, the node reloads its secondaries, private zones, internal networks and proxies"
          + " from the configuration file."
    },
    footer = {
      "  holdfast node --config node-1.yaml",
      "  holdfast node --config node-1.yaml --set dns.threads=2",
      "",
      "node-1.yaml:",
      "  cluster: example",
      "  node: node-1",
      "  data: data",
      "  initialise: true    # for the first start only: initialises an empty data directory",
      "  members:",
      "    - {id: node-1, raft: 127.0.0.1:7231, grpc: 127.0.0.1:7201, dns: 127.0.0.1:7211, http:"
          + " 127.0.0.1:7221}",
      "    - {id: node-2, raft: 127.0.0.1:7232, grpc: 127.0.0.1:7202, dns: 127.0.0.1:7212, http:"
          + " 127.0.0.1:7222}",
      "    - {id: node-3, raft: 127.0.0.1:7233, grpc: 127.0.0.1:7203, dns: 127.0.0.1:7213, http:"
          + " 127.0.0.1:7223}"
    })
public final class RunNode implements Callable<Integer> {

  @Mixin private ConfigOptions options = new ConfigOptions();

  @Override
  public Integer call() {
    // A SIGHUP after the file was read must not get lost, even if the node is still starting.
    Hangup hangup = Hangup.listen();
    ConfigLoader loader = options.loader();
    NodeConfig read = loader.config();
    Logging.apply(read.log());
    // SIGTERM during the start just ends the process: the data on disk is consistent at any
    // moment.
    Node node = start(read);
    LowPriority.lowerMarking();
    node.releaseMemoryAtRest();
    hangup.onEach("reloading the configuration", () -> node.reload(loader.reload()));
    UntilTerminated.run(() -> {
      try (node) {
        node.awaitClosed();
      }
    });
    return ExitCode.DONE.code();
  }

  private static Node start(NodeConfig config) {
    try {
      return Node.start(config);
    } catch (RuntimeException failed) {
      throw new CommandException(
          ExitCode.REFUSED,
          "%s did not start: %s".formatted(config.node(), ErrorReport.chain(failed)),
          failed);
    }
  }
}
