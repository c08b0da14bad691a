package dev.holdfast.chaos.simulation.sources;

import dev.holdfast.record.DomainName;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Which files each planner has read, and when it has last reported.
final class Readings {
  private static final Duration SILENT_AFTER = Duration.ofMinutes(1);

  /// @param start counts the starts of the planner
  private record Reading(Snapshot files, int start) {}

  private static final class Log {
    private final List<Reading> readings = new ArrayList<>();
    private int starts;

    /// The index of the reading with which the planner was last at rest.
    private int rested;

    private Instant silentAt = Instant.MIN;
  }

  private final World world;
  private final SortedMap<String, Log> logs = new TreeMap<>();

  Readings(World world) {
    this.world = world;
  }

  private Log of(String planner) {
    return logs.computeIfAbsent(planner, _ -> new Log());
  }

  void started(String planner) {
    of(planner).starts++;
  }

  void read(String planner, Snapshot files) {
    Log log = of(planner);
    Reading reading = new Reading(files, log.starts);
    if (log.readings.isEmpty() || !log.readings.getLast().equals(reading)) {
      log.readings.add(reading);
    }
  }

  void rested(String planner) {
    of(planner).rested = of(planner).readings.size() - 1;
  }

  void reported(String planner) {
    of(planner).silentAt = world.now().plus(SILENT_AFTER);
  }

  /// A restored store has no reports, and its knowledge of the planners' files can be of any age.
  void restored() {
    for (Log log : logs.values()) {
      log.silentAt = Instant.MIN;
      log.rested = 0;
    }
  }

  List<String> all(Team team) {
    return logs.keySet().stream()
        .filter(it -> lately(it).anyMatch(files -> files.team().equals(team)))
        .toList();
  }

  List<String> reporting(Team team) {
    return all(team).stream().filter(it -> of(it).silentAt.isAfter(world.now())).toList();
  }

  /// The files that the store can take for the planner's: those of its last rest, and all later
  /// ones.
  Stream<Snapshot> lately(String planner) {
    return of(planner).readings.stream().skip(of(planner).rested).map(Reading::files);
  }

  /// Whether the planner has read `to` after `from`. With git, no restart may lie in between.
  boolean hasLeft(String planner, Snapshot from, Snapshot to, DomainName zone) {
    Set<Integer> starts = new HashSet<>();
    for (Reading reading : of(planner).readings) {
      int start = from.team().usesGit() ? reading.start : 0;
      if (reading.files.looksLike(from, zone)) {
        starts.add(start);
      } else if (reading.files.looksLike(to, zone) && starts.contains(start)) {
        return true;
      }
    }
    return false;
  }
}
