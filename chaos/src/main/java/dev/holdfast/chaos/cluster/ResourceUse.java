package dev.holdfast.chaos.cluster;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The resources that a running node holds.
///
/// @param heapBytes after a full collection
/// @param diskBytes all files in the data directory
/// @param auditLogBytes the part of `diskBytes` that the audit log takes
public record ResourceUse(
    long heapBytes,
    long residentBytes,
    long threads,
    long fileDescriptors,
    long diskBytes,
    long auditLogBytes) {

  /// With the first option, SIGQUIT makes the JVM collect all garbage and log a class histogram,
  /// which needs no tool of a JDK. The others make the whole heap resident from the start, so that
  /// resident memory grows only with memory outside the heap.
  public static final List<String> JVM_OPTIONS =
      List.of("-XX:+PrintClassHistogram", "-XX:InitialRAMPercentage=100", "-XX:+AlwaysPreTouch");

  /// The last line of a histogram has the number of objects and their bytes.
  private static final Pattern TOTAL = Pattern.compile("(?m)^Total +\\d+ +(\\d+)\\R");

  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  /// Measures a node that runs with [#JVM_OPTIONS].
  public static ResourceUse of(NodeProcess node) throws IOException, InterruptedException {
    return new ResourceUse(
        liveHeapBytes(node),
        ProcessStatus.residentBytes(node.pid()),
        ProcessStatus.threads(node.pid()),
        ProcessStatus.fileDescriptors(node.pid()),
        bytes(node.dataDirectory().toFile()),
        bytes(node.dataDirectory().resolve("journal").toFile()));
  }

  private static long liveHeapBytes(NodeProcess node) throws IOException, InterruptedException {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    try (InputStream log = Files.newInputStream(node.logFile())) {
      log.skipNBytes(Files.size(node.logFile()));
      node.signal("QUIT");
      StringBuilder printed = new StringBuilder();
      while (System.nanoTime() < deadline) {
        Thread.sleep(POLL_INTERVAL);
        printed.append(new String(log.readAllBytes(), StandardCharsets.ISO_8859_1));
        Matcher total = TOTAL.matcher(printed);
        if (total.find()) {
          return Long.parseLong(total.group(1));
        }
      }
    }
    throw new ClusterException(
        "node %s has logged no class histogram within %d s%n%s"
            .formatted(node.id(), TIMEOUT.toSeconds(), node.tail()));
  }

  /// [File] counts a file that the node deletes meanwhile as empty, where [Files] would fail.
  private static long bytes(File file) {
    File[] children = file.listFiles();
    return children == null
        ? file.length()
        : Stream.of(children).mapToLong(ResourceUse::bytes).sum();
  }
}
