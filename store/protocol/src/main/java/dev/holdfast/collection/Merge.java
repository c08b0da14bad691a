package dev.holdfast.collection;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Adds many entries to a tree of [Node]s at once. Each affected node is copied once, however many
/// entries go below it.
final class Merge<K extends Comparable<? super K>, V> {

  private final List<K> keys;
  private final List<V> values;

  /// @param keys sorted, none twice
  /// @param values in the order of their keys
  Merge(List<K> keys, List<V> values) {
    this.keys = keys;
    this.values = values;
  }

  /// The root of the tree that has these entries and is otherwise as the one below `root`.
  Node<K, V> into(Node<K, V> root) {
    return NodeInsertion.root(changed(root, 0, keys.size()));
  }

  /// `node` with the entries from `from` to before `to`, which belong below it: in as many nodes of
  /// its height as it takes.
  private List<Node<K, V>> changed(Node<K, V> node, int from, int to) {
    if (from == to) {
      return List.of(node);
    }
    if (node.isLeaf()) {
      return changedLeaf(node, from, to);
    }
    List<Node<K, V>> children = new ArrayList<>(node.width());
    int next = from;
    for (int slot = 0; slot < node.width(); slot++) {
      int end = slot + 1 < node.width() ? endBefore(node.key(slot + 1), next, to) : to;
      children.addAll(changed(node.child(slot), next, end));
      next = end;
    }
    return NodeInsertion.above(children);
  }

  /// Where the entries from `from` on end that lie before `key`.
  private int endBefore(K key, int from, int to) {
    int end = from;
    while (end < to && keys.get(end).compareTo(key) < 0) {
      end++;
    }
    return end;
  }

  private List<Node<K, V>> changedLeaf(Node<K, V> leaf, int from, int to) {
    Object[] allKeys = new Object[leaf.width() + to - from];
    Object[] all = new Object[allKeys.length];
    int width = 0;
    int copied = 0;
    for (int next = from; next < to; next++) {
      // The keys of a large plan mostly follow each other as those of the leaf do.
      boolean isNext = copied < leaf.width() && leaf.key(copied).compareTo(keys.get(next)) == 0;
      int found = isNext ? copied : leaf.search(keys.get(next));
      int slot = found < 0 ? -found - 1 : found;
      leaf.copyTo(allKeys, all, width, copied, slot);
      width += slot - copied;
      allKeys[width] = found < 0 ? keys.get(next) : leaf.key(slot);
      all[width] = values.get(next);
      width++;
      copied = found < 0 ? slot : slot + 1;
    }
    leaf.copyTo(allKeys, all, width, copied, leaf.width());
    width += leaf.width() - copied;
    return width == leaf.width()
        ? List.of(leaf.withValues(Arrays.copyOf(all, width)))
        : NodeInsertion.leaves(upTo(width, allKeys), upTo(width, all));
  }

  /// `slots` itself where it is that wide: a leaf may be given millions.
  private static Object[] upTo(int width, Object[] slots) {
    return width == slots.length ? slots : Arrays.copyOf(slots, width);
  }
}
