package dev.holdfast.spec.story;

import java.util.LinkedHashMap;
import java.util.Map;

/// A state of a counterexample, and TLC's name for the action that led to it.
record TraceState(String action, Map<String, Value> variables) {

  /// The state with one place for each key of a function or record.
  Map<Place, Value> places() {
    Map<Place, Value> places = new LinkedHashMap<>();
    variables.forEach((variable, value) -> {
      if (value.parts().isEmpty()) {
        places.put(new Place(variable, ""), value);
      }
      value.parts().forEach((key, part) -> places.put(new Place(variable, key), part));
    });
    return places;
  }
}
