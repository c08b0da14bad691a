package dev.holdfast.agents.outside;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// An external provider: a DNS server or service that is not Holdfast.
///
/// All methods throw [TargetException] if the target refuses, does not answer, or does not serve
/// the zone. Other batches of the same call may have been written by then.
public interface Target {

  /// The name under which the store lists it.
  String name();

  /// Converts `contents` from the store to what the target can hold. Only weights may change.
  RecordSets expressible(RecordSets contents);

  /// Checks, without changing anything, that the target supports an atomic compare-and-swap.
  ///
  /// @throws TargetException if it does not: a late writer could then move it backwards
  void requireFence(DomainName zone);

  /// Reads the whole zone, with its markers.
  TargetZone read(DomainName zone);

  /// Like [#read], but reads only the changes since `earlier` where that is possible.
  TargetZone refresh(TargetZone earlier);

  /// Writes in batches, each atomic. A batch is written only if each marker in it is still the one
  /// that was read.
  Result write(DomainName zone, List<TargetChange> changes);

  /// Whether the target limits the changes per second. An enactor then writes in short turns, so
  /// that a failover does not wait for a large plan.
  default boolean limitsChanges() {
    return false;
  }

  /// The first of `changes`, as many as the target accepts within a few seconds, and at least one.
  default List<TargetChange> turn(DomainName zone, List<TargetChange> changes) {
    return changes;
  }

  /// Removes all markers and leaves the records. No enactor writes to the zone afterwards.
  ///
  /// @param held the zone with its markers
  /// @return false if markers have changed meanwhile, and some may be left
  boolean release(TargetZone held);

  /// Whether name servers answer with a change as soon as [#write] returns. If not, [#served] and
  /// [#underWay] say when.
  default boolean answersAtOnce() {
    return true;
  }

  /// The changes that have reached all name servers since the last call.
  default List<Served> served(DomainName zone) {
    return List.of();
  }

  /// The endpoints whose changes are still on their way to name servers.
  default Set<DomainName> underWay(DomainName zone) {
    return Set.of();
  }

  /// Changes of one batch.
  ///
  /// @param delay the time from sending the batch until all name servers had it
  record Served(List<TargetChange> changes, Duration delay) {}

  /// The result of [#write].
  ///
  /// @param written the changes that the target has carried out
  /// @param overtaken whether a marker had changed, so that its batch, and perhaps others, were not
  ///   written; the next step is to read again
  /// @param refused the endpoints that were left out because the target cannot hold them, each with
  ///   the reason
  record Result(List<TargetChange> written, boolean overtaken, Map<DomainName, String> refused) {}
}
