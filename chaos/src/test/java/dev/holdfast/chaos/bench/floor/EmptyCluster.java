package dev.holdfast.chaos.bench.floor;

import static org.awaitility.Awaitility.await;

import dev.holdfast.chaos.cluster.TemporaryFolder;
import dev.holdfast.chaos.etcd.EtcdTarget;
import dev.holdfast.cli.load.Result;
import dev.holdfast.cli.load.Work;
import dev.holdfast.testing.FreePorts;
import dev.holdfast.testing.ServerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Three processes of [EmptyNode] on loopback, with their logs in a temporary folder.
final class EmptyCluster implements AutoCloseable {

  private static final int NODES = 3;

  /// The options of the launcher that change a node's speed or memory.
  private static final String JVM =
      """
      --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
      -XX:+UseCompactObjectHeaders -XX:+UseG1GC -XX:MaxNewSize=96m -XX:GCTimeRatio=2
      -XX:+UnlockExperimentalVMOptions -XX:G1ExpandByPercentOfAvailable=0 -XX:-G1UseAdaptiveIHOP
      -XX:InitiatingHeapOccupancyPercent=70 -XX:MinHeapFreeRatio=10 -XX:MaxHeapFreeRatio=30
      -XX:MaxTenuringThreshold=1 -XX:+UseTransparentHugePages
      -XX:MaxInlineLevel=4 -XX:FreqInlineSize=50 -XX:InlineSmallCode=500 -XX:CICompilerCount=6\
      """;

  private final TemporaryFolder folder = TemporaryFolder.create("ratis-");
  private final List<Integer> ports = freePorts();
  private final List<ServerProcess> nodes = new ArrayList<>();

  EmptyCluster() throws IOException {
    List<String> raftPorts = freePorts().stream().map(String::valueOf).toList();
    for (int node = 0; node < NODES; node++) {
      List<String> command = new ArrayList<>();
      command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
      command.addAll(List.of(JVM.split("\\s+")));
      command.addAll(
          List.of("-cp", System.getProperty("java.class.path"), EmptyNode.class.getName()));
      command.addAll(
          List.of("" + node, folder.path().resolve("n" + node).toString(), "" + ports.get(node)));
      command.addAll(raftPorts);
      nodes.add(ServerProcess.start(command, folder.path().resolve(node + ".log")));
    }
  }

  private static List<Integer> freePorts() {
    return Stream.generate(FreePorts::next).limit(NODES).toList();
  }

  /// Waits until a node accepts a put, and returns its address.
  String awaitLeader() {
    return await()
        .atMost(Duration.ofSeconds(90))
        .until(
            () ->
                ports.stream()
                    .map(port -> "127.0.0.1:" + port)
                    .filter(EmptyCluster::accepts)
                    .findFirst(),
            Optional::isPresent)
        .orElseThrow();
  }

  static boolean accepts(String address) {
    try (EtcdTarget target = new EtcdTarget(address, 1, Duration.ofSeconds(5))) {
      return target.call(Work.WRITE, 0, "") == Result.DONE;
    }
  }

  List<Long> pids() {
    return nodes.stream().map(node -> node.process().pid()).toList();
  }

  void stopAllBut(String address) {
    for (int node = 0; node < NODES; node++) {
      if (!address.endsWith(":" + ports.get(node))) {
        nodes.get(node).close();
      }
    }
  }

  @Override
  public void close() {
    nodes.forEach(ServerProcess::close);
    folder.delete();
  }
}
