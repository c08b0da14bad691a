package dev.holdfast.collection;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Finds the entries in which two tables differ. Nodes that both share are skipped, so comparing
/// two versions costs about as much as the changes between them.
///
/// Most changes replace the contents of an existing endpoint and leave the keys of every node as
/// they are: both trees are then compared slot by slot. Below a node whose keys changed, they are
/// compared level by level, without the nodes that both have.
final class Difference<K extends Comparable<? super K>, V> {

  private final SortedTable.Visitor<K, V> visitor;

  Difference(SortedTable.Visitor<K, V> visitor) {
    this.visitor = visitor;
  }

  void between(Node<K, V> before, Node<K, V> after) {
    if (before == after) {
      return;
    }
    if (!before.sharesKeysOf(after)) {
      levelByLevel(before, after);
    } else if (before.isLeaf()) {
      values(before, after);
    } else {
      for (int slot = 0; slot < before.width(); slot++) {
        if (!before.sharesSlotOf(after, slot)) {
          between(before.child(slot), after.child(slot));
        }
      }
    }
  }

  private void values(Node<K, V> before, Node<K, V> after) {
    for (int slot = 0; slot < before.width(); slot++) {
      V was = before.value(slot);
      V is = after.value(slot);
      if (was != is) {
        visitor.differs(after.key(slot), Optional.of(was), Optional.of(is));
      }
    }
  }

  private void levelByLevel(Node<K, V> before, Node<K, V> after) {
    List<Node<K, V>> old = List.of(before);
    List<Node<K, V>> young = List.of(after);
    while (height(old) > 0 || height(young) > 0) {
      int oldHeight = height(old);
      int youngHeight = height(young);
      old = oldHeight >= youngHeight ? children(old) : old;
      young = youngHeight >= oldHeight ? children(young) : young;
      Set<Node<K, V>> common = common(old, young);
      old = without(common, old);
      young = without(common, young);
    }
    merge(old, young);
  }

  private static <N> Set<N> common(List<N> old, List<N> young) {
    Set<N> all = Collections.newSetFromMap(new IdentityHashMap<>());
    all.addAll(old);
    Set<N> common = Collections.newSetFromMap(new IdentityHashMap<>());
    for (N node : young) {
      if (all.contains(node)) {
        common.add(node);
      }
    }
    return common;
  }

  private static <N> List<N> without(Set<N> common, List<N> nodes) {
    return common.isEmpty()
        ? nodes
        : nodes.stream().filter(node -> !common.contains(node)).toList();
  }

  private static int height(List<? extends Node<?, ?>> nodes) {
    return nodes.isEmpty() ? 0 : nodes.getFirst().height();
  }

  private static <K extends Comparable<? super K>, V> List<Node<K, V>> children(
      List<Node<K, V>> nodes) {
    List<Node<K, V>> children = new ArrayList<>();
    for (Node<K, V> node : nodes) {
      for (int slot = 0; slot < node.width(); slot++) {
        children.add(node.child(slot));
      }
    }
    return children;
  }

  /// Reports the differences between leaves; both lists are in the order of their keys.
  private void merge(List<Node<K, V>> old, List<Node<K, V>> young) {
    Entries<K, V> before = new Entries<>(old);
    Entries<K, V> after = new Entries<>(young);
    while (before.hasOne() && after.hasOne()) {
      int order = before.key().compareTo(after.key());
      if (order < 0) {
        visitor.differs(before.key(), Optional.of(before.take()), Optional.empty());
      } else if (order > 0) {
        visitor.differs(after.key(), Optional.empty(), Optional.of(after.take()));
      } else {
        K key = after.key();
        V was = before.take();
        V is = after.take();
        if (was != is) {
          visitor.differs(key, Optional.of(was), Optional.of(is));
        }
      }
    }
    while (before.hasOne()) {
      visitor.differs(before.key(), Optional.of(before.take()), Optional.empty());
    }
    while (after.hasOne()) {
      visitor.differs(after.key(), Optional.empty(), Optional.of(after.take()));
    }
  }

  /// The entries of leaves, one after the other.
  private static final class Entries<K extends Comparable<? super K>, V> {
    private final List<Node<K, V>> leaves;
    private int leaf;
    private int slot;

    Entries(List<Node<K, V>> leaves) {
      this.leaves = leaves;
      skipEmpty();
    }

    boolean hasOne() {
      return leaf < leaves.size();
    }

    K key() {
      return leaves.get(leaf).key(slot);
    }

    V take() {
      V value = leaves.get(leaf).value(slot);
      slot++;
      skipEmpty();
      return value;
    }

    private void skipEmpty() {
      while (hasOne() && slot == leaves.get(leaf).width()) {
        leaf++;
        slot = 0;
      }
    }
  }
}
