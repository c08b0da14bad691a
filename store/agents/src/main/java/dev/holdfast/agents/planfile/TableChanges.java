package dev.holdfast.agents.planfile;

import dev.holdfast.agents.planfile.contents.DynamicRecord;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.record.DomainName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// Applies changes to a sorted table. The changes must come in the order of their names. A value
/// that equals the present one is skipped, so that the result shares as much structure as possible
/// with the original table.
final class TableChanges<V> {

  private final BiPredicate<V, V> isSame;
  private final List<DomainName> owners = new ArrayList<>();
  private final List<V> values = new ArrayList<>();
  private SortedTable<DomainName, V> table;

  TableChanges(SortedTable<DomainName, V> table, BiPredicate<V, V> isSame) {
    this.table = table;
    this.isSame = isSame;
  }

  /// A table with the values of `after` that shares structure with `before`.
  static <V> SortedTable<DomainName, V> sharing(
      SortedTable<DomainName, V> before,
      SortedTable<DomainName, V> after,
      BiPredicate<V, V> isSame) {
    return new TableChanges<>(before, isSame).follow(before, after, _ -> true);
  }

  /// Applies the differences between `before` and `after` at the names that `names` accepts, and
  /// returns the result.
  SortedTable<DomainName, V> follow(
      SortedTable<DomainName, V> before,
      SortedTable<DomainName, V> after,
      Predicate<DomainName> names) {
    before.differences(
        after,
        (owner, _, value) -> {
          if (names.test(owner)) {
            set(owner, value);
          }
        });
    return result();
  }

  void set(DomainName owner, Optional<V> value) {
    V before = table.get(owner);
    if (value.isEmpty()) {
      table = before == null ? table : table.minus(owner);
    } else if (before == null || !isSame.test(before, value.get())) {
      owners.add(owner);
      values.add(value.get());
    }
  }

  SortedTable<DomainName, V> result() {
    return table.plusAll(owners, values);
  }

  /// Whether the pools are equal, apart from their position in the files.
  static boolean isSamePools(List<DynamicRecord> before, List<DynamicRecord> after) {
    return before.size() == after.size()
        && IntStream.range(0, before.size())
            .allMatch(i -> before.get(i).definition().equals(after.get(i).definition()));
  }
}
