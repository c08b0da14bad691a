package dev.holdfast.spec.conformance.machine;

import dev.holdfast.guard.GuardOverride;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.rejection.Rejection;
import dev.holdfast.spec.conformance.MachineState.Unrepresentable;
import dev.holdfast.spec.conformance.SpecState;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.ZoneSettings;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// The part of the abstraction function for operators' settings: freezes, guards, limits and
/// overrides.
record Safeguards(State state, InitialState setting) {

  SortedSet<String> frozen() {
    SortedSet<String> frozen = new TreeSet<>();
    state.freezes().ofStore().ifPresent(_ -> frozen.add(SpecState.STORE));
    for (DomainName zone : state.freezes().zones().keySet()) {
      if (!zone.equals(Numbers.APEX)) {
        throw new Unrepresentable("another zone frozen: " + zone);
      }
      frozen.add(SpecState.ZONE);
    }
    for (DomainName owner : state.freezes().endpoints().keySet()) {
      frozen.add(Numbers.endpoint(owner));
    }
    return frozen;
  }

  SpecState.Undone undone() {
    SortedSet<String> frozen = new TreeSet<>();
    for (DomainName owner : state.freezes().endpoints().keySet()) {
      if (state.freezes().ofEndpoint(owner).orElseThrow().isOfRollBack()) {
        frozen.add(Numbers.endpoint(owner));
      }
    }
    Set<SpecState.Rejection> rejections = new HashSet<>();
    for (DomainName owner : state.rejections().byName().keySet()) {
      for (Rejection it : state.rejections().at(owner)) {
        rejections.add(
            new SpecState.Rejection(
                Numbers.endpoint(owner),
                Numbers.content(it.contents()),
                Numbers.inSpec(it.plan())));
      }
    }
    return new SpecState.Undone(frozen, rejections);
  }

  SpecState.Settings settings(Optional<Zone> zone) {
    ZoneSettings settings = zone.map(Zone::settings).orElse(ZoneSettings.DEFAULT);
    SortedMap<String, Integer> least = new TreeMap<>();
    if (!settings.guards().equals(GuardSettings.NONE)) {
      least.put(SpecState.ZONE, least(settings.guards()));
    }
    settings
        .guardsAt()
        .forEach((owner, guards) -> least.put(Numbers.endpoint(owner), least(guards)));
    int limit = settings.historyLimit();
    return new SpecState.Settings(
        least, limit == ZoneSettings.DEFAULT.historyLimit() ? setting.bounds().history() : limit);
  }

  private static int least(GuardSettings guards) {
    int least = guards.minAddresses().orElse(0);
    if (!guards.equals(Operations.settings(least))) {
      throw new Unrepresentable("guards set that the spec does not have: " + guards);
    }
    return least;
  }

  SpecState.Overrides overrides() {
    SortedMap<Integer, SpecState.Permission> overrides = new TreeMap<>();
    for (Map.Entry<Long, GuardOverride> entry : state.overrides().entrySet()) {
      GuardOverride override = entry.getValue();
      if (setting.beside().contains(override.id()) && override.usesLeft() != 1) {
        throw new Unrepresentable("used though it does not fit: " + override);
      }
      if (InitialState.numberOf(override.id()) > 0) {
        overrides.put(InitialState.numberOf(override.id()), permission(override));
      }
    }
    return new SpecState.Overrides(InitialState.numberOf(state.lastOverride()), overrides);
  }

  private SpecState.Permission permission(GuardOverride override) {
    SortedSet<String> at = new TreeSet<>();
    for (DomainName owner : override.endpoints()) {
      at.add(owner.equals(Numbers.APEX) ? SpecState.ZONE : Numbers.endpoint(owner));
    }
    SortedSet<Integer> usedBy = new TreeSet<>();
    override.plans().forEach(plan -> usedBy.add(Numbers.inSpec(plan)));
    return new SpecState.Permission(
        at, override.usesLeft(), override.isExpired(state.clock()), override.forEnactors(), usedBy);
  }
}
