package dev.holdfast.collection;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// An immutable map in the natural order of its keys; tables made from one another share structure.
/// A B+ tree with wide nodes.
///
/// A binary tree of a million names is twenty nodes deep, and most of a path through it lies in no
/// cache. Here the same names lie four or five nodes deep, side by side in arrays, and a changed
/// table shares all but those four or five with the one before. As a [Map] a table can only be
/// read; [#plus] and [#minus] make another. Neither keys nor values may be null.
public final class SortedTable<K extends Comparable<? super K>, V> extends AbstractMap<K, V> {

  private final Node<K, V> root;

  SortedTable(Node<K, V> root) {
    this.root = root;
  }

  public static <K extends Comparable<? super K>, V> SortedTable<K, V> empty() {
    Node<K, V> root = NodeInsertion.build(new Object[0], new Object[0]);
    return new SortedTable<>(root);
  }

  /// The table that holds what `map` holds, built in one pass.
  ///
  /// @throws IllegalArgumentException if `map` has another order than the natural one of its keys
  public static <K extends Comparable<? super K>, V> SortedTable<K, V> copyOf(SortedMap<K, V> map) {
    if (map.comparator() != null) {
      throw new IllegalArgumentException("the map must have the natural order of its keys");
    }
    Node<K, V> root = NodeInsertion.build(map.keySet().toArray(), map.values().toArray());
    return new SortedTable<>(root);
  }

  /// The table that holds each of `values` under the key at its place in `keys`.
  ///
  /// @throws IllegalArgumentException if `keys` are not in their order, or one is there twice
  public static <K extends Comparable<? super K>, V> SortedTable<K, V> ofSorted(
      List<K> keys, List<V> values) {
    for (int at = 1; at < keys.size(); at++) {
      if (keys.get(at - 1).compareTo(keys.get(at)) >= 0) {
        throw new IllegalArgumentException(
            "%s stands before %s, against their order".formatted(keys.get(at - 1), keys.get(at)));
      }
    }
    Node<K, V> root = NodeInsertion.build(keys.toArray(), values.toArray());
    return new SortedTable<>(root);
  }

  Node<K, V> root() {
    return root;
  }

  @Override
  public int size() {
    return root.entries();
  }

  @Override
  @SuppressWarnings("unchecked")
  public V get(Object key) {
    K sought = (K) key;
    Node<K, V> leaf = leafFor(sought);
    int slot = leaf.search(sought);
    return slot < 0 ? null : leaf.value(slot);
  }

  /// The leaf that has `key` if any leaf has it.
  Node<K, V> leafFor(K key) {
    Node<K, V> node = root;
    while (!node.isLeaf()) {
      node = node.child(node.slotFor(key));
    }
    return node;
  }

  /// What is held under the greatest key that is not greater than `key`; null where none is.
  public V floor(K key) {
    Node<K, V> leaf = leafFor(key);
    int slot = leaf.firstSlot(key, false) - 1;
    return slot < 0 ? null : leaf.value(slot);
  }

  @Override
  public boolean containsKey(Object key) {
    return get(key) != null;
  }

  /// The table that has `value` under `key` and is otherwise as this one.
  public SortedTable<K, V> plus(K key, V value) {
    return rooted(
        NodeInsertion.with(root, Objects.requireNonNull(key), Objects.requireNonNull(value)));
  }

  /// The table that has each value under its key and is otherwise as this one.
  ///
  /// @param keys sorted, none twice
  /// @param values in the order of their keys
  public SortedTable<K, V> plusAll(List<K> keys, List<V> values) {
    return keys.isEmpty() ? this : rooted(new Merge<>(keys, values).into(root));
  }

  /// The table that has nothing under `key` and is otherwise as this one.
  public SortedTable<K, V> minus(K key) {
    return rooted(NodeRemoval.without(root, key));
  }

  private SortedTable<K, V> rooted(Node<K, V> changed) {
    return changed == root ? this : new SortedTable<>(changed);
  }

  @Override
  public Set<Map.Entry<K, V>> entrySet() {
    return new Entries<>(root::entries, () -> Walk.over(root));
  }

  /// The part whose keys are greater than `from`, or equal to it where `inclusive`.
  public Map<K, V> tailMap(K from, boolean inclusive) {
    Set<Map.Entry<K, V>> entries =
        new Entries<>(() -> entriesFrom(from, inclusive), () -> Walk.from(root, from, inclusive));
    return new AbstractMap<>() {
      @Override
      public Set<Map.Entry<K, V>> entrySet() {
        return entries;
      }
    };
  }

  /// The first entry at or after `from` whose value meets `condition`.
  ///
  /// Parts of the table remember that they have no such value, also for the tables that share them.
  /// So a long run of other values is passed only once, if callers use one constant as condition.
  public Optional<Map.Entry<K, V>> firstFrom(K from, Predicate<? super V> condition) {
    return Optional.ofNullable(root.firstFrom(from, condition));
  }

  private int entriesFrom(K from, boolean inclusive) {
    Node<K, V> node = root;
    int behind = 0;
    while (!node.isLeaf()) {
      int slot = node.slotFor(from);
      for (int next = slot + 1; next < node.width(); next++) {
        behind += node.child(next).entries();
      }
      node = node.child(slot);
    }
    return behind + node.width() - node.firstSlot(from, inclusive);
  }

  /// Reports to `visitor` every key under which this table and `after` hold different values.
  /// Values are compared by identity, so equal ones may be reported too.
  public void differences(SortedTable<K, V> after, Visitor<K, V> visitor) {
    if (after != this) {
      new Difference<>(visitor).between(root, after.root);
    }
  }

  /// Receives the differences between two tables in the order of their keys.
  @FunctionalInterface
  public interface Visitor<K, V> {
    /// @param before empty where the first table lacks the key
    /// @param after empty where the second one does
    void differs(K key, Optional<V> before, Optional<V> after);
  }

  private static final class Entries<K, V> extends AbstractSet<Map.Entry<K, V>> {
    private final IntSupplier size;
    private final Supplier<Iterator<Map.Entry<K, V>>> walk;

    Entries(IntSupplier size, Supplier<Iterator<Map.Entry<K, V>>> walk) {
      this.size = size;
      this.walk = walk;
    }

    @Override
    public Iterator<Map.Entry<K, V>> iterator() {
      return walk.get();
    }

    @Override
    public int size() {
      return size.getAsInt();
    }
  }
}
