package dev.holdfast.server.translation.refusal;

import dev.holdfast.access.Area;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.freeze.Freeze;
import dev.holdfast.guard.Guard;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.record.RecordType;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/// The cause of a refusal and its values, as the API has them. Both are taken from the refusal's
/// record, so a new cause needs no code here.
final class RefusalFields {

  /// Longer lists are left out, because a response can hold a thousand refusals.
  private static final int MAX_LIST = 20;

  private RefusalFields() {}

  /// The name of the cause, such as `plan-not-open`; empty if only its text was stored.
  static String cause(Refusal refusal) {
    if (!hasCause(refusal)) {
      return "";
    }
    Object cause = refusal instanceof Refusal.GuardBroken broken ? broken.violation() : refusal;
    return separated(cause.getClass().getSimpleName(), '-');
  }

  /// The values by name, in the order of the record.
  static Map<String, String> of(Refusal refusal) {
    Map<String, String> fields = new LinkedHashMap<>();
    if (hasCause(refusal)) {
      addComponents(refusal, fields);
    }
    return fields;
  }

  private static boolean hasCause(Refusal refusal) {
    return !(refusal instanceof Refusal.Text || refusal instanceof Refusal.Withheld);
  }

  private static void addComponents(Object record, Map<String, String> fields) {
    for (RecordComponent component : record.getClass().getRecordComponents()) {
      try {
        add(separated(component.getName(), '_'), component.getAccessor().invoke(record), fields);
      } catch (ReflectiveOperationException impossible) {
        throw new IllegalStateException("the components of refusals are public", impossible);
      }
    }
  }

  private static void add(String name, Object value, Map<String, String> fields) {
    switch (value) {
      case Optional<?> maybe -> maybe.ifPresent(present -> add(name, present, fields));
      case OptionalInt maybe -> maybe.ifPresent(present -> add(name, present, fields));
      case Guard.Violation violation -> addComponents(violation, fields);
      case Freeze(Area area, var by) -> {
        add("area", area, fields);
        add("author", by.author(), fields);
        add("since", by.at(), fields);
        add("reason", by.reason(), fields);
      }
      case List<?> values when values.size() > MAX_LIST ->
          add(name + "_count", values.size(), fields);
      case List<?> values ->
          fields.put(name, values.stream().map(Object::toString).collect(Collectors.joining(", ")));
      case Duration duration -> add(name + "_seconds", duration.toSeconds(), fields);
      case RecordType type -> fields.put(name, TypeText.print(type));
      case Enum<?> constant ->
          fields.put(name, constant.name().toLowerCase(Locale.ROOT).replace('_', '-'));
      default -> fields.put(name, value.toString());
    }
  }

  /// A Java name in lower case, with `separator` between its words.
  private static String separated(String name, char separator) {
    StringBuilder words = new StringBuilder();
    for (char letter : name.toCharArray()) {
      if (Character.isUpperCase(letter) && !words.isEmpty()) {
        words.append(separator);
      }
      words.append(Character.toLowerCase(letter));
    }
    return words.toString();
  }
}
