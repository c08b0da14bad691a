package dev.holdfast.chaos.cluster;

import dev.holdfast.process.ArgumentFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// @param name of the cluster and of its directory
/// @param nodes ids
/// @param jvm further options for the nodes' JVMs
/// @param timeout how long the nodes may take to become ready
/// @param settings lines added to the nodes' configuration files
/// @param traces the directory for the nodes' traces; empty for none
/// @param classes by node, directories of classes that take precedence over the product's
/// @param isProtected whether nodes use TLS and know their clients by certificates
public record ClusterOptions(
    String name,
    List<String> nodes,
    List<String> jvm,
    Duration electionTimeoutMin,
    Duration electionTimeoutMax,
    Duration timeout,
    List<String> settings,
    Optional<Path> traces,
    Map<String, List<Path>> classes,
    boolean isProtected) {

  /// With enough metaspace and code cache for a start: the serial collector pauses a node for a
  /// full collection whenever either fills up.
  private static final List<String> SMALL_JVM =
      List.of(
          "-Xmx256m",
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-XX:CompileThresholdScaling=3",
          "-XX:MetaspaceSize=96m",
          "-XX:ReservedCodeCacheSize=128m");

  /// Three nodes that start fast and use little memory.
  public static ClusterOptions small(String name) {
    return new ClusterOptions(
        name,
        List.of("a", "b", "c"),
        SMALL_JVM,
        Duration.ofMillis(1000),
        Duration.ofMillis(2000),
        Duration.ofSeconds(120),
        List.of(),
        Optional.empty(),
        Map.of(),
        false);
  }

  /// Three nodes with the distribution's settings.
  public static ClusterOptions asDistributed(String name) {
    return small(name).withJvm(ArgumentFiles.NODE.options().orElse(List.of("-XX:+UseG1GC")));
  }

  public ClusterOptions named(String changed) {
    return with(changed, nodes, electionTimeoutMin, electionTimeoutMax);
  }

  public ClusterOptions withNodes(String... ids) {
    return with(name, List.of(ids), electionTimeoutMin, electionTimeoutMax);
  }

  public ClusterOptions withElectionTimeout(Duration min, Duration max) {
    return with(name, nodes, min, max);
  }

  private ClusterOptions with(String called, List<String> ids, Duration min, Duration max) {
    return new ClusterOptions(
        called, ids, jvm, min, max, timeout, settings, traces, classes, isProtected);
  }

  public ClusterOptions withJvm(List<String> options) {
    return with(options, settings, traces, classes, isProtected);
  }

  /// Lets each node write a trace to `directory`, in a file named after the node.
  public ClusterOptions withTraces(Path directory) {
    return with(jvm, settings, Optional.of(directory), classes, isProtected);
  }

  /// Adds a line to each node's configuration file; one that begins with `replication.` or `trace.`
  /// goes to that section.
  public ClusterOptions withSetting(String line) {
    List<String> more = Stream.concat(settings.stream(), Stream.of(line)).toList();
    return with(jvm, more, traces, classes, isProtected);
  }

  /// Puts a directory of modified classes before the product's on a node's class path.
  public ClusterOptions withClasses(String node, Path directory) {
    Map<String, List<Path>> changed = new TreeMap<>(classes);
    changed.merge(
        node,
        List.of(directory),
        (some, more) -> Stream.concat(some.stream(), more.stream()).toList());
    return with(jvm, settings, traces, changed, isProtected);
  }

  /// Gives nodes and clients certificates, as `holdfast up` does.
  public ClusterOptions withTls() {
    return with(jvm, settings, traces, classes, true);
  }

  private ClusterOptions with(
      List<String> options,
      List<String> lines,
      Optional<Path> recorded,
      Map<String, List<Path>> modified,
      boolean protects) {
    return new ClusterOptions(
        name,
        nodes,
        options,
        electionTimeoutMin,
        electionTimeoutMax,
        timeout,
        lines,
        recorded,
        modified,
        protects);
  }
}
