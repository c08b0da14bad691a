package dev.holdfast.server.refresh;

import dev.holdfast.collection.SortedTable;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.reason.Reason;
import dev.holdfast.wanted.NameCondition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The conditions of all names that are not normal, as one node has found them.
///
/// @param heldSince when the node first saw that a freeze or a guard keeps each answer as it is
/// @param isOutdated whether the node has failed to take in its newest state
public record NameConditions(
    SortedTable<DomainName, NameCondition> abnormal,
    SortedTable<DomainName, Instant> heldSince,
    boolean isOutdated) {

  public static final NameConditions NONE =
      new NameConditions(SortedTable.empty(), SortedTable.empty(), false);

  /// Takes in a later table of the same index, at the cost of its differences.
  public NameConditions next(SortedTable<DomainName, NameCondition> later, Instant now) {
    List<DomainName> changed = new ArrayList<>();
    abnormal.differences(
        later,
        (owner, was, is) -> {
          if (isHeld(was) != isHeld(is)) {
            changed.add(owner);
          }
        });
    SortedTable<DomainName, Instant> held = heldSince;
    for (DomainName owner : changed) {
      held = held.containsKey(owner) ? held.minus(owner) : held.plus(owner, now);
    }
    return new NameConditions(later, held, false);
  }

  NameConditions outdated() {
    return new NameConditions(abnormal, heldSince, true);
  }

  private static boolean isHeld(Optional<NameCondition> condition) {
    return condition.flatMap(Reason.HeldAnswer::of).isPresent();
  }
}
