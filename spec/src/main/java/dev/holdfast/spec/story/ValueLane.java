package dev.holdfast.spec.story;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/// The values that one field of the state takes in a story, such as `enactors.A.plan`.
///
/// @param values by the step from which the field has them; 0 is the start
record ValueLane(Place place, String name, NavigableMap<Integer, Value> values) {

  /// The fields that change, in the order of their first change.
  static List<ValueLane> of(List<Step> steps) {
    Map<String, ValueLane> lanes = new LinkedHashMap<>();
    for (int number = 1; number <= steps.size(); number++) {
      for (Change change : steps.get(number - 1).changes()) {
        Map<String, Value> before = fields(change.place().toString(), change.before());
        Map<String, Value> after = fields(change.place().toString(), change.after());
        Set<String> names = new LinkedHashSet<>(before.keySet());
        names.addAll(after.keySet());
        for (String name : names) {
          Value old = before.getOrDefault(name, Value.NOTHING);
          Value now = after.getOrDefault(name, Value.NOTHING);
          if (!old.equals(now)) {
            lanes
                .computeIfAbsent(
                    name, _ -> new ValueLane(change.place(), name, new TreeMap<>(Map.of(0, old))))
                .values()
                .put(number, now);
          }
        }
      }
    }
    return List.copyOf(lanes.values());
  }

  /// Takes records and functions apart. A sequence of plain values stays whole.
  private static Map<String, Value> fields(String path, Value value) {
    boolean hasFields =
        value instanceof Value.Mapping
            || value.parts().values().stream().anyMatch(Value.Mapping.class::isInstance);
    if (!hasFields) {
      return Map.of(path, value);
    }
    Map<String, Value> fields = new LinkedHashMap<>();
    value.parts().forEach((key, part) -> fields.putAll(fields(Place.path(path, key), part)));
    return fields;
  }
}
