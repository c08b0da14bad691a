package dev.holdfast.protocol;

import dev.holdfast.guard.GuardOverride;
import dev.holdfast.guard.GuardedChange;
import dev.holdfast.guard.MaxRemoval;
import dev.holdfast.guard.Velocity;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Signatures;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.pcollections.TreePMap;

/// The overrides that a command brings, and which of them it needed. A command uses an override at
/// most once, however many endpoints need it, and not at all if no guard refuses.
final class OverrideUse {

  /// The guards that let two changes pass, however much they remove: what was live before may be
  /// live again, and an endpoint's only address may be replaced.
  private static final Set<String> OF_REMOVALS = Set.of(MaxRemoval.RULE, Velocity.RULE);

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
  static OverrideUse of(State state, List<Long> ids) {
    List<GuardOverride> brought =
        ids.isEmpty() ? List.of() : ids.stream().distinct().map(state.overrides()::get).toList();
    return new OverrideUse(brought, Optional.empty(), state.hasZoneRules(), Set.of());
  }

  /// The same for the enactment of a plan, which also brings the overrides for enactors.
  static OverrideUse ofEnactment(State state, List<Long> ids, long generation) {
    OverrideUse use = of(state, ids);
    Optional<OfferedOverrides> offered = Optional.of(new OfferedOverrides(state, generation));
    return new OverrideUse(use.brought, offered, use.hasZoneRules, use.free);
  }

  /// The same for a roll-back.
  static OverrideUse ofRollBack(State state, List<Long> ids) {
    OverrideUse use = of(state, ids);
    return state.hasZoneRules()
        ? new OverrideUse(use.brought, use.offered, true, OF_REMOVALS)
        : use;
  }

  /// The same overrides, not yet used, for a check that may fail: see [#adopt].
  OverrideUse fork() {
    return new OverrideUse(brought, offered, hasZoneRules, free);
  }

  /// Takes over the uses of a check that passed.
  void adopt(OverrideUse fork) {
    used.addAll(fork.used);
  }

  /// The reason to refuse these overrides, if any: unknown, used-up or expired ones are refused
  /// even where no guard needs them, so that nobody keeps relying on them.
  static Optional<Refusal> problem(State state, List<Long> ids) {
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

  /// `contents` as guards judge them: without signatures and proofs of absence, which come and go
  /// with signing.
  RecordSets answersOf(RecordSets contents) {
    return hasZoneRules ? Signatures.without(contents) : contents;
  }

  boolean lift(String rule, DomainName endpoint) {
    return lift(rule, endpoint, false);
  }

  /// Lets a change of the endpoint pass if an override or the change itself allows it.
  boolean lift(String rule, DomainName endpoint, GuardedChange change) {
    boolean isFree =
        free.contains(rule)
            || hasZoneRules && change.replacesOnlyAddress() && OF_REMOVALS.contains(rule);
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

  /// `state` with one use taken from each override that was needed. A used-up one stays on the
  /// record until it expires.
  State consumed(State state) {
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
}
