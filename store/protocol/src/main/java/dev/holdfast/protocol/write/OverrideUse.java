package dev.holdfast.protocol.write;

import dev.holdfast.guard.GuardOverride;
import dev.holdfast.guard.Guards;
import dev.holdfast.guard.NeverEmpty;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.NameState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.pcollections.TreePMap;

/// The overrides that a command brings, and which of them it needed. A command uses an override at
/// most once, however many endpoints need it, and not at all if no guard refuses.
public final class OverrideUse {

  private final List<GuardOverride> brought;

  /// Present for the enactment of a plan.
  private final Optional<OfferedOverrides> offered;

  private final SortedSet<Long> used = new TreeSet<>();

  private OverrideUse(List<GuardOverride> brought, Optional<OfferedOverrides> offered) {
    this.brought = brought;
    this.offered = offered;
  }

  public static OverrideUse none() {
    return new OverrideUse(List.of(), Optional.empty());
  }

  /// The overrides with these ids, for a command that has checked them with [#problem].
  public static OverrideUse of(State state, List<Long> ids) {
    List<GuardOverride> brought =
        ids.isEmpty() ? List.of() : ids.stream().distinct().map(state.overrides()::get).toList();
    return new OverrideUse(brought, Optional.empty());
  }

  /// The overrides with these ids, and those for enactors that this plan may use.
  public static OverrideUse ofEnactment(State state, List<Long> ids, long generation) {
    OverrideUse use = of(state, ids);
    Optional<OfferedOverrides> offered = Optional.of(new OfferedOverrides(state, generation));
    return new OverrideUse(use.brought, offered);
  }

  /// Returns the same overrides with a separate record of uses, for a check that may fail. If the
  /// check passes, [#adopt] takes its uses over.
  OverrideUse fork() {
    return new OverrideUse(brought, offered);
  }

  boolean isUnused() {
    return used.isEmpty();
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

  /// Whether an override lifts `rule` at `endpoint`. That override then counts as needed.
  public boolean lift(String rule, DomainName endpoint) {
    return lift(rule, endpoint, false);
  }

  /// @param isLease whether the endpoint is a DHCP lease, which an override above it may end
  boolean lift(String rule, DomainName endpoint, boolean isLease) {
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

  /// Whether the command brings an override without an end for the DHCP leases at `endpoint`.
  boolean permitsLeasesAt(DomainName endpoint) {
    return !brought.isEmpty()
        && brought.stream().anyMatch(it -> !it.hasEnd() && it.endsLease(NeverEmpty.RULE, endpoint));
  }

  /// As [#lift], but only by an override that was granted for this very change: one that the
  /// command names, or one for its plan.
  boolean liftByOwn(String rule, DomainName endpoint) {
    Optional<GuardOverride> own =
        Stream.concat(
                brought.stream().filter(it -> !it.forEnactors()),
                offered.stream()
                    .flatMap(all -> all.at(endpoint).stream())
                    .filter(GuardOverride::isForOnePlan))
            .filter(it -> it.lifts(rule, endpoint))
            .findFirst();
    own.ifPresent(it -> used.add(it.id()));
    return own.isPresent();
  }

  /// Whether the name, or a name above it in its zone, has the permission to fail closed.
  boolean mayFailClosed(NameState name) {
    return offered.isPresent()
        && IntStream.rangeClosed(
                name.zone().orElseThrow().name().labelCount(), name.owner().labelCount())
            .mapToObj(name.owner()::ancestor)
            .flatMap(above -> offered.get().at(above).stream())
            .anyMatch(it -> it.rules().contains(Guards.FAIL_CLOSED));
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
          Comparator.comparing((GuardOverride one) -> !one.plans().contains(user(one)))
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
          if (override.isOfferedTo(user(override), state.clock())) {
            for (DomainName owner : override.endpoints()) {
              byName.computeIfAbsent(owner, _ -> new ArrayList<>(1)).add(override);
            }
          }
        }
      }
      return byName.getOrDefault(name, List.of());
    }

    /// The plan under which the use counts. All plans of one version of the files are one change.
    private long user(GuardOverride override) {
      Optional<Long> files = filesOf(generation);
      return override.plans().stream()
          .filter(plan -> files.isPresent() && filesOf(plan).equals(files))
          .findFirst()
          .orElse(generation);
    }

    private Optional<Long> filesOf(long plan) {
      return state
          .plans()
          .find(plan)
          .flatMap(Plan::stated)
          .filter(it -> it.statesDefinitions() && it.followsFiles())
          .map(it -> it.files().digest());
    }

    /// `override` after the enactment has needed it.
    GuardOverride used(GuardOverride override) {
      return override.usedBy(
          user(override), plan -> state.plans().find(plan).orElse(null) instanceof Plan.Sealed);
    }
  }
}
