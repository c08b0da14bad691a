package dev.holdfast.spec.story;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// A new value in one place of the state.
public record Change(Place place, Value before, Value after) {

  /// Each changed part, as `variable.key before → now`.
  List<String> lines() {
    List<String> lines = new ArrayList<>();
    addLines(place.toString(), before, after, lines);
    return lines;
  }

  /// Descends to the changed parts, as long as old and new value have the same keys.
  private static void addLines(String path, Value old, Value now, List<String> lines) {
    Map<String, Value> parts = now.parts();
    if (now.equals(old)) {
      return;
    }
    if (parts.isEmpty() || !parts.keySet().equals(old.parts().keySet())) {
      lines.add("%s %s → %s".formatted(path, old.shown(), now.shown()));
      return;
    }
    parts.forEach(
        (key, part) -> addLines(Place.path(path, key), old.at(key).orElseThrow(), part, lines));
  }
}
