package dev.holdfast.collection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Compares the table with the JDK's own sorted map. A failure names its seed.
final class SortedTableTest {

  private static final int COMMANDS = 6_000;

  /// With few keys most changes affect an existing key; with many the tree grows three nodes high.
  @ParameterizedTest(name = "{0} keys")
  @ValueSource(ints = {1, 5, 40, 300, 4_000, 1_000_000})
  void behavesLikeATreeMapUnderRandomChanges(int keys) {
    for (int seed = 0; seed < 4; seed++) {
      Random random = new Random(seed);
      TreeMap<Integer, String> model = new TreeMap<>();
      SortedTable<Integer, String> table = SortedTable.empty();
      for (int i = 0; i < COMMANDS; i++) {
        int key = random.nextInt(keys);
        boolean growing = (i / 1_500) % 2 == 0;
        if (random.nextInt(10) < (growing ? 8 : 2)) {
          model.put(key, "value " + i);
          table = table.plus(key, "value " + i);
        } else {
          model.remove(key);
          table = table.minus(key);
        }
        assertThat(table.floor(key - 1))
            .as("seed %d, change %d", seed, i)
            .isEqualTo(
                model.floorEntry(key - 1) == null ? null : model.floorEntry(key - 1).getValue());
        assertThat(table.get(key)).as("seed %d, change %d", seed, i).isEqualTo(model.get(key));
        assertThat(table).as("seed %d, change %d", seed, i).hasSize(model.size());
        if (i % 250 == 249) {
          assertSame(table, model, "seed %d, change %d".formatted(seed, i));
        }
      }
    }
  }

  @ParameterizedTest(name = "{0} keys")
  @ValueSource(ints = {0, 1, 40, 4_000})
  void findsNearbyKeysAsAnyOther(int keys) {
    Random random = new Random(keys);
    TreeMap<Integer, String> model = new TreeMap<>();
    for (int i = 0; i < keys; i++) {
      model.put(3 * i, "value " + i);
    }
    NearbyLookup<Integer, String> lookup = new NearbyLookup<>(SortedTable.copyOf(model));

    int key = 0;
    for (int i = 0; i < COMMANDS; i++) {
      key = random.nextInt(9) == 0 ? random.nextInt(3 * keys + 3) - 1 : key + random.nextInt(-1, 4);
      assertThat(lookup.get(key)).as("lookup %d, of %d", i, key).isEqualTo(model.get(key));
    }
  }

  private static void assertSame(
      SortedTable<Integer, String> table, TreeMap<Integer, String> model, String when) {
    assertThat(List.copyOf(table.entrySet())).as(when).isEqualTo(List.copyOf(model.entrySet()));
    TableShape.check(table);
  }

  /// With few keys most entries replace others; with many the leaves split and the tree grows.
  @ParameterizedTest(name = "{0} keys")
  @ValueSource(ints = {1, 5, 40, 300, 4_000, 1_000_000})
  void addsManyEntriesAtOnceLikeATreeMap(int keys) {
    for (int seed = 0; seed < 10; seed++) {
      Random random = new Random(seed);
      TreeMap<Integer, String> model = new TreeMap<>();
      SortedTable<Integer, String> table = SortedTable.empty();
      for (int i = 0; i < 40; i++) {
        String value = "value " + i;
        TreeMap<Integer, String> more = new TreeMap<>();
        random
            .ints(random.nextInt(random.nextBoolean() ? 5 : 3_000), 0, keys)
            .forEach(key -> more.put(key, value + " of " + key));
        SortedTable<Integer, String> before = table;
        int size = before.size();

        table = table.plusAll(List.copyOf(more.keySet()), List.copyOf(more.values()));

        model.putAll(more);
        assertSame(table, model, "seed %d, change %d".formatted(seed, i));
        assertThat(before).as("seed %d, change %d", seed, i).hasSize(size);
      }
    }
  }

  @Test
  void sharesNodesThatNoNewEntryChanges() {
    SortedTable<Integer, String> table = SortedTable.copyOf(evens(100));

    SortedTable<Integer, String> after = table.plusAll(List.of(0, 2, 198), List.of("a", "b", "c"));

    assertThat(after.root().child(1)).isSameAs(table.root().child(1));
    assertThat(after.get(198)).isEqualTo("c");
  }

  @Test
  void changesDoNotAffectEarlierVersions() {
    Random random = new Random(1);
    List<SortedTable<Integer, Integer>> tables = new ArrayList<>();
    List<TreeMap<Integer, Integer>> models = new ArrayList<>();
    tables.add(SortedTable.empty());
    models.add(new TreeMap<>());
    for (int i = 0; i < 2_000; i++) {
      int key = random.nextInt(500);
      TreeMap<Integer, Integer> model = new TreeMap<>(models.getLast());
      if (random.nextBoolean()) {
        model.put(key, i);
        tables.add(tables.getLast().plus(key, i));
      } else {
        model.remove(key);
        tables.add(tables.getLast().minus(key));
      }
      models.add(model);
    }
    for (int i = 0; i < models.size(); i++) {
      assertThat(List.copyOf(tables.get(i).entrySet()))
          .as("after change %d", i)
          .isEqualTo(List.copyOf(models.get(i).entrySet()));
    }
  }

  @Test
  void returnsTheSameTableIfNothingChanges() {
    for (int size : new int[] {0, 1, 32, 33, 5_000}) {
      SortedTable<Integer, String> table = SortedTable.copyOf(evens(size));

      assertThat(table.minus(1)).isSameAs(table);
      assertThat(table.minus(2 * size)).isSameAs(table);
      assertThat(table.minus(-1)).isSameAs(table);
      table.forEach((key, value) -> assertThat(table.plus(key, value)).isSameAs(table));
    }
  }

  @Test
  void replacesAValueByAnEqualOne() {
    String twin = new String("value 0");
    SortedTable<Integer, String> table = SortedTable.copyOf(evens(1)).plus(0, twin);

    assertThat(table.get(0)).isSameAs(twin);
  }

  @Test
  void aCopyOfAMapHasFullNodes() {
    for (int size : new int[] {0, 1, 31, 32, 33, 64, 1_023, 1_024, 1_025, 40_000}) {
      TreeMap<Integer, String> model = evens(size);

      SortedTable<Integer, String> table = SortedTable.copyOf(model);

      assertThat(List.copyOf(table.entrySet())).isEqualTo(List.copyOf(model.entrySet()));
      assertThat(TableShape.check(table).leaves()).isEqualTo(Math.max(1, Math.ceilDiv(size, 32)));
    }
  }

  @Test
  void createsATableFromSortedKeysAndValues() {
    TreeMap<Integer, String> model = evens(3_000);

    SortedTable<Integer, String> table =
        SortedTable.ofSorted(List.copyOf(model.keySet()), List.copyOf(model.values()));

    assertSame(table, model, "of sorted keys");
  }

  @Test
  void refusesUnsortedAndDuplicateKeys() {
    List<String> values = List.of("a", "b", "c");
    assertThatThrownBy(() -> SortedTable.ofSorted(List.of(1, 3, 2), values))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("3 stands before 2, against their order");
    assertThatThrownBy(() -> SortedTable.ofSorted(List.of(1, 2, 2), values))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void keysAddedInOrderFillTheirNodes() {
    SortedTable<Integer, String> table = SortedTable.empty();
    for (int key = 0; key < 40_000; key++) {
      table = table.plus(key, "");
    }

    assertThat(TableShape.check(table)).isEqualTo(new TableShape(4, 1_250));
  }

  @Test
  void keysAddedOutOfOrderLeaveNodesAtLeastHalfFull() {
    for (int step : new int[] {-1, 7_919}) {
      SortedTable<Integer, String> table = SortedTable.empty();
      for (int i = 0; i < 40_000; i++) {
        table = table.plus(Math.floorMod(step * i, 40_000), "");
      }

      assertThat(table).hasSize(40_000);
      assertThat(TableShape.check(table).leaves()).isBetween(1_250, 2 * 1_250 + 100);
    }
  }

  @Test
  void removesNodesWhenTheirKeysAreRemoved() {
    SortedTable<Integer, String> table = SortedTable.copyOf(evens(40_000));
    for (int key = 0; key < 80_000; key += 2) {
      table = key % 200 == 0 ? table : table.minus(key);
    }
    assertThat(table).hasSize(400);
    assertThat(TableShape.check(table).leaves()).isLessThan(60);

    for (int key = 80_000; key >= 0; key -= 2) {
      table = table.minus(key);
    }
    assertThat(table).isEmpty();
    assertThat(TableShape.check(table)).isEqualTo(new TableShape(1, 1));
  }

  @Test
  void theTailStartsAtAnyKeyPresentOrAbsent() {
    for (int size : new int[] {0, 1, 32, 33, 1_100}) {
      TreeMap<Integer, String> model = evens(size);
      SortedTable<Integer, String> table = SortedTable.copyOf(model);
      for (int from = -1; from <= 2 * size + 1; from++) {
        for (boolean inclusive : new boolean[] {true, false}) {
          Map<Integer, String> expected = model.tailMap(from, inclusive);
          Map<Integer, String> tail = table.tailMap(from, inclusive);

          assertThat(tail).as("from %d of %d", from, size).hasSize(expected.size());
          Iterator<Integer> rest = tail.keySet().iterator();
          expected.keySet().stream()
              .limit(40)
              .forEach(key -> assertThat(rest.next()).isEqualTo(key));
        }
      }
    }
  }

  @Test
  void iteratesOverTheWholeTail() {
    TreeMap<Integer, String> model = evens(3_000);
    SortedTable<Integer, String> table = SortedTable.copyOf(model);
    for (int from = 0; from < 6_000; from += 331) {
      assertThat(List.copyOf(table.tailMap(from, true).entrySet()))
          .isEqualTo(List.copyOf(model.tailMap(from, true).entrySet()));
    }
  }

  @Test
  void anIteratorThrowsAtItsEnd() {
    Iterator<Map.Entry<Integer, String>> walk = SortedTable.copyOf(evens(1)).entrySet().iterator();
    walk.next();

    assertThat(walk.hasNext()).isFalse();
    assertThatThrownBy(walk::next).isInstanceOf(NoSuchElementException.class);
  }

  @Test
  void aTableEqualsMapsWithTheSameEntries() {
    SortedTable<Integer, String> once = SortedTable.copyOf(evens(1_000));
    SortedTable<Integer, String> twice = SortedTable.empty();
    for (int i = 999; i >= 0; i--) {
      twice = twice.plus(2 * i, "value " + i);
    }

    assertThat(once).isEqualTo(twice).isEqualTo(evens(1_000)).hasSameHashCodeAs(twice);
    assertThat(once).isNotEqualTo(twice.plus(0, "other")).isNotEqualTo(twice.minus(0));
  }

  @Test
  void aTableContainsItsKeysOnly() {
    SortedTable<Integer, String> table = SortedTable.copyOf(evens(100));

    assertThat(IntStream.range(-1, 201).filter(table::containsKey).boxed())
        .containsExactlyElementsOf(evens(100).keySet());
  }

  @Test
  void refusesTheMutatorsOfMapsAndNulls() {
    SortedTable<Integer, String> table = SortedTable.copyOf(evens(1));

    assertThatThrownBy(() -> table.put(1, "")).isInstanceOf(UnsupportedOperationException.class);
    assertThatThrownBy(() -> table.remove(0)).isInstanceOf(UnsupportedOperationException.class);
    assertThatThrownBy(table::clear).isInstanceOf(UnsupportedOperationException.class);
    assertThatThrownBy(() -> table.plus(null, "")).isInstanceOf(NullPointerException.class);
    assertThatThrownBy(() -> table.plus(1, null)).isInstanceOf(NullPointerException.class);
  }

  @Test
  void refusesMapsWithAnotherOrder() {
    TreeMap<Integer, String> backwards = new TreeMap<>(Comparator.reverseOrder());

    assertThatThrownBy(() -> SortedTable.copyOf(backwards))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("natural order");
  }

  /// `size` even keys from 0 on.
  private static TreeMap<Integer, String> evens(int size) {
    TreeMap<Integer, String> map = new TreeMap<>();
    for (int i = 0; i < size; i++) {
      map.put(2 * i, "value " + i);
    }
    return map;
  }

  @Test
  void findsTheFirstMatchingValueInEveryVersion() {
    Random random = new Random(3);
    Predicate<Boolean> isSet = value -> value;
    TreeSet<Integer> set = new TreeSet<>();
    SortedTable<Integer, Boolean> flags = SortedTable.empty();
    for (int i = 0; i < 20_000; i++) {
      int from = random.nextInt(3_000);
      assertThat(flags.firstFrom(from, isSet).map(Map.Entry::getKey))
          .isEqualTo(Optional.ofNullable(set.ceiling(from)));

      int key = random.nextInt(3_000);
      flags = flags.plus(key, random.nextInt(500) == 0);
      if (flags.get(key)) {
        set.add(key);
      } else {
        set.remove(key);
      }
    }
  }
}
