package dev.holdfast.spec.trace;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// The state so far, as needed to convert the next event to rows. It checks nothing: if it is
/// wrong, the row is wrong too, and TLC rejects it.
final class TraceContext {

  /// The default number of kept contents: `HistoryLength` of the specification.
  static final long HISTORY = 10;

  /// The settings and known data of a zone.
  static final class Zone {
    boolean exists;
    long floor;
    boolean frozen;
    long limit = HISTORY;
    long leastAddresses;
    final Map<Integer, Long> leastAt = new TreeMap<>();

    /// Whether a command can treat both zones as one.
    boolean agreesWith(Zone other) {
      return exists == other.exists
          && floor == other.floor
          && frozen == other.frozen
          && limit == other.limit
          && leastAddresses == other.leastAddresses;
    }

    void remove(long newFloor) {
      exists = false;
      floor = newFloor;
      limit = HISTORY;
      leastAddresses = 0;
      leastAt.clear();
    }
  }

  /// A plan that was not cleaned up.
  static final class Plan {
    boolean sealed;
    Instant openedAt = Instant.EPOCH;
    final Map<Integer, Long> contents = new TreeMap<>();
  }

  /// @param lifts endpoints at which it lifts guards that the specification has
  /// @param zones that it permits deleting
  /// @param exact whether the specification has everything that it lifts
  record Override(Set<Integer> lifts, Set<String> zones, boolean exact, Instant expiresAt) {}

  final Map<String, Zone> zones = new TreeMap<>();
  final Map<Long, Plan> plans = new TreeMap<>();
  final Map<Long, Override> overrides = new TreeMap<>();
  final Set<Long> forEnactors = new TreeSet<>();
  final Set<Long> runOut = new TreeSet<>();
  final Map<String, Map<Long, Instant>> claims = new TreeMap<>();
  Set<String> focus = Set.of();
  boolean storeFrozen;
  long lastGeneration;

  TraceContext(Set<String> zoneNames) {
    zoneNames.forEach(name -> zones.put(name, new Zone()));
  }

  Zone zone(String name) {
    return zones.get(name);
  }

  boolean agree(Set<String> names) {
    return names.stream().allMatch(name -> zone(name).agreesWith(zone(names.iterator().next())));
  }

  Map<Long, Instant> claimsOf(String target) {
    return claims.computeIfAbsent(target, _ -> new HashMap<>());
  }
}
