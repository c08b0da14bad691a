package dev.holdfast.agents.planfile.contents;

import dev.holdfast.collection.SortedTable;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import java.util.HashSet;
import java.util.Set;

/// Tracks the delegations in plan files that are read repeatedly. Each call examines only the
/// endpoints that have changed since the previous call.
public final class Delegations {

  private final Set<DomainName> found = new HashSet<>();
  private SortedTable<DomainName, RecordSets> searched = SortedTable.empty();

  /// Returns the delegations to zones that have no plan file. The store may have these zones.
  public Set<DomainName> toOtherZones(PlannedContents files) {
    searched.differences(
        files.endpoints(),
        (owner, _, now) -> {
          if (now.filter(contents -> Delegation.isAt(owner, contents)).isPresent()) {
            found.add(owner);
          } else {
            found.remove(owner);
          }
        });
    searched = files.endpoints();
    Set<DomainName> others = new HashSet<>(found);
    others.removeIf(files.zones()::contains);

    return others;
  }
}
