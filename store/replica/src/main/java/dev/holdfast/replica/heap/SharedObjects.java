package dev.holdfast.replica.heap;

import java.util.IdentityHashMap;
import java.util.Map;
import java.util.function.ToLongFunction;

/// Counts the bytes of objects once, however many users each has.
final class SharedObjects {

  /// An entry of the table below, which takes heap too.
  private static final int ENTRY = 2 * HeapSizes.SLOT;

  private final Map<Object, Integer> users = new IdentityHashMap<>();
  private long bytes;

  /// @param sign 1 for one more user, -1 for one less
  <T> void use(T shared, int sign, ToLongFunction<T> size) {
    int count = users.merge(shared, sign, Integer::sum);
    if (count == 0) {
      users.remove(shared);
    }
    if (count == Math.max(sign, 0)) {
      bytes += sign * (ENTRY + size.applyAsLong(shared));
    }
  }

  long bytes() {
    return bytes;
  }
}
