package dev.holdfast.wanted;

import java.util.concurrent.atomic.AtomicReferenceArray;

/// Lets different definitions share the parts that they have in common, such as a check or a
/// backend. The table is small and forgets values, so no result may depend on it.
final class CommonParts {

  private static final AtomicReferenceArray<Object> RECENT = new AtomicReferenceArray<>(4_096);

  private CommonParts() {}

  /// `part`, or an equal one that was seen lately.
  @SuppressWarnings("unchecked")
  static <T> T shared(T part) {
    int slot = Math.floorMod(part.hashCode(), RECENT.length());
    Object known = RECENT.get(slot);
    if (part.equals(known)) {
      return (T) known;
    }
    RECENT.set(slot, part);
    return part;
  }
}
