package dev.holdfast.format;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;

/// Finds and removes the parts of a stored value that are marked with [Since]. It looks into
/// records, lists and optional values, at any depth.
public final class NewFields {

  /// The values that a reader gets for fields which the stored data lacks.
  private static final Map<Class<?>, Object> ABSENT =
      Map.ofEntries(
          Map.entry(int.class, 0),
          Map.entry(long.class, 0L),
          Map.entry(boolean.class, false),
          Map.entry(String.class, ""),
          Map.entry(List.class, List.of()),
          Map.entry(Optional.class, Optional.empty()),
          Map.entry(OptionalInt.class, OptionalInt.empty()));

  private static final ClassValue<Shape> SHAPES =
      new ClassValue<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
          return Shape.of(type);
        }
      };

  private NewFields() {}

  /// The oldest format that has all records in `value`, and all of their fields that are set.
  ///
  /// @param ofPart the format that each part needs by itself, for new values in old fields
  public static int formatOf(Object value, ToIntFunction<Object> ofPart) {
    int format = ofPart.applyAsInt(value);
    if (value instanceof Record record) {
      Shape shape = SHAPES.get(record.getClass());
      format = Math.max(format, format(shape.since()));
      for (Component component : shape.components()) {
        Object part = component.in(record);
        if (component.isNewAndSet(part)) {
          format = Math.max(format, format(component.since()));
        }
        format = Math.max(format, formatOf(part, ofPart));
      }
    } else if (value instanceof Enum<?> constant) {
      format = Math.max(format, format(markOf(constant)));
    } else if (value instanceof Optional<?> optional && optional.isPresent()) {
      format = Math.max(format, formatOf(optional.get(), ofPart));
    } else if (value instanceof List<?> list) {
      for (Object element : list) {
        format = Math.max(format, formatOf(element, ofPart));
      }
    }
    return format;
  }

  private static Optional<Since> markOf(Enum<?> constant) {
    try {
      return Optional.ofNullable(
          constant.getDeclaringClass().getField(constant.name()).getAnnotation(Since.class));
    } catch (NoSuchFieldException impossible) {
      throw new IllegalStateException("the constant " + constant + " has no field", impossible);
    }
  }

  private static int format(Optional<Since> since) {
    return since.isPresent() ? since.get().value().format() : 0;
  }

  /// `value` without the fields and records whose marks `isLeftOut` selects. The result is empty if
  /// `value` is such a record itself, or has one in a field that cannot be absent.
  ///
  /// @param older converts each part first, for new values in old fields
  @SuppressWarnings("unchecked")
  public static <T> Optional<T> without(
      T value, Predicate<Since> isLeftOut, UnaryOperator<Object> older) {
    Optional<?> rest =
        switch (older.apply(value)) {
          case Record record -> recordWithout(record, isLeftOut, older);
          case Optional<?> optional ->
              Optional.of(optional.flatMap(it -> without(it, isLeftOut, older)));
          case List<?> list ->
              Optional.of(
                  list.stream().flatMap(it -> without(it, isLeftOut, older).stream()).toList());
          case Enum<?> constant when markOf(constant).filter(isLeftOut).isPresent() ->
              Optional.empty();

          case Object plain -> Optional.of(plain);
        };
    return (Optional<T>) rest;
  }

  private static Optional<Object> recordWithout(
      Record record, Predicate<Since> isLeftOut, UnaryOperator<Object> older) {
    Shape shape = SHAPES.get(record.getClass());
    if (shape.since().filter(isLeftOut).isPresent()) {
      return Optional.empty();
    }
    List<Object> parts = new ArrayList<>();
    for (Component component : shape.components()) {
      Optional<Object> part =
          component.since().filter(isLeftOut).isPresent()
              ? Optional.of(component.absent())
              : without(component.in(record), isLeftOut, older);
      if (part.isEmpty()) {
        return Optional.empty();
      }
      parts.add(part.get());
    }
    return Optional.of(shape.create(parts));
  }

  /// What reflection shows of one class of records.
  private record Shape(
      Optional<Since> since, List<Component> components, Constructor<?> constructor) {

    static Shape of(Class<?> type) {
      List<RecordComponent> components = List.of(type.getRecordComponents());
      Class<?>[] types = components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new);
      try {
        Constructor<?> constructor = type.getDeclaredConstructor(types);
        constructor.setAccessible(true);
        return new Shape(
            Optional.ofNullable(type.getAnnotation(Since.class)),
            components.stream().map(Component::of).toList(),
            constructor);
      } catch (NoSuchMethodException impossible) {
        throw new IllegalStateException(type + " has no canonical constructor", impossible);
      }
    }

    Object create(List<Object> parts) {
      try {
        return constructor.newInstance(parts.toArray());
      } catch (ReflectiveOperationException failure) {
        throw new IllegalStateException(
            constructor.getName() + " is not valid without its new fields", failure);
      }
    }
  }

  private record Component(Optional<Since> since, Method accessor) {

    static Component of(RecordComponent component) {
      Optional<Since> since = Optional.ofNullable(component.getAnnotation(Since.class));
      if (since.isPresent() && !ABSENT.containsKey(component.getType())) {
        throw new IllegalStateException(component + " is new, so it must be able to be absent");
      }
      Method accessor = component.getAccessor();
      accessor.setAccessible(true);
      return new Component(since, accessor);
    }

    Object absent() {
      return ABSENT.get(accessor.getReturnType());
    }

    boolean isNewAndSet(Object part) {
      return since.isPresent() && !absent().equals(part);
    }

    Object in(Record record) {
      try {
        return accessor.invoke(record);
      } catch (ReflectiveOperationException failure) {
        throw new IllegalStateException("cannot call " + accessor, failure);
      }
    }
  }
}
