package dev.holdfast.replica.codec;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;

/// Makes records of one class from the values of their components, and takes them apart.
final class RecordParts implements MessageCodec.Parts {

  private final Constructor<?> constructor;
  private final Method[] accessors;

  RecordParts(Class<?> type) {
    RecordComponent[] components = type.getRecordComponents();
    accessors = Arrays.stream(components).map(RecordComponent::getAccessor).toArray(Method[]::new);
    // This spares each call the check of its caller.
    AccessibleObject.setAccessible(accessors, true);
    try {
      constructor =
          type.getDeclaredConstructor(
              Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException(type + " is no record", e);
    }
  }

  @Override
  public Object part(Object whole, int place) {
    try {
      return accessors[place].invoke(whole);
    } catch (ReflectiveOperationException e) {
      throw thrown(e);
    }
  }

  @Override
  public Object whole(Object[] parts) {
    try {
      return constructor.newInstance(parts);
    } catch (ReflectiveOperationException e) {
      throw thrown(e);
    }
  }

  /// What the record threw; none throws a checked exception.
  private static RuntimeException thrown(ReflectiveOperationException e) {
    if (e instanceof InvocationTargetException && e.getCause() instanceof RuntimeException cause) {
      return cause;
    }
    return new IllegalStateException(e);
  }
}
