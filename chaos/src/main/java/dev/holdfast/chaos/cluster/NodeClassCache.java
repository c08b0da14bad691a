package dev.holdfast.chaos.cluster;

import dev.holdfast.client.HoldfastClient;
import java.io.File;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes the AOT cache of the integration tests. They start dozens of nodes, and with it a start
/// takes a third less time.
final class NodeClassCache {

  private static final String CLASS_PATH = "java.class.path";

  /// A node writes the cache while it stops, which takes much longer on a busy machine.
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private NodeClassCache() {}

  /// @param files the cache to write, and the jar of the module whose tests use it
  public static void main(String... files) throws InterruptedException {
    // The JVM makes caches of jars only.
    String jars =
        Stream.concat(
                Stream.of(files[1]),
                Stream.of(System.getProperty(CLASS_PATH).split(File.pathSeparator))
                    .filter(entry -> entry.endsWith(".jar")))
            .collect(Collectors.joining(File.pathSeparator));
    System.setProperty(CLASS_PATH, jars);
    ClusterOptions options = ClusterOptions.small("classes").withNodes("a");
    List<String> jvm =
        Stream.concat(options.jvm().stream(), Stream.of("-XX:AOTCacheOutput=" + files[0])).toList();
    try (Cluster cluster = Cluster.start(options.withJvm(jvm));
        HoldfastClient client = cluster.client("classes")) {
      client.zones().create(EmptyZone.named("classes.example."));
      NodeProcess node = cluster.nodes().getFirst();
      ProcessHandle.of(node.pid()).orElseThrow().destroy();
      node.awaitExit(TIMEOUT);
    }
  }
}
