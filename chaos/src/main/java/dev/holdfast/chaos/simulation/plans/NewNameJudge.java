package dev.holdfast.chaos.simulation.plans;

import dev.holdfast.chaos.simulation.judge.BreachException;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Zones;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// A name that has an address before and after a plan, itself or by a wildcard, has one at every
/// step between. And the zone does not answer for a name that the plan puts below a delegation.
final class NewNameJudge {

  private List<DomainName> owed = List.of();
  private Map<DomainName, RecordSets> planned = Map.of();

  /// Judges the following steps by these plans.
  ///
  /// @param asked the names for which clients ask, whether or not a plan has them
  void begin(Zones before, Map<DomainName, RecordSets> plans, List<DomainName> asked) {
    Map<DomainName, RecordSets> live = records(before);
    Map<DomainName, RecordSets> after = new HashMap<>(live);
    after.putAll(plans);
    owed = asked.stream().filter(it -> hasAddress(live, it) && hasAddress(after, it)).toList();
    planned = plans;
  }

  void judge(Zones zones) {
    if (planned.isEmpty()) {
      return;
    }
    Map<DomainName, RecordSets> live = records(zones);
    for (DomainName name : owed) {
      if (!hasAddress(live, name)) {
        throw new BreachException(
            "keeps answering",
            "%s has an address before and after the plan, but none now.".formatted(name));
      }
    }
    planned.forEach((cut, contents) -> {
      if (contents.has(RecordType.NS) && !live.containsKey(cut) && exists(live, cut)) {
        throw new BreachException(
            "delegation first",
            "The zone answers below %s, which it is about to delegate.".formatted(cut));
      }
    });
  }

  private static Map<DomainName, RecordSets> records(Zones zones) {
    Map<DomainName, RecordSets> live = new HashMap<>();
    zones
        .find(Run.ZONE)
        .orElseThrow()
        .endpoints()
        .forEach((owner, it) -> live.put(owner, it.live().contents()));
    live.values().removeIf(RecordSets::isEmpty);
    return live;
  }

  /// The lookup of RFC 4592, section 3.3.1.
  private static boolean hasAddress(Map<DomainName, RecordSets> zone, DomainName name) {
    DomainName encloser = name;
    while (!exists(zone, encloser)) {
      encloser = encloser.parent().orElseThrow();
    }
    return zone.getOrDefault(encloser.equals(name) ? name : encloser.wildcard(), RecordSets.NONE)
        .has(RecordType.A);
  }

  private static boolean exists(Map<DomainName, RecordSets> zone, DomainName name) {
    return zone.keySet().stream().anyMatch(it -> it.isWithin(name));
  }
}
