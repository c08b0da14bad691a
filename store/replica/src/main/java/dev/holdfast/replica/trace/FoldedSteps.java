package dev.holdfast.replica.trace;

import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Folds the steps of a node under one leader into one record.
///
/// Indices that only grow are recorded as they are at the end. Of steps that a fault could make
/// invalid one by one, each different kind is kept: the sets of nodes that held an entry when it
/// was committed, and the sets of voters that confirmed a read.
final class FoldedSteps {

  /// Reads that the same voters confirmed.
  ///
  /// @param from the lowest index of one
  /// @param missing the most committed entries that one lacked
  private record Reads(long from, long missing) {
    Reads and(Reads more) {
      return new Reads(Math.min(from, more.from), Math.max(missing, more.missing));
    }
  }

  private final long term;
  private final String leader;
  private final LogEnds before;
  private final long durableBefore;

  /// The last entry that each set held. Members that count for it count for earlier ones too.
  private final Map<Set<String>, Long> holders = new LinkedHashMap<>();

  private final Map<Set<String>, Reads> reads = new LinkedHashMap<>();
  private final Map<String, Long> refused = new TreeMap<>();
  private LogEnds ends;
  private long durable;

  private FoldedSteps(long term, String leader, LogEnds ends, long durable) {
    this.term = term;
    this.leader = leader;
    this.before = ends;
    this.ends = ends;
    this.durableBefore = durable;
    this.durable = durable;
  }

  static FoldedSteps begin(long term, LogEnds ends, long durable) {
    return new FoldedSteps(term, "", ends, durable);
  }

  /// The next one.
  ///
  /// @param leader empty where none is known
  FoldedSteps next(long term, String leader) {
    return new FoldedSteps(term, leader, ends, durable);
  }

  long term() {
    return term;
  }

  String leader() {
    return leader;
  }

  void reach(LogEnds seen) {
    ends = ends.and(seen);
  }

  void durable(long index) {
    durable = Math.max(durable, index);
  }

  void committed(long index, Set<String> by) {
    holders.merge(new TreeSet<>(by), index, Math::max);
  }

  void read(long index, long missing, Set<String> answered) {
    reads.merge(new TreeSet<>(answered), new Reads(index, missing), Reads::and);
  }

  /// Keeps the newest term of each leader: an older one is refused the more.
  void refused(long sent, String by) {
    refused.merge(by, sent, Math::max);
  }

  boolean isEmpty() {
    return ends.equals(before)
        && durable == durableBefore
        && holders.isEmpty()
        && reads.isEmpty()
        && refused.isEmpty();
  }

  void write(JsonWriter json) throws IOException {
    json.name("term").value(term);
    json.name("leader").value(leader);
    json.name("last_term").value(ends.last().term());
    json.name("last").value(ends.last().index());
    json.name("synced").value(ends.synced());
    json.name("committed").value(ends.committed());
    json.name("durable").value(durable);
    json.name("commits").beginArray();
    for (Map.Entry<Set<String>, Long> each : holders.entrySet()) {
      json.beginObject();
      json.name("index").value(each.getValue());
      names(json.name("held_by"), each.getKey());
      json.endObject();
    }
    json.endArray();
    json.name("reads").beginArray();
    for (Map.Entry<Set<String>, Reads> each : reads.entrySet()) {
      json.beginObject();
      json.name("index").value(each.getValue().from());
      json.name("missing").value(each.getValue().missing());
      names(json.name("confirmed_by"), each.getKey());
      json.endObject();
    }
    json.endArray();
    json.name("refused").beginArray();
    for (Map.Entry<String, Long> each : refused.entrySet()) {
      json.beginObject();
      json.name("leader").value(each.getKey());
      json.name("term").value(each.getValue());
      json.endObject();
    }
    json.endArray();
  }

  static void names(JsonWriter json, Collection<String> names) throws IOException {
    json.beginArray();
    for (String name : names) {
      json.value(name);
    }
    json.endArray();
  }
}
