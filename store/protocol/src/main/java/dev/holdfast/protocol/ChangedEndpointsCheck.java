package dev.holdfast.protocol;

import dev.holdfast.guard.MaxEndpointsChanged;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// The guard `max-endpoints-changed`: limits the share of a zone that one change may alter.
/// Endpoints that keep their contents under a new generation do not count, because plans restate
/// whole zones.
final class ChangedEndpointsCheck {

  private ChangedEndpointsCheck() {}

  /// @param written all endpoints that the change writes
  static List<Refusal> refusals(
      Zones live, Collection<EndpointUpdate> written, OverrideUse overrides) {
    SortedMap<DomainName, Integer> changed = new TreeMap<>();
    for (EndpointUpdate one : written) {
      if (isLimited(one.zone()) && isTouched(one)) {
        changed.merge(one.zone().name(), 1, Integer::sum);
      }
    }
    List<Refusal> refusals = new ArrayList<>();
    changed.forEach((apex, count) -> {
      Zone zone = live.find(apex).orElseThrow();
      MaxEndpointsChanged.judge(zone.settings().guards(), count, zone.answering())
          .filter(_ -> !overrides.lift(MaxEndpointsChanged.RULE, apex))
          .ifPresent(violation ->
              refusals.add(
                  new Refusal.GuardBroken(apex, violation, Refusal.SetBy.ZONE, Optional.empty())));
    });
    return refusals;
  }

  private static boolean isLimited(Zone zone) {
    return zone.settings().guards().maxEndpointsChangedPercent().isPresent();
  }

  private static boolean isTouched(EndpointUpdate change) {
    RecordSets before = change.before().contents();
    return !before.isEmpty() && !before.equals(change.contents());
  }
}
