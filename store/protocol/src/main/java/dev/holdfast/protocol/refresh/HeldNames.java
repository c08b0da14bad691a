package dev.holdfast.protocol.refresh;

import dev.holdfast.guard.GuardSettings;
import dev.holdfast.guard.MaxRemoval;
import dev.holdfast.guard.MinAddresses;
import dev.holdfast.guard.Velocity;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.wanted.NameCondition;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.ZoneSettings;
import dev.holdfast.zone.Zones;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The names whose answers a freeze or a guard holds, by the events that can free them. They cost
/// nothing until such an event.
final class HeldNames {

  /// The least time between two examinations of the names that any write may free.
  private static final Duration WRITE_PAUSE = Duration.ofSeconds(2);

  /// For a pool of addresses that never fails closed, these rules read no other name.
  private static final Set<String> LOCAL_RULES =
      Set.of(MaxRemoval.RULE, Velocity.RULE, MinAddresses.RULE);

  private record Controls(boolean isFrozen, GuardSettings guards) {

    static Optional<Controls> at(State state, DomainName owner) {
      return state
          .zones()
          .enclosing(owner)
          .map(zone ->
              new Controls(
                  state.freezes().stoppingAll(zone.name(), owner).isPresent(),
                  zone.settings().at(owner)));
    }
  }

  private final Set<DomainName> frozen = new LinkedHashSet<>();

  /// The names that a guard holds, each with the time at which `velocity` next forgets one of its
  /// removals.
  private final Map<DomainName, Instant> guarded = new LinkedHashMap<>();

  /// The guarded names that a write of another name may free, such as the deletion of a CNAME that
  /// leads to them.
  private final Set<DomainName> dependent = new LinkedHashSet<>();

  private Instant nextExpiry = Instant.MAX;
  private Instant writesSeenAt = Instant.EPOCH;
  private boolean hasUnseenWrites;

  void remove(DomainName owner) {
    if (!frozen.isEmpty() || !guarded.isEmpty()) {
      frozen.remove(owner);
      guarded.remove(owner);
      dependent.remove(owner);
    }
  }

  void addIfHeld(NameState name, NameCondition condition, Instant now) {
    if (condition.obstacle() == NameCondition.Obstacle.FROZEN) {
      frozen.add(name.owner());
    } else if (condition.obstacle() == NameCondition.Obstacle.GUARD) {
      Instant expiry =
          name.settings()
              .velocity()
              .flatMap(
                  limit -> name.endpoint().orElseThrow().removals().nextExpiry(limit.window(), now))
              .orElse(Instant.MAX);
      guarded.put(name.owner(), expiry);
      expect(expiry);
      if (!LOCAL_RULES.contains(condition.guard())
          || name.definition().hasTargets()
          || name.definition().failsClosed()) {
        dependent.add(name.owner());
      }
    }
  }

  private void expect(Instant expiry) {
    nextExpiry = expiry.isBefore(nextExpiry) ? expiry : nextExpiry;
  }

  /// The names whose obstacle may differ between two states. The caller has to examine them again.
  ///
  /// @param due the names that wait for a refresh, which a new freeze or guard may hold
  List<DomainName> affected(State before, State after, Collection<DomainName> due) {
    List<DomainName> names = new ArrayList<>();
    if (before.freezes() != after.freezes() || haveOtherGuards(before.zones(), after.zones())) {
      Stream.of(frozen, guarded.keySet(), due)
          .flatMap(Collection::stream)
          .filter(owner -> !Controls.at(before, owner).equals(Controls.at(after, owner)))
          .sorted()
          .forEach(names::add);
    }
    if (!guarded.isEmpty()
        && (haveOtherOverrides(before, after) || !before.rules().equals(after.rules()))) {
      names.addAll(guarded.keySet());
    }
    addExpired(after.clock(), names);
    hasUnseenWrites |= before.zones() != after.zones() && !dependent.isEmpty();
    if (hasUnseenWrites
        && Duration.between(writesSeenAt, after.clock()).abs().compareTo(WRITE_PAUSE) >= 0) {
      hasUnseenWrites = false;
      writesSeenAt = after.clock();
      names.addAll(dependent);
    }
    return names;
  }

  private void addExpired(Instant now, List<DomainName> names) {
    if (now.isBefore(nextExpiry)) {
      return;
    }
    nextExpiry = Instant.MAX;
    guarded.forEach((owner, expiry) -> {
      if (now.isBefore(expiry)) {
        expect(expiry);
      } else {
        names.add(owner);
      }
    });
  }

  private static boolean haveOtherGuards(Zones before, Zones after) {
    List<DomainName> changed = new ArrayList<>();
    before
        .byName()
        .differences(
            after.byName(),
            (apex, was, is) -> {
              ZoneSettings old = was.map(Zone::settings).orElse(ZoneSettings.DEFAULT);
              ZoneSettings next = is.map(Zone::settings).orElse(ZoneSettings.DEFAULT);
              if (!old.guards().equals(next.guards()) || old.guardsAt() != next.guardsAt()) {
                changed.add(apex);
              }
            });
    return !changed.isEmpty();
  }

  private static boolean haveOtherOverrides(State before, State after) {
    return before.overrides() != after.overrides()
        || after.overrides().values().stream()
            .anyMatch(it -> it.isExpired(before.clock()) != it.isExpired(after.clock()));
  }
}
