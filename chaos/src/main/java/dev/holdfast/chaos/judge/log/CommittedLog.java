package dev.holdfast.chaos.judge.log;

import dev.holdfast.chaos.judge.RuleViolation;
import dev.holdfast.protocol.state.State;
import dev.holdfast.replica.codec.LogEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// The entries that a majority of the nodes holds, in order, and the faults of the nodes' logs.
///
/// The log of a node that continued from a snapshot begins later or has a gap, and does not count
/// for the missing part. A node that is behind may hold entries that no other node has and that
/// Raft would remove; a node that holds a later entry of the same log may not. A snapshot replaces
/// such entries too, but they stay in the archive, where they end the part before the gap.
///
/// @param entries with and without commands, by index, from the one after `start`
public record CommittedLog(
    Checkpoint start, NavigableMap<Long, LogEntry> entries, List<RuleViolation> disagreements) {

  private static final String AGREE = "logs agree";

  /// @param dataDirectories by node, of all nodes of the cluster, which have stopped
  /// @param archive log files that nodes have deleted, and those of removed nodes
  public static CommittedLog of(Map<String, Path> dataDirectories, LogArchive archive)
      throws IOException {
    return after(Checkpoint.BEGINNING, dataDirectories, archive);
  }

  /// The part of the log that follows a checkpoint.
  public static CommittedLog after(
      Checkpoint start, Map<String, Path> dataDirectories, LogArchive archive) throws IOException {
    List<NodeLog> logs = new ArrayList<>();
    for (Map.Entry<String, Path> node : new TreeMap<>(dataDirectories).entrySet()) {
      logs.add(NodeLog.of(node.getKey(), node.getValue(), archive.of(node.getKey())));
    }
    for (String gone : archive.nodes()) {
      if (!dataDirectories.containsKey(gone)) {
        logs.add(NodeLog.ofGone(gone, archive.of(gone)));
      }
    }
    return after(start, logs);
  }

  public static CommittedLog of(List<NodeLog> logs) {
    return after(Checkpoint.BEGINNING, logs);
  }

  public static CommittedLog after(Checkpoint start, List<NodeLog> logs) {
    NavigableMap<Long, RaftEntry> agreed = agreed(logs, start.index());
    List<RuleViolation> violations = new ArrayList<>();
    if (!agreed.containsKey(start.index() + 1)) {
      violations.add(
          new RuleViolation(
              AGREE,
              "the log cannot be replayed: no node has its beginning; have nodes keep all of it",
              logs.stream().map(CommittedLog::extent).toList()));
    }
    logs.forEach(log -> compare(log, agreed, violations));
    NavigableMap<Long, LogEntry> entries = new TreeMap<>();
    agreed.forEach((index, entry) -> entries.put(index, decoded(entry)));
    return new CommittedLog(start, entries, violations);
  }

  /// Replays the entries up to `index`, or all entries if the log ends before it.
  public Checkpoint checkpointAt(long index) {
    NavigableMap<Long, LogEntry> before = entries.headMap(index, true);
    State state = Replay.of(new CommittedLog(start, before, List.of()), new Replay.Audience() {});
    return new Checkpoint(before.isEmpty() ? start.index() : before.lastKey(), state);
  }

  private static LogEntry decoded(RaftEntry entry) {
    return entry.command().isEmpty()
        ? new LogEntry(Instant.EPOCH, List.of())
        : LogEntry.decode(entry.command().asReadOnlyByteBuffer());
  }

  /// The entries that more than half of the nodes with that part of the log hold, up to the first
  /// index without any.
  private static NavigableMap<Long, RaftEntry> agreed(List<NodeLog> logs, long after) {
    NavigableMap<Long, RaftEntry> agreed = new TreeMap<>();
    long first =
        logs.stream()
            .filter(log -> !log.entries().isEmpty())
            .mapToLong(log -> log.entries().firstKey())
            .min()
            .orElse(0);
    for (long index = Math.max(first, after + 1); ; index++) {
      RaftEntry most = most(logs, index);
      if (most == null) {
        return agreed;
      }
      agreed.put(index, most);
    }
  }

  private static RaftEntry most(List<NodeLog> logs, long index) {
    long asked = logs.stream().filter(log -> log.hasSay(index)).count();
    for (NodeLog log : logs) {
      RaftEntry entry = log.entries().get(index);
      if (entry != null && 2 * holders(logs, entry) > asked) {
        return entry;
      }
    }
    return null;
  }

  private static long holders(List<NodeLog> logs, RaftEntry entry) {
    return logs.stream()
        .map(log -> log.entries().get(entry.index()))
        .filter(held -> held != null && held.isSameAs(entry))
        .count();
  }

  private static void compare(
      NodeLog log, NavigableMap<Long, RaftEntry> agreed, List<RuleViolation> violations) {
    RaftEntry differing = null;
    for (RaftEntry entry : log.entries().values()) {
      RaftEntry other = agreed.get(entry.index());
      if (other == null) {
        continue;
      }
      if (differing != null && wasReplacedBySnapshot(differing, log, entry)) {
        differing = null;
      }
      if (!other.isSameAs(entry) && differing == null) {
        differing = entry;
      } else if (differing != null && other.isSameAs(entry)) {
        violations.add(
            new RuleViolation(
                AGREE,
                "node %s holds another entry at index %d than the others, and the same at %d"
                    .formatted(log.node(), differing.index(), entry.index()),
                List.of(
                    "term %d at node %s".formatted(differing.term(), log.node()),
                    "term %d at the others".formatted(agreed.get(differing.index()).term()))));
        return;
      }
    }
  }

  /// Whether `next` begins the log anew, so that `earlier` may never have been committed. It was
  /// committed if both have the same term, because one leader has then written both.
  private static boolean wasReplacedBySnapshot(RaftEntry earlier, NodeLog log, RaftEntry next) {
    return !log.entries().containsKey(next.index() - 1) && earlier.term() != next.term();
  }

  private static String extent(NodeLog log) {
    return log.entries().isEmpty()
        ? "node %s: nothing".formatted(log.node())
        : "node %s: %d to %d"
            .formatted(log.node(), log.entries().firstKey(), log.entries().lastKey());
  }
}
