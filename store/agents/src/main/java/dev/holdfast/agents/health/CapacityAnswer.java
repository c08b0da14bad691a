package dev.holdfast.agents.health;

import com.google.gson.JsonElement;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import dev.holdfast.record.RecordSet;
import java.util.Optional;

/// Reads the JSON in which a backend reports its capacity.
final class CapacityAnswer {
  private CapacityAnswer() {}

  /// The weight in an answer.
  ///
  /// @throws IllegalArgumentException with the reason if it has none that can be used
  static int weight(String json, String pointer) {
    Optional<JsonElement> value = Optional.of(parse(json));
    for (String key : pointer.substring(1).split("/", -1)) {
      value = value.flatMap(parent -> child(parent, key.replace("~1", "/").replace("~0", "~")));
    }
    double number =
        value
            .filter(found -> found.isJsonPrimitive() && found.getAsJsonPrimitive().isNumber())
            .map(JsonElement::getAsDouble)
            .orElseThrow(() -> new IllegalArgumentException("there is no number at " + pointer));
    long weight = Math.round(number);
    if (weight < 1 || weight > RecordSet.MAX_WEIGHT) {
      throw new IllegalArgumentException(
          "%s at %s is not in 1..%d".formatted(number, pointer, RecordSet.MAX_WEIGHT));
    }
    return (int) weight;
  }

  private static JsonElement parse(String json) {
    try {
      return JsonParser.parseString(json);
    } catch (JsonParseException invalid) {
      throw new IllegalArgumentException("the answer is not JSON", invalid);
    }
  }

  private static Optional<JsonElement> child(JsonElement parent, String key) {
    if (parent.isJsonObject()) {
      return Optional.ofNullable(parent.getAsJsonObject().get(key));
    }
    return parent.isJsonArray() && key.matches("[0-9]{1,9}")
        ? parent.getAsJsonArray().asList().stream().skip(Integer.parseInt(key)).findFirst()
        : Optional.empty();
  }
}
