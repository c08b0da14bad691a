package dev.holdfast.agents.health;

import dev.holdfast.collection.SortedTable;
import dev.holdfast.record.DomainName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The health of a planner's backends, as most planners report it. Any thread may call any method.
public interface PoolHealth extends AutoCloseable {

  /// Checks the backends of these pools from here on, and no others. Costs as much as `pools`
  /// differs from the table of the last call.
  void check(SortedTable<DomainName, List<PooledRecordSet>> pools);

  /// Sends changed results to the store or renews the report, and reads what most planners report.
  /// A failure of the store is logged once and shown by [#trouble]; the last results stay.
  ///
  /// @param confirm whether to ask the store even if nothing has changed and no call is due. A
  ///   planner does so after it has drawn a generation, so that its plan cannot undo a newer one.
  void exchange(boolean confirm);

  /// The owners of pools with a backend whose agreed health or weight has changed, or become known,
  /// since the last call.
  Set<DomainName> takeChanged();

  /// The agreed results as of the last exchange; the same object while nothing has changed.
  HealthResults results();

  /// Waits until `exchange(false)` has something to do, but no longer than `longest`.
  void awaitChange(Duration longest) throws InterruptedException;

  /// Why backends are not checked or reported as they should be.
  Optional<String> trouble();

  @Override
  void close();
}
