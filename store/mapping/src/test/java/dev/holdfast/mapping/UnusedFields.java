package dev.holdfast.mapping;

import com.google.protobuf.Message;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;

/// Finds the fields of messages, the components of records and the constants of their enums that no
/// sample uses. A round trip proves nothing about those, because a mapping that forgets a field
/// still returns its default.
final class UnusedFields {

  private final Set<String> all = new TreeSet<>();
  private final Set<String> used = new TreeSet<>();

  List<String> names() {
    return all.stream().filter(name -> !used.contains(name)).toList();
  }

  /// Walks through a sample, and returns whether it differs from the default of its type.
  boolean visit(Object sample) {
    return switch (sample) {
      case Message message -> visitFields(message);
      case Record record -> visitComponents(record);
      case Enum<?> constant -> visitConstant(constant);
      case Iterable<?> entries -> {
        entries.forEach(this::visit);
        yield entries.iterator().hasNext();
      }
      case Optional<?> optional -> optional.map(this::visit).isPresent();
      case OptionalInt optional -> optional.isPresent();
      case Number number -> number.longValue() != 0;
      case Boolean flag -> flag;
      case String text -> !text.isEmpty();
      case Instant time -> !time.equals(Instant.EPOCH);
      case Duration time -> !time.isZero();
      default -> true;
    };
  }

  private boolean visitFields(Message message) {
    var set = message.getAllFields();
    set.values().forEach(this::visit);
    for (var field : message.getDescriptorForType().getFields()) {
      note(field.getFullName(), set.containsKey(field));
    }
    return true;
  }

  private boolean visitComponents(Record record) {
    boolean isUsed = false;
    for (var component : record.getClass().getRecordComponents()) {
      String name = record.getClass().getName() + "." + component.getName();
      try {
        isUsed |= note(name, visit(component.getAccessor().invoke(record)));
      } catch (ReflectiveOperationException failure) {
        throw new AssertionError("cannot read " + name, failure);
      }
    }
    return isUsed;
  }

  private boolean visitConstant(Enum<?> constant) {
    for (Enum<?> other : constant.getDeclaringClass().getEnumConstants()) {
      note(constant.getDeclaringClass().getName() + "." + other.name(), other == constant);
    }
    return true;
  }

  private boolean note(String name, boolean isUsed) {
    all.add(name);
    if (isUsed) {
      used.add(name);
    }
    return isUsed;
  }
}
