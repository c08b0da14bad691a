package dev.holdfast.chaos.run;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.holdfast.chaos.answer.Stopwatch;
import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.ClusterException;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.fault.node.LeadershipTransfers;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.NodeReport;
import dev.holdfast.v1.StatusRequest;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;

/// The traces of nodes that keep running from one segment to the next.
///
/// A node writes at its own position in a file that it holds open. So a trace can be moved away and
/// emptied: it becomes a sparse file, which takes disk space only for the later records.
///
/// The check of the consensus begins with nodes that have just started, and know no leader. A node
/// that enters a new term is in the same situation. So a segment begins with a leadership transfer,
/// and [#excerpt] replaces each node's records before that term by a start record with the log that
/// they had led to.
final class OpenTraces {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  private final Cluster cluster;
  private final Path configured;
  private final Path moved;

  /// By node, where the records of this segment begin.
  private final Map<String, Long> offsets = new HashMap<>();

  private long oldTerm;

  /// @param configured the directory in which a starting node opens its traces
  OpenTraces(Cluster cluster, Path configured) throws IOException {
    this.cluster = cluster;
    this.configured = configured;
    this.moved = cluster.createDirectory("open-traces");
  }

  /// Frees the disk space of all records so far.
  void discard() throws IOException {
    for (NodeProcess node : cluster.nodes()) {
      empty(node.id() + ".jsonl");
      offsets.put(node.id(), empty(node.id() + ConsensusRecords.SUFFIX));
    }
  }

  /// @return the size that the file had
  private long empty(String name) throws IOException {
    Path file = moved.resolve(name);
    if (!Files.exists(file)) {
      Files.move(configured.resolve(name), file, StandardCopyOption.ATOMIC_MOVE);
    }
    long size = Files.size(file);
    Files.write(file, new byte[0]);
    return size;
  }

  /// Transfers the leadership. All nodes must have applied a change since [#discard], so that their
  /// traces show their logs.
  void beginTerm(HoldfastClient operator) throws InterruptedException {
    oldTerm = terms(operator).max().orElseThrow();
    Stopwatch waiting = Stopwatch.start();
    for (int turn = 0; terms(operator).anyMatch(term -> term <= oldTerm); turn++) {
      if (waiting.elapsed().compareTo(ClusterRun.BOUND) > 0) {
        throw new ClusterException(
            "no leadership transfer has ended term %d within %d s"
                .formatted(oldTerm, ClusterRun.BOUND.toSeconds()));
      }
      if (terms(operator).allMatch(term -> term <= oldTerm)) {
        LeadershipTransfers.transfer(
            operator, cluster.nodes().get(turn % cluster.nodes().size()).id());
      }
      Thread.sleep(POLL_INTERVAL);
    }
  }

  private LongStream terms(HoldfastClient operator) {
    return cluster.nodes().stream()
        .map(node ->
            operator.cluster().report(node.grpcAddress(), StatusRequest.getDefaultInstance()))
        .mapToLong(report -> report instanceof NodeReport.Answered it ? it.status().getTerm() : 0);
  }

  /// Writes each node's records of the consensus since [#beginTerm] into a new directory.
  Path writeExcerpts(Path directory) throws IOException {
    Files.createDirectory(directory);
    List<String> voters = cluster.nodes().stream().map(NodeProcess::id).toList();
    for (String node : voters) {
      String name = node + ConsensusRecords.SUFFIX;
      List<String> lines =
          excerpt(wholeLines(moved.resolve(name), offsets.get(node)), node, voters, oldTerm);
      // The restart after the last segment begins another file.
      if (Files.exists(configured.resolve(name))) {
        lines.addAll(wholeLines(configured.resolve(name), 0));
      }
      Files.write(directory.resolve(name), lines);
    }
    return directory;
  }

  private static List<String> wholeLines(Path file, long offset) throws IOException {
    try (SeekableByteChannel channel = Files.newByteChannel(file)) {
      byte[] bytes = Channels.newInputStream(channel.position(offset)).readAllBytes();
      // A line that was written just before the file was emptied has become zeros.
      String text = new String(bytes, StandardCharsets.UTF_8).replace("\0", "");
      return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
    }
  }

  /// The records from the first term after `oldTerm` on, behind a start record.
  ///
  /// @throws ClusterException if the records lack that term, or the progress before it
  static List<String> excerpt(List<String> lines, String node, List<String> voters, long oldTerm) {
    Optional<JsonObject> progress = Optional.empty();
    for (int i = 0; i < lines.size(); i++) {
      JsonObject record = JsonParser.parseString(lines.get(i)).getAsJsonObject();
      String kind = record.get("record").getAsString();
      if (kind.equals("progress")) {
        progress = Optional.of(record);
      } else if (kind.equals("vote") && record.get("term").getAsLong() > oldTerm) {
        if (progress.isEmpty()) {
          break;
        }
        List<String> excerpt = new ArrayList<>(lines.subList(i, lines.size()));
        excerpt.addFirst(start(progress.get(), node, voters, oldTerm));
        return excerpt;
      }
    }
    throw new ClusterException(
        "the trace of node %s does not show the end of term %d".formatted(node, oldTerm));
  }

  private static String start(JsonObject progress, String node, List<String> voters, long term) {
    return """
    {"record":"start","at":%s,"format":1,"node":"%s","term":%d,"vote":"",\
    "log":[{"term":%s,"index":%s}],"applied":%s,"voters":%s,"learners":[]}\
    """
        .formatted(
            progress.get("at"),
            node,
            term,
            progress.get("last_term"),
            progress.get("last"),
            progress.get("committed"),
            new Gson().toJson(voters));
  }
}
