package dev.holdfast.replica;

import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.JavaCommand;
import dev.holdfast.process.Program;
import dev.holdfast.replica.node.RatisReplica;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A node in a process of its own, which a test can kill or pause. It takes the lead.
public final class SeparateNode implements AutoCloseable {

  private final ChildProcess process;

  private SeparateNode(ChildProcess process) {
    this.process = process;
  }

  /// @param config only its cluster, id, directory and member addresses are used
  public static SeparateNode start(ReplicaConfig config) throws IOException {
    List<String> options = new ArrayList<>(JavaCommand.ownOptions(it -> it.startsWith("--")));
    options.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    List<String> arguments =
        new ArrayList<>(
            List.of(config.cluster(), config.node(), config.dataDirectory().toString()));
    config.members().forEach((id, member) -> arguments.add(id + "=" + member.raft()));
    List<String> command = JavaCommand.of(options, SeparateNode.class, arguments);
    return new SeparateNode(Program.of(command).discardOutput().showErrors().start());
  }

  /// Runs until its standard input ends, as it does when the test's process is gone.
  public static void main(String[] arguments) throws IOException {
    Map<String, InetSocketAddress> peers = new TreeMap<>();
    for (String member : List.of(arguments).subList(3, arguments.length)) {
      String[] parts = member.split("[=:]");
      peers.put(parts[0], InetSocketAddress.createUnresolved(parts[1], Integer.parseInt(parts[2])));
    }
    RatisReplica replica =
        Replicas.start(
            ReplicaConfig.of(arguments[0], arguments[1], peers, Path.of(arguments[2]))
                .mayInitialise(true)
                .with(Cluster.LARGE)
                .with(Cluster.TIMING));
    Thread.startVirtualThread(() -> Leaders.among(List.of(replica)));
    while (System.in.read() >= 0) {
      // Ignore the input.
    }
    Runtime.getRuntime().halt(0);
  }

  public void kill() {
    process.kill();
  }

  /// Suspends the process: its sockets stay open, and nothing answers.
  public void pause() throws IOException, InterruptedException {
    process.pause();
  }

  @Override
  public void close() {
    process.kill();
  }
}
