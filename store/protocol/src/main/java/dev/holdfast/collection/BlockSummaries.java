package dev.holdfast.collection;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.function.Function;

/// Divides tables into blocks of up to 1 024 neighbouring entries, and remembers a summary of each
/// block for as long as some table has it.
///
/// The versions of a table share most of their blocks. So the summaries serve as an index of any
/// version, and no write has to update them. Any thread may use this class.
public final class BlockSummaries<K extends Comparable<? super K>, V, S> {

  /// @param summary empty for a table that is too small to be worth one
  public record Block<K extends Comparable<? super K>, V, S>(
      SortedTable<K, V> entries, Optional<S> summary) {}

  private final Function<SortedTable<K, V>, S> summarise;
  private final Map<Node<K, V>, S> known = Collections.synchronizedMap(new WeakHashMap<>());

  /// @param summarise its result must not refer to the block, or neither is ever freed
  public BlockSummaries(Function<SortedTable<K, V>, S> summarise) {
    this.summarise = summarise;
  }

  /// The blocks of `table` in the order of their keys.
  public List<Block<K, V, S>> of(SortedTable<K, V> table) {
    if (table.root().isLeaf()) {
      return List.of(new Block<>(table, Optional.empty()));
    }
    List<Block<K, V, S>> blocks = new ArrayList<>();
    collect(table.root(), blocks);
    return blocks;
  }

  private void collect(Node<K, V> node, List<Block<K, V, S>> blocks) {
    if (node.height() > 1) {
      for (int slot = 0; slot < node.width(); slot++) {
        collect(node.child(slot), blocks);
      }
      return;
    }
    SortedTable<K, V> entries = new SortedTable<>(node);
    S summary = known.get(node);
    if (summary == null) {
      summary = summarise.apply(entries);
      known.put(node, summary);
    }
    blocks.add(new Block<>(entries, Optional.of(summary)));
  }
}
