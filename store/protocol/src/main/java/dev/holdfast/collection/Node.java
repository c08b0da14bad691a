package dev.holdfast.collection;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// A node of a [SortedTable]. A leaf (height 0) holds values under their keys; every other node
/// holds nodes of one height less, each under the least key it has. A node never changes.
///
/// In a table a node has 1 to [#WIDTH] slots, but the empty table is a leaf with none.
/// [NodeInsertion] and [NodeRemoval] make one table from another; the methods that make a node here
/// look at no other node than those they are given.
final class Node<K extends Comparable<? super K>, V> {

  static final int WIDTH = 32;

  private final int height;
  private final int entries;
  private final Object[] keys;
  private final Object[] slots;

  /// A condition that no value in or below this node meets, or null. It only saves work, so threads
  /// share it without a lock.
  private Predicate<? super V> unmet;

  private Node(int height, int entries, Object[] keys, Object[] slots) {
    this.height = height;
    this.entries = entries;
    this.keys = keys;
    this.slots = slots;
  }

  static <K extends Comparable<? super K>, V> Node<K, V> leaf(Object[] keys, Object[] values) {
    return new Node<>(0, keys.length, keys, values);
  }

  /// A node above `children`, which have one height.
  static <K extends Comparable<? super K>, V> Node<K, V> above(List<Node<K, V>> children) {
    return new Node<>(
        children.getFirst().height + 1, sum(children), leastKeys(children), children.toArray());
  }

  private static <K extends Comparable<? super K>, V> Object[] leastKeys(
      List<Node<K, V>> children) {
    return children.stream().map(child -> child.keys[0]).toArray();
  }

  private static <K extends Comparable<? super K>, V> int sum(List<Node<K, V>> nodes) {
    int entries = 0;
    for (Node<K, V> node : nodes) {
      entries += node.entries;
    }
    return entries;
  }

  boolean isLeaf() {
    return height == 0;
  }

  int height() {
    return height;
  }

  /// How many values lie in this node or below it.
  int entries() {
    return entries;
  }

  int width() {
    return slots.length;
  }

  @SuppressWarnings("unchecked")
  K key(int slot) {
    return (K) keys[slot];
  }

  /// Whether `other` has this very row of keys. A key that lies below a slot of one lies below the
  /// same slot of the other then, or nowhere.
  boolean sharesKeysOf(Node<K, V> other) {
    return keys == other.keys;
  }

  /// Whether `other` has the same object in this slot. Unlike a cast, this does not load that
  /// object from memory.
  boolean sharesSlotOf(Node<K, V> other, int slot) {
    return slots[slot] == other.slots[slot];
  }

  /// What lies in a slot of a leaf.
  @SuppressWarnings("unchecked")
  V value(int slot) {
    return (V) slots[slot];
  }

  /// What lies in a slot of a node that is no leaf.
  @SuppressWarnings("unchecked")
  Node<K, V> child(int slot) {
    return (Node<K, V>) slots[slot];
  }

  /// The slot below which `key` lies if it is anywhere.
  int slotFor(K key) {
    int slot = search(key);
    return slot >= 0 ? slot : Math.max(0, -slot - 2);
  }

  /// The first slot whose key is greater than `from`, or equal to it where `inclusive`.
  int firstSlot(K from, boolean inclusive) {
    int slot = search(from);
    if (slot < 0) {
      return -slot - 1;
    }
    return inclusive ? slot : slot + 1;
  }

  /// The slot of `key`, or -1 less the slot it would take.
  int search(K key) {
    int low = 0;
    int high = keys.length - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      int order = key.compareTo(key(middle));
      if (order == 0) {
        return middle;
      }
      if (order > 0) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return -low - 1;
  }

  /// See [SortedTable#firstFrom]. Returns null if there is no such entry.
  Map.Entry<K, V> firstFrom(K from, Predicate<? super V> condition) {
    if (condition.equals(unmet)) {
      return null;
    }
    for (int slot = isLeaf() ? firstSlot(from, true) : slotFor(from); slot < width(); slot++) {
      if (!isLeaf()) {
        Map.Entry<K, V> found = child(slot).firstFrom(from, condition);
        if (found != null) {
          return found;
        }
      } else if (condition.test(value(slot))) {
        return Map.entry(key(slot), value(slot));
      }
    }
    if (width() > 0 && from.compareTo(key(0)) <= 0) {
      unmet = condition;
    }
    return null;
  }

  /// This leaf with `value` in `slot`. The keys, which stay, are shared.
  Node<K, V> withValue(int slot, V value) {
    return leaf(keys, Splice.of(slots, slot, slot + 1, value));
  }

  /// This leaf with other values under its keys, which are shared.
  Node<K, V> withValues(Object[] values) {
    return leaf(keys, values);
  }

  /// Copies keys and values of this leaf from slot `from` to before slot `to`.
  void copyTo(Object[] otherKeys, Object[] values, int at, int from, int to) {
    System.arraycopy(keys, from, otherKeys, at, to - from);
    System.arraycopy(slots, from, values, at, to - from);
  }

  /// This leaf with one more slot.
  Node<K, V> withEntry(int slot, K key, V value) {
    return leaf(Splice.of(keys, slot, slot, key), Splice.of(slots, slot, slot, value));
  }

  /// This leaf with one slot less.
  Node<K, V> withoutEntry(int slot) {
    return leaf(Splice.of(keys, slot, slot + 1), Splice.of(slots, slot, slot + 1));
  }

  /// This node with `child` in `slot`. The keys are shared where they stay.
  Node<K, V> withChild(int slot, Node<K, V> child) {
    return new Node<>(
        height,
        entries - child(slot).entries + child.entries,
        child.keys[0] == keys[slot] ? keys : Splice.of(keys, slot, slot + 1, child.keys[0]),
        Splice.of(slots, slot, slot + 1, child));
  }

  /// This node with `children` in place of those from slot `from` to before slot `to`.
  Node<K, V> withChildren(int from, int to, List<Node<K, V>> children) {
    int replaced = 0;
    for (int slot = from; slot < to; slot++) {
      replaced += child(slot).entries;
    }
    return new Node<>(
        height,
        entries - replaced + sum(children),
        Splice.of(keys, from, to, leastKeys(children)),
        Splice.of(slots, from, to, children.toArray()));
  }

  /// What this node has from slot `from` to before slot `to`.
  Node<K, V> part(int from, int to) {
    Object[] partOfKeys = Arrays.copyOfRange(keys, from, to);
    Object[] partOfSlots = Arrays.copyOfRange(slots, from, to);
    int partOfEntries = to - from;
    if (!isLeaf()) {
      partOfEntries = 0;
      for (int slot = from; slot < to; slot++) {
        partOfEntries += child(slot).entries;
      }
    }
    return new Node<>(height, partOfEntries, partOfKeys, partOfSlots);
  }

  /// This node and `next`, which stands behind it, as one.
  Node<K, V> joined(Node<K, V> next) {
    return new Node<>(
        height,
        entries + next.entries,
        Splice.of(keys, width(), width(), next.keys),
        Splice.of(slots, width(), width(), next.slots));
  }
}
