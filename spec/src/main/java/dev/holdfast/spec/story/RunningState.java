package dev.holdfast.spec.story;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The state while a story is put together. It turns the values after each step into changes. A
/// place that does not exist has the value [Value#NOTHING].
public final class RunningState {

  private final Map<Place, Value> values;

  public RunningState(Map<Place, Value> start) {
    values = new LinkedHashMap<>(start);
  }

  /// Gives some places new values.
  public List<Change> write(Map<Place, Value> written) {
    List<Change> changes = new ArrayList<>();
    written.forEach((place, after) -> {
      Value before = values.getOrDefault(place, Value.NOTHING);
      if (!before.equals(after)) {
        changes.add(new Change(place, before, after));
        values.put(place, after);
      }
    });
    return changes;
  }

  /// Replaces the whole state. The changes are in the order of its variables.
  public List<Change> replace(Map<Place, Value> state) {
    Map<Place, Value> written = new LinkedHashMap<>();
    values.keySet().forEach(place -> written.put(place, Value.NOTHING));
    written.putAll(state);
    Map<String, Integer> order = new HashMap<>();
    state.keySet().forEach(place -> order.putIfAbsent(place.variable(), order.size()));
    return write(written).stream()
        .sorted(Comparator.comparing(it -> order.getOrDefault(it.place().variable(), order.size())))
        .toList();
  }
}
