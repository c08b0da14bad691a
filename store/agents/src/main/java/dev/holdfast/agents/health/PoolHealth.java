package dev.holdfast.agents.health;

import dev.holdfast.collection.SortedTable;
import dev.holdfast.record.DomainName;
import dev.holdfast.wanted.Definition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Checks a planner's backends, and reports the results to the store. Any thread may call any
/// method.
public interface PoolHealth extends AutoCloseable {
  /// @param source where the routing policy comes from, for messages
  record Checked(String source, Definition definition) {}

  /// Runs the checks and lookups of these routing policies from here on, and no others. The cost is
  /// proportional to the difference between `all` and the table of the last call.
  void check(SortedTable<DomainName, List<Checked>> all);

  /// Declares that [#check] has been given the names of both the files and the store. Until then, a
  /// check that is missing may only be unread, so the planner keeps its earlier vote on it.
  default void markComplete() {}

  /// Sends changed results to the store, or renews the report, if that is due. A failure of the
  /// store is logged once and shown by [#trouble].
  void exchange();

  /// Waits until [#exchange] has something to do, but no longer than `longest`.
  void awaitChange(Duration longest) throws InterruptedException;

  /// By name, why this planner's lookup for its ALIAS fails.
  default Map<DomainName, String> failedLookups() {
    return Map.of();
  }

  /// Why backends are not checked or reported as they should be.
  Optional<String> trouble();

  @Override
  void close();
}
