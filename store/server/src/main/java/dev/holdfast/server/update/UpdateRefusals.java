package dev.holdfast.server.update;

import dev.holdfast.contract.TimeMessages;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.RefusedUpdates;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;

/// Counts the updates that this node has refused in the last hour, for each caller and zone.
public final class UpdateRefusals {

  private static final Duration WINDOW = Duration.ofHours(1);

  /// With these limits, a node's status grows by less than 400 KiB.
  static final int MAX_ROWS = 256;

  private static final int MAX_REASON = 500;

  private static final class Row {
    private final TreeMap<Instant, Long> byMinute = new TreeMap<>();
    private final RefusedUpdates.Builder last = RefusedUpdates.newBuilder();

    void expire(Instant now) {
      byMinute.headMap(now.minus(WINDOW)).clear();
    }

    RefusedUpdates message() {
      return last.setCount(byMinute.values().stream().mapToLong(Long::longValue).sum()).build();
    }
  }

  private final InstantSource clock;

  /// The zones of a caller are in the order of their last refusals.
  private final Map<String, SequencedMap<DomainName, Row>> byCaller = new HashMap<>();

  public UpdateRefusals(InstantSource clock) {
    this.clock = clock;
  }

  /// @param name the first name of the update
  synchronized void add(String caller, DomainName zone, DomainName name, UpdateOutcome outcome) {
    Instant now = clock.instant();
    var zones = byCaller.computeIfAbsent(caller, _ -> new LinkedHashMap<>());
    boolean isNew = !zones.containsKey(zone);
    Row row = isNew ? new Row() : zones.get(zone);
    zones.putLast(zone, row);
    row.expire(now);
    row.byMinute.merge(now.truncatedTo(ChronoUnit.MINUTES), 1L, Long::sum);
    row.last
        .setCaller(caller)
        .setName(name.toString())
        .setTime(TimeMessages.message(now))
        .setRcode(outcome.rcode().name())
        .setRule(outcome.rule())
        .setReason(outcome.reason().substring(0, Math.min(outcome.reason().length(), MAX_REASON)));
    if (isNew) {
      trim(now);
    }
  }

  /// The caller with the most zones loses a row, so that one caller cannot hide the others.
  private void trim(Instant now) {
    for (var zones : byCaller.values()) {
      zones.values().forEach(row -> row.expire(now));
      zones.values().removeIf(row -> row.byMinute.isEmpty());
    }
    if (byCaller.values().stream().mapToInt(Map::size).sum() > MAX_ROWS) {
      byCaller.values().stream()
          .max(Comparator.comparingInt(Map::size))
          .orElseThrow()
          .pollFirstEntry();
    }
    byCaller.values().removeIf(Map::isEmpty);
  }

  public synchronized List<RefusedUpdates> recent() {
    trim(clock.instant());
    return byCaller.values().stream()
        .flatMap(zones -> zones.values().stream())
        .map(Row::message)
        .toList();
  }
}
