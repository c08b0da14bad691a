package dev.holdfast.cli.local;

import dev.holdfast.cli.Main;
import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.JavaCommand;
import dev.holdfast.process.Program;
import dev.holdfast.server.Node;
import dev.holdfast.server.config.NodeConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// The nodes of a warm-up, in a JVM of their own that records its classes for the nodes' cache.
///
/// A node keeps its whole AOT cache in memory, so the classes of clients, planners and commands
/// must stay out of this JVM.
final class RecordedNodes implements AutoCloseable {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private final ChildProcess process;

  /// Starts the JVM with the options of this one, which the launcher has set up for recording.
  ///
  /// @param record the file that the JVM writes when it ends
  RecordedNodes(List<Path> configs, Path record, Path log) throws IOException {
    List<String> options = new ArrayList<>(JavaCommand.ownOptions(_ -> true));
    options.add("-XX:AOTConfiguration=" + record);
    List<String> files = configs.stream().map(Path::toString).toList();
    process =
        Program.of(JavaCommand.of(options, RecordedNodes.class, files))
            // These variables would override the configuration, even the data directory.
            .withoutVariables(name -> name.startsWith("HOLDFAST_"))
            .logTo(log)
            .start();
  }

  /// Runs a node for each file until the standard input ends, so the nodes never outlive the
  /// warm-up. The first node starts last, and through the real command.
  public static void main(String... configs) {
    Thread.ofPlatform().daemon().start(RecordedNodes::exitAtEndOfInput);
    try {
      for (int other = 1; other < configs.length; other++) {
        Node.start(NodeConfig.load(Path.of(configs[other])));
      }
    } catch (RuntimeException failed) {
      System.err.println(failed);
      System.exit(1);
    }
    Main.main("node", "--config", configs[0]);
  }

  private static void exitAtEndOfInput() {
    try {
      System.in.readAllBytes();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    System.exit(0);
  }

  /// Waits until the first node listens at `port`.
  void awaitStart(int port) throws IOException, InterruptedException {
    while (!process.endsWithin(POLL_INTERVAL)) {
      if (listens(port)) {
        return;
      }
    }
    throw failure();
  }

  private static boolean listens(int port) throws IOException {
    try (Socket _ = new Socket(InetAddress.ofLiteral("127.0.0.1"), port)) {
      return true;
    } catch (ConnectException _) {
      return false;
    }
  }

  /// Stops the nodes, and waits until the JVM has written its record.
  void finish() throws IOException, InterruptedException {
    process.input().close();
    if (process.waitFor() != 0) {
      throw failure();
    }
  }

  private IOException failure() throws IOException {
    return new IOException(
        "the nodes of the warm-up ended with exit code %d: %s"
            .formatted(process.exitCode(), process.printed()));
  }

  @Override
  public void close() {
    process.kill();
  }
}
