package dev.holdfast.protocol.write;

import dev.holdfast.guard.Guard;
import dev.holdfast.guard.GuardOverride;
import dev.holdfast.guard.GuardedChange;
import dev.holdfast.guard.Guards;
import dev.holdfast.guard.NeverEmpty;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Signatures;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.pcollections.TreePMap;

/// The overrides that a command brings, and which of them it needed. A command uses an override at
/// most once, however many endpoints need it, and not at all if no guard refuses.
public final class OverrideUse {

  private final List<GuardOverride> brought;

  /// Present for the enactment of a plan.
  private final Optional<OfferedOverrides> offered;

  private final SortedSet<Long> used = new TreeSet<>();
  private final boolean hasZoneRules;

  /// Rules that need no override.
  private final Set<String> free;

  private OverrideUse(
      List<GuardOverride> brought,
      Optional<OfferedOverrides> offered,
      boolean hasZoneRules,
      Set<String> free) {
    this.brought = brought;
    this.offered = offered;
    this.hasZoneRules = hasZoneRules;
    this.free = free;
  }

  /// The overrides with these ids, for a command that has checked them with [#problem].
  public static OverrideUse of(State state, List<Long> ids) {
    List<GuardOverride> brought =
        ids.isEmpty() ? List.of() : ids.stream().distinct().map(state.overrides()::get).toList();
    return new OverrideUse(brought, Optional.empty(), state.hasZoneRules(), Set.of());
  }

  /// The same for the enactment of a plan, which also brings the overrides for enactors.
  public static OverrideUse ofEnactment(State state, List<Long> ids, long generation) {
    OverrideUse use = of(state, ids);
    Optional<OfferedOverrides> offered = Optional.of(new OfferedOverrides(state, generation));
    return new OverrideUse(use.brought, offered, use.hasZoneRules, use.free);
  }

  /// The same for a roll-back. It only restores what was live before, so it needs no override of
  /// the guards on removals.
  public static OverrideUse ofRollBack(State state, List<Long> ids) {
    OverrideUse use = of(state, ids);
    return state.hasZoneRules()
        ? new OverrideUse(use.brought, use.offered, true, Guards.OF_REMOVALS)
        : use;
  }

  /// For the abort of a roll-out, which nobody is there to grant an override for. Of the guards on
  /// endpoints, only `never-empty` can refuse it.
  public static OverrideUse ofAbort() {
    Set<String> free =
        Stream.concat(
                Guards.OF_ENDPOINTS.stream().map(Guard::rule), Stream.of(Guards.KEEP_VARIANTS))
            .filter(rule -> !rule.equals(NeverEmpty.RULE))
            .collect(Collectors.toSet());
    return new OverrideUse(List.of(), Optional.empty(), true, free);
  }

  /// Returns the same overrides with a separate record of uses, for a check that may fail. If the
  /// check passes, [#adopt] takes its uses over.
  OverrideUse fork() {
    return new OverrideUse(brought, offered, hasZoneRules, free);
  }

  /// Takes over the uses of a check that passed.
  void adopt(OverrideUse fork) {
    used.addAll(fork.used);
  }

  /// The reason to refuse these overrides, if any: unknown, used-up or expired ones are refused
  /// even where no guard needs them, so that nobody keeps relying on them.
  public static Optional<Refusal> problem(State state, List<Long> ids) {
    for (long id : ids) {
      GuardOverride override = state.overrides().get(id);
      if (override == null) {
        return Optional.of(new Refusal.OverrideUnknown(id));
      }
      if (override.isExpired(state.clock())) {
        return Optional.of(new Refusal.OverrideExpired(id, override.expiresAt(), state.clock()));
      }
      if (override.usesLeft() == 0) {
        return Optional.of(new Refusal.OverrideUsedUp(id));
      }
    }
    return Optional.empty();
  }

  /// `contents` as the guards see them. Signatures and proofs of absence are left out, because they
  /// appear and disappear with each signing.
  RecordSets answersOf(RecordSets contents) {
    return hasZoneRules ? Signatures.without(contents) : contents;
  }

  public boolean lift(String rule, DomainName endpoint) {
    return free.contains(rule) || lift(rule, endpoint, false);
  }

  /// Lets a change of the endpoint pass if an override or the change itself allows it.
  public boolean lift(String rule, DomainName endpoint, GuardedChange change) {
    boolean isFree =
        free.contains(rule)
            || hasZoneRules && change.replacesOnlyAddress() && Guards.OF_REMOVALS.contains(rule);
    return isFree || lift(rule, endpoint, hasZoneRules && change.live().has(RecordType.DHCID));
  }

  private boolean lift(String rule, DomainName endpoint, boolean isLease) {
    for (GuardOverride override : brought) {
      if (override.lifts(rule, endpoint) || isLease && override.endsLease(rule, endpoint)) {
        used.add(override.id());
        return true;
      }
    }
    Optional<GuardOverride> found = offered.flatMap(all -> all.lifting(rule, endpoint, isLease));
    found.ifPresent(override -> used.add(override.id()));
    return found.isPresent();
  }

  /// `state` with one use taken from each override that was needed. A used-up override is kept
  /// until it expires.
  public State consumed(State state) {
    if (used.isEmpty()) {
      return state;
    }
    TreePMap<Long, GuardOverride> left = state.overrides();
    for (long id : used) {
      GuardOverride override = left.get(id);
      left = left.plus(id, offered.map(all -> all.used(override)).orElseGet(override::usedOnce));
    }
    return state.withOverrides(left);
  }

  /// The overrides for enactors that one enactment may use.
  ///
  /// They are indexed by name when a guard first refuses, so an enactment that breaks no guard pays
  /// nothing for them. `Limit#NAMES_FOR_ENACTORS` bounds the size of the index.
  private static final class OfferedOverrides {

    private final State state;
    private final long generation;
    private final Comparator<GuardOverride> preferred;

    /// This map has no order, so it must never be iterated over.
    private final Map<DomainName, List<GuardOverride>> byName = new HashMap<>();

    private boolean isIndexed;

    /// @param generation of the plan that is enacted
    OfferedOverrides(State state, long generation) {
      this.state = state;
      this.generation = generation;
      this.preferred =
          Comparator.comparing((GuardOverride one) -> !one.plans().contains(generation))
              .thenComparingLong(GuardOverride::id);
    }

    /// The override that lifts `rule` at `endpoint`: the oldest of those that the plan has used
    /// already, or else the oldest.
    ///
    /// @param isLease whether the overrides at the names above it count too
    Optional<GuardOverride> lifting(String rule, DomainName endpoint, boolean isLease) {
      List<GuardOverride> fitting = new ArrayList<>();
      at(endpoint).stream().filter(one -> one.lifts(rule, endpoint)).forEach(fitting::add);
      if (isLease) {
        for (var above = Optional.of(endpoint); above.isPresent(); above = above.get().parent()) {
          at(above.get()).stream()
              .filter(one -> one.endsLease(rule, endpoint))
              .forEach(fitting::add);
        }
      }
      return fitting.stream().min(preferred);
    }

    private List<GuardOverride> at(DomainName name) {
      if (!isIndexed) {
        isIndexed = true;
        for (GuardOverride override : state.overrides().values()) {
          if (override.isOfferedTo(generation, state.clock())) {
            for (DomainName owner : override.endpoints()) {
              byName.computeIfAbsent(owner, _ -> new ArrayList<>(1)).add(override);
            }
          }
        }
      }
      return byName.getOrDefault(name, List.of());
    }

    /// `override` after the enactment has needed it.
    GuardOverride used(GuardOverride override) {
      return override.usedBy(
          generation, plan -> state.plans().find(plan).orElse(null) instanceof Plan.Sealed);
    }
  }
}
