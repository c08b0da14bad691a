package dev.holdfast.drift;

import org.pcollections.TreePMap;

/// The reports of all planners, by [dev.holdfast.backend.Reporter#key].
public record Planners(TreePMap<String, PlannerStatus> byKey) {

  public static final Planners NONE = new Planners(TreePMap.empty());

  public Planners with(String key, PlannerStatus status) {
    return new Planners(byKey.plus(key, status));
  }

  public Planners without(String key) {
    return new Planners(byKey.minus(key));
  }

  /// The zones and names in all reports together.
  public long entries() {
    return byKey.values().stream()
        .mapToLong(status -> (long) status.zones().size() + status.names().size())
        .sum();
  }
}
