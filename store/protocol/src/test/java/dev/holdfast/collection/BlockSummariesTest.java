package dev.holdfast.collection;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BlockSummariesTest {

  private final List<SortedTable<Integer, Integer>> read = new ArrayList<>();
  private final BlockSummaries<Integer, Integer, Integer> sums =
      new BlockSummaries<>(block -> {
        read.add(block);
        return block.values().stream().mapToInt(it -> it).sum();
      });

  @Test
  void aSmallTableGetsNoSummary() {
    assertThat(sums.of(ones(3)))
        .containsExactly(new BlockSummaries.Block<>(ones(3), Optional.empty()));
  }

  @Test
  void theBlocksHaveAllKeysInOrder() {
    assertThat(sums.of(ones(3_000)))
        .hasSize(3)
        .flatMap(it -> it.entries().keySet())
        .isEqualTo(IntStream.range(0, 3_000).boxed().toList());
  }

  @Test
  void aChangeCostsTheSummaryOfOneBlock() {
    SortedTable<Integer, Integer> table = ones(3_000);
    assertThat(total(table)).isEqualTo(3_000);
    read.clear();

    assertThat(total(table.plus(7, 2))).isEqualTo(3_001);
    assertThat(total(table)).isEqualTo(3_000);
    assertThat(read).hasSize(1);
  }

  private int total(SortedTable<Integer, Integer> table) {
    return sums.of(table).stream().mapToInt(it -> it.summary().orElseThrow()).sum();
  }

  private static SortedTable<Integer, Integer> ones(int size) {
    SortedMap<Integer, Integer> entries = new TreeMap<>();
    IntStream.range(0, size).forEach(key -> entries.put(key, 1));
    return SortedTable.copyOf(entries);
  }
}
