package dev.holdfast.agents.planner;

import dev.holdfast.protocol.reports.EndpointStatus;
import dev.holdfast.record.DomainName;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// The plans that guards hold back, by the names that were seen waiting for them.
///
/// When a fail-over or an edit overtakes such a plan at some names, these names need a new plan. A
/// plan of only these names could pass `max-endpoints-changed`, although the whole was refused. So
/// the planner withdraws the held plan, and proposes all its names again in one plan. Any thread
/// may call any method.
final class HeldPlans {

  /// Enactors leave a name to the newest plan, so the new plan waits until the fail-overs are live.
  /// After this time it goes ahead, because a fail-over may be refused too.
  static final Duration LONGEST_WAIT = Duration.ofMinutes(1);

  private final Map<DomainName, Long> byName = new HashMap<>();

  /// Those of the names at which a fail-over is sealed and not live yet.
  private final Set<DomainName> failingOver = new HashSet<>();

  private final Set<Long> toReplace = new TreeSet<>();
  private final Set<Long> replaced = new HashSet<>();
  private Optional<Instant> waitingSince = Optional.empty();

  /// The held plan that this name waits for, or has waited for until a fail-over.
  synchronized Optional<Long> at(DomainName owner) {
    return Optional.ofNullable(byName.get(owner));
  }

  /// Takes in what the store has at a name, before the [Reconciler] decides.
  synchronized void see(EndpointStatus name) {
    failingOver.remove(name.owner());
    name.waiting()
        .ifPresent(plan -> {
          if (Reconciler.isFailOver(plan)) {
            sealedFailOver(name.owner());
          } else if (plan.isHeld() && !replaced.contains(plan.generation())) {
            byName.put(name.owner(), plan.generation());
          } else {
            byName.remove(name.owner());
          }
        });
  }

  synchronized void sealedFailOver(DomainName owner) {
    if (byName.containsKey(owner)) {
      failingOver.add(owner);
    }
  }

  /// The name needs no plan any more.
  synchronized void forget(DomainName owner) {
    byName.remove(owner);
    failingOver.remove(owner);
  }

  synchronized void requestReplacement(long generation) {
    if (!replaced.contains(generation)) {
      toReplace.add(generation);
    }
  }

  /// The plans to withdraw at this moment, oldest first.
  ///
  /// @param isPlanningFailOver whether more fail-overs may be about to be sealed
  synchronized List<Long> due(boolean isPlanningFailOver, Instant now) {
    if (toReplace.isEmpty()) {
      return List.of();
    }
    waitingSince = waitingSince.or(() -> Optional.of(now));
    boolean isOverdue = !now.isBefore(waitingSince.get().plus(LONGEST_WAIT));
    return isOverdue || !isPlanningFailOver && failingOver.isEmpty()
        ? List.copyOf(toReplace)
        : List.of();
  }

  /// Notes that these plans are withdrawn, and returns their names.
  synchronized List<DomainName> withdrawn(List<Long> generations) {
    replaced.addAll(generations);
    generations.forEach(toReplace::remove);
    waitingSince = Optional.empty();
    List<DomainName> names = new ArrayList<>();
    byName.forEach((owner, generation) -> {
      if (replaced.contains(generation)) {
        names.add(owner);
      }
    });
    names.forEach(this::forget);
    return names;
  }
}
