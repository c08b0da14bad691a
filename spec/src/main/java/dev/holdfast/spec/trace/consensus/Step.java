package dev.holdfast.spec.trace.consensus;

import dev.holdfast.spec.trace.Tla;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// A step of a node, or several that were folded into one record.
///
/// @param record the number of the record that has it; -1 for a step that others' records show
sealed interface Step {

  int record();

  /// In the syntax of `ConsensusTrace.tla`.
  String tla();

  /// The last entry that a leader applied when these nodes held it.
  record Held(long index, Set<String> by) {
    String tla() {
      return "[index |-> %d, by |-> %s]".formatted(index, names(by));
    }
  }

  /// A read, or several with the same voters.
  record Read(long from, long missing, Set<String> by) {
    String tla() {
      return "[from |-> %d, missing |-> %d, by |-> %s]".formatted(from, missing, names(by));
    }
  }

  record Vote(int record, long term, String candidate) implements Step {
    @Override
    public String tla() {
      return row("vote", term, Map.of("candidate", Tla.string(candidate)));
    }
  }

  record Elected(int record, long term) implements Step {
    @Override
    public String tla() {
      return row("leader", term, Map.of());
    }
  }

  record Snapshot(int record, long term, LogEnd end) implements Step {
    @Override
    public String tla() {
      return row("snapshot", term, position(end));
    }
  }

  /// A start, with what the node found on its disk.
  record Start(int record, long term, String candidate, LogEnd end, long committed)
      implements Step {
    @Override
    public String tla() {
      Map<String, String> fields = position(end);
      fields.put("candidate", Tla.string(candidate));
      fields.put("committed", Long.toString(committed));
      return row("start", term, fields);
    }
  }

  /// @param before the end of the log when this begins
  record Progress(
      int record,
      long term,
      String leader,
      long before,
      LogEnd end,
      long synced,
      long committed,
      long durable,
      List<Held> held,
      List<Read> reads,
      List<Long> refused)
      implements Step {

    Progress synced(long more) {
      return new Progress(
          record,
          term,
          leader,
          before,
          end,
          Math.max(synced, Math.min(more, end.index())),
          committed,
          durable,
          held,
          reads,
          refused);
    }

    @Override
    public String tla() {
      Map<String, String> fields = position(end);
      fields.put("leader", Tla.string(leader));
      fields.put("before", Long.toString(before));
      fields.put("synced", Long.toString(synced));
      fields.put("committed", Long.toString(committed));
      fields.put("durable", Long.toString(durable));
      fields.put("held", Tla.set(held.stream().map(Held::tla).toList()));
      fields.put("reads", Tla.set(reads.stream().map(Read::tla).toList()));
      fields.put("refused", Tla.set(refused));
      return row("progress", term, fields);
    }
  }

  private static Map<String, String> position(LogEnd end) {
    Map<String, String> fields = new LinkedHashMap<>();
    fields.put("last", Long.toString(end.index()));
    fields.put("lastTerm", Long.toString(end.term()));
    return fields;
  }

  private static String row(String action, long term, Map<String, String> more) {
    Map<String, String> fields = new LinkedHashMap<>();
    fields.put("do", Tla.string(action));
    fields.put("term", Long.toString(term));
    fields.putAll(more);
    return Tla.record(fields);
  }

  static String names(Collection<String> names) {
    return Tla.set(names.stream().sorted().map(Tla::string).toList());
  }
}
