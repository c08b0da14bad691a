package dev.holdfast.protocol.write;

import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Removals;
import dev.holdfast.format.Feature;
import dev.holdfast.guard.GuardedChange;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zones;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// The removals that `velocity` counts, while one command adds to them. They are written last,
/// because they also concern aliases, which the same command may still change.
final class CountedRemovals {

  private final State state;
  private final SortedMap<DomainName, Removals> changed = new TreeMap<>();

  CountedRemovals(State state) {
    this.state = state;
  }

  /// The addresses that the name has lost within the window of its `velocity`.
  int lately(NameState name) {
    return name.settings()
        .velocity()
        .map(limit -> of(name).within(limit.window(), state.clock()))
        .orElse(0);
  }

  /// The same for an alias whose target changes. Formats before 6 count nothing there.
  int latelyAtAlias(NameState alias) {
    return state.has(Feature.NET_REMOVALS) ? lately(alias) : 0;
  }

  /// The removals of a name after a change; empty if they stay as they are.
  ///
  /// @param returned how many addresses a failover brings back
  Optional<Removals> after(NameState name, int returned, GuardedChange change) {
    if (!state.has(Feature.NET_REMOVALS) || change.settings().velocity().isEmpty()) {
      return Optional.empty();
    }
    int lost = change.reached().lost(change.reachable());
    Removals before = of(name);
    return Optional.of(
            before
                .without(returned)
                .with(lost, change.settings().velocity().get().window(), state.clock()))
        .filter(after -> !after.equals(before));
  }

  /// The removals of a name after an undo, which takes back as many as it restores, and adds none.
  Optional<Removals> afterUndo(NameState name, GuardedChange change) {
    Removals before = of(name);
    // The replacement of a family's only address was not counted.
    List<Rdata> uncounted =
        state.has(Feature.ROUTINE_WRITES)
            ? change.reachable().onlyOfFamiliesIn(change.reached())
            : List.of();
    int restored = change.reachable().lost(change.reached().with(uncounted));
    return Optional.of(before.without(restored)).filter(after -> !after.equals(before));
  }

  void put(DomainName owner, Removals removals) {
    changed.put(owner, removals);
  }

  private Removals of(NameState name) {
    return changed.getOrDefault(
        name.owner(), name.endpoint().map(Endpoint::removals).orElse(Removals.NONE));
  }

  Zones writtenTo(Zones zones) {
    List<EndpointUpdate> updates = new ArrayList<>();
    changed.forEach((owner, removals) -> {
      NameState name = zones.at(owner);
      updates.add(new EndpointUpdate(name, name.endpoint().orElseThrow().with(removals)));
    });
    return updates.isEmpty() ? zones : zones.with(updates);
  }
}
