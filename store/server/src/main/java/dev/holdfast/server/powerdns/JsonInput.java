package dev.holdfast.server.powerdns;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import dev.holdfast.mapping.Field;
import dev.holdfast.record.Excerpt;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// One object of a request's JSON. It remembers which of its fields were read, so that
/// [#refuseUnread] can name a field that would otherwise be ignored.
final class JsonInput {

  private static final Pattern NUMBER = Pattern.compile("[0-9]{1,10}");

  private final JsonObject object;
  private final Optional<Field> place;
  private final Set<String> read = new HashSet<>();

  private JsonInput(JsonObject object, Optional<Field> place) {
    this.object = object;
    this.place = place;
  }

  static JsonInput of(JsonElement body) {
    if (body instanceof JsonObject object) {
      return new JsonInput(object, Optional.empty());
    }
    throw Field.of("request").invalid("is not a JSON object");
  }

  Field field(String name) {
    return place.map(it -> it.child(name)).orElseGet(() -> Field.of(name));
  }

  /// Clients write `null` for a field that they leave out.
  private Optional<JsonElement> value(String name) {
    read.add(name);
    return Optional.ofNullable(object.get(name)).filter(it -> !it.isJsonNull());
  }

  boolean has(String name) {
    return value(name).isPresent();
  }

  /// Whether the field has another value than the default of its type. Clients in Go send every
  /// field that they know, and such a default asks for nothing.
  boolean isSet(String name) {
    return value(name)
        .filter(value ->
            switch (value) {
              case JsonArray list -> !list.isEmpty();
              case JsonPrimitive text when text.isString() -> !text.getAsString().isEmpty();
              case JsonPrimitive flag when flag.isBoolean() -> flag.getAsBoolean();
              default -> !value.toString().equals("0");
            })
        .isPresent();
  }

  Optional<String> text(String name) {
    return value(name).map(it -> text(field(name), it)).filter(text -> !text.isEmpty());
  }

  private static String text(Field field, JsonElement value) {
    if (value instanceof JsonPrimitive text && text.isString()) {
      return text.getAsString();
    }
    throw field.invalid("is not a string");
  }

  String requiredText(String name) {
    return text(name).orElseThrow(() -> field(name).invalid("is missing"));
  }

  /// A whole number from 0 to `max`. Like PowerDNS, this accepts it as a string too.
  Optional<Long> number(String name, long max) {
    return value(name)
        .map(value -> {
          String text = value.isJsonPrimitive() ? value.getAsString() : "";
          if (!NUMBER.matcher(text).matches() || Long.parseLong(text) > max) {
            throw field(name).invalid("is not a whole number from 0 to " + max);
          }
          return Long.valueOf(text);
        });
  }

  List<String> texts(String name) {
    return field(name).each(list(name), JsonInput::text);
  }

  List<JsonInput> objects(String name) {
    return field(name)
        .each(
            list(name),
            (field, value) -> {
              if (value instanceof JsonObject inner) {
                return new JsonInput(inner, Optional.of(field));
              }
              throw field.invalid("is not an object");
            });
  }

  private List<JsonElement> list(String name) {
    return value(name)
        .map(value -> {
          if (value instanceof JsonArray list) {
            return list.asList();
          }
          throw field(name).invalid("is not a list");
        })
        .orElse(List.of());
  }

  /// Accepts fields that only describe an object, and that clients send back as they got them.
  void skip(String... names) {
    read.addAll(List.of(names));
  }

  void refuse(String name, String reason) {
    if (isSet(name)) {
      throw field(name).invalid(reason);
    }
  }

  void refuseUnread() {
    for (String name : object.keySet()) {
      if (!read.contains(name) && isSet(name)) {
        throw field(Excerpt.of(name)).invalid("is not supported; leave it out");
      }
    }
  }
}
