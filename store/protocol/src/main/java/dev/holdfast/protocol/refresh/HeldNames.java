package dev.holdfast.protocol.refresh;

import dev.holdfast.guard.GuardOverride;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.guard.Guards;
import dev.holdfast.guard.MaxRemoval;
import dev.holdfast.guard.MinAddresses;
import dev.holdfast.guard.Velocity;
import dev.holdfast.protocol.delta.HealthChanged;
import dev.holdfast.protocol.delta.StateChange;
import dev.holdfast.protocol.delta.StateChange.ClockMoved;
import dev.holdfast.protocol.delta.StateChange.CommandsRecorded;
import dev.holdfast.protocol.delta.StateChange.DrainsChanged;
import dev.holdfast.protocol.delta.StateChange.FreezesChanged;
import dev.holdfast.protocol.delta.StateChange.OverridesChanged;
import dev.holdfast.protocol.delta.StateChange.PlannersChanged;
import dev.holdfast.protocol.delta.StateChange.PlansChanged;
import dev.holdfast.protocol.delta.StateChange.ProvidersChanged;
import dev.holdfast.protocol.delta.StateChange.RejectionsChanged;
import dev.holdfast.protocol.delta.StateChange.RolesChanged;
import dev.holdfast.protocol.delta.StateChange.RulesChanged;
import dev.holdfast.protocol.delta.StateChange.SourcesChanged;
import dev.holdfast.protocol.delta.StateChange.TokensChanged;
import dev.holdfast.protocol.delta.StateDelta;
import dev.holdfast.protocol.delta.ZoneChange.FloorsChanged;
import dev.holdfast.protocol.delta.ZoneChange.GuardsChanged;
import dev.holdfast.protocol.delta.ZoneChange.NamesWritten;
import dev.holdfast.protocol.delta.ZoneChange.OptionsChanged;
import dev.holdfast.protocol.delta.ZoneChange.RollOutChanged;
import dev.holdfast.protocol.delta.ZoneChange.SigningChanged;
import dev.holdfast.protocol.delta.ZoneChange.SoaChanged;
import dev.holdfast.protocol.delta.ZoneChange.UsageCounted;
import dev.holdfast.protocol.delta.ZoneChange.ZoneCreated;
import dev.holdfast.protocol.delta.ZoneChange.ZoneDeleted;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.wanted.NameCondition;
import dev.holdfast.zone.NameState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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
    switch (condition.obstacle()) {
      case FROZEN -> frozen.add(name.owner());
      case GUARD -> addGuarded(name, condition, now);
      // These end with a write of the name or a change of its facts, which the index follows
      // itself.
      case NONE, REFRESH_DUE, POLICY, LAST_VALUE, NO_DEFINITION -> {}
      // Only with this case does the compiler demand all constants in a switch statement.
      case null -> throw new IllegalArgumentException(name.owner() + " has no obstacle");
    }
  }

  private void addGuarded(NameState name, NameCondition condition, Instant now) {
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

  private void expect(Instant expiry) {
    nextExpiry = expiry.isBefore(nextExpiry) ? expiry : nextExpiry;
  }

  /// How a change may free a held answer, or hold one that is due.
  private enum Reach {
    /// It changes the freeze or the guards in force at some names.
    CONTROLS,
    /// It may lift a guard at any name.
    ALL_GUARDS,
    NONE
  }

  private static Reach reach(StateChange change) {
    return switch (change) {
      case FreezesChanged _, GuardsChanged _ -> Reach.CONTROLS;
      case OverridesChanged _, RulesChanged _ -> Reach.ALL_GUARDS;
      // The names that depend on other names are examined after any change of a zone.
      case ZoneCreated _,
          ZoneDeleted _,
          NamesWritten _,
          SoaChanged _,
          FloorsChanged _,
          SigningChanged _,
          RollOutChanged _,
          OptionsChanged _,
          UsageCounted _ ->
          Reach.NONE;
      // The index examines all names whose facts change, whether they are held or not.
      case HealthChanged _, DrainsChanged _, RolesChanged _ -> Reach.NONE;
      // Each guarded name has its own deadline, which is compared with the clock in every move.
      case ClockMoved _ -> Reach.NONE;
      case PlansChanged _,
          TokensChanged _,
          PlannersChanged _,
          SourcesChanged _,
          RejectionsChanged _,
          ProvidersChanged _,
          CommandsRecorded _ ->
          Reach.NONE;
    };
  }

  /// The names whose obstacle `delta` may have changed. The caller has to examine them again.
  ///
  /// @param due the names that wait for a refresh, which a freeze, a guard or a change of their
  ///   overrides may hold
  List<DomainName> affected(StateDelta delta, Collection<DomainName> due) {
    State before = delta.before();
    State after = delta.after();
    Set<Reach> reaches = EnumSet.noneOf(Reach.class);
    delta.changes().forEach(change -> reaches.add(reach(change)));
    List<DomainName> names = new ArrayList<>();
    if (reaches.contains(Reach.CONTROLS)) {
      Stream.of(frozen, guarded.keySet(), due)
          .flatMap(Collection::stream)
          .filter(owner -> !Controls.at(before, owner).equals(Controls.at(after, owner)))
          .sorted()
          .forEach(names::add);
    }
    if (reaches.contains(Reach.ALL_GUARDS)) {
      names.addAll(guarded.keySet());
    }
    for (StateChange change : delta.changes()) {
      if (change instanceof OverridesChanged(var began, var ended)) {
        addCovered(began, ended, due, names);
        addCovered(ended, began, due, names);
      }
    }
    addExpired(after.clock(), names);
    hasUnseenWrites |= !delta.zones().changes().isEmpty() && !dependent.isEmpty();
    if (hasUnseenWrites
        && Duration.between(writesSeenAt, after.clock()).abs().compareTo(WRITE_PAUSE) >= 0) {
      hasUnseenWrites = false;
      writesSeenAt = after.clock();
      names.addAll(dependent);
    }
    return names;
  }

  /// Adds the due names under those of `overrides` that a refresh can use in only one of the two
  /// states. A mere use does not count, because each slice of a mass failover may take one.
  private static void addCovered(
      List<GuardOverride> overrides,
      List<GuardOverride> inOtherState,
      Collection<DomainName> due,
      List<DomainName> names) {
    Set<Long> inBoth =
        usable(inOtherState).map(GuardOverride::id).collect(Collectors.toUnmodifiableSet());
    Set<DomainName> subtrees = new HashSet<>();
    for (GuardOverride it : usable(overrides).filter(it -> !inBoth.contains(it.id())).toList()) {
      if (it.rules().contains(Guards.FAIL_CLOSED)) {
        subtrees.addAll(it.endpoints());
      } else {
        it.endpoints().stream().filter(due::contains).forEach(names::add);
      }
    }
    if (!subtrees.isEmpty()) {
      due.stream()
          .filter(owner ->
              IntStream.rangeClosed(0, owner.labelCount())
                  .mapToObj(owner::ancestor)
                  .anyMatch(subtrees::contains))
          .sorted()
          .forEach(names::add);
    }
  }

  private static Stream<GuardOverride> usable(List<GuardOverride> overrides) {
    return overrides.stream().filter(it -> it.forEnactors() && it.usesLeft() > 0);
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
}
