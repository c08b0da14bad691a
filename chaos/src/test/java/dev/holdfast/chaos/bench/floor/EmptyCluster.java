package dev.holdfast.chaos.bench.floor;

import static org.awaitility.Awaitility.await;

import dev.holdfast.chaos.cluster.TemporaryDirectory;
import dev.holdfast.chaos.etcd.EtcdTarget;
import dev.holdfast.cli.load.Result;
import dev.holdfast.cli.load.Work;
import dev.holdfast.lab.FreePorts;
import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.JavaCommand;
import dev.holdfast.process.Program;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Three processes of [EmptyNode] on loopback, with their logs in a temporary directory.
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

  private final TemporaryDirectory directory = TemporaryDirectory.create("ratis-");
  private final List<Integer> ports = freePorts();
  private final List<ChildProcess> nodes = new ArrayList<>();

  EmptyCluster() throws IOException {
    List<String> raftPorts = freePorts().stream().map(String::valueOf).toList();
    for (int node = 0; node < NODES; node++) {
      List<String> arguments =
          new ArrayList<>(
              List.of(
                  "" + node,
                  directory.path().resolve("n" + node).toString(),
                  "" + ports.get(node)));
      arguments.addAll(raftPorts);
      List<String> command = JavaCommand.of(List.of(JVM.split("\\s+")), EmptyNode.class, arguments);
      nodes.add(Program.of(command).logTo(directory.path().resolve(node + ".log")).start());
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
    return nodes.stream().map(ChildProcess::pid).toList();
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
    nodes.forEach(ChildProcess::close);
    directory.delete();
  }
}
