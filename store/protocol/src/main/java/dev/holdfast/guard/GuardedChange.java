package dev.holdfast.guard;

import dev.holdfast.endpoint.ReachableAddresses;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// One endpoint before and after a change, as guards see it.
///
/// @param settings the guards in force at the endpoint: its own, completed by those of its zone
/// @param live what it holds now
/// @param next what it would hold
/// @param reached the addresses reached through it now
/// @param reachable the addresses that would be reached through it after the change
/// @param lostLately addresses it lost within the window of `velocity`, before this change
public record GuardedChange(
    GuardSettings settings,
    RecordSets live,
    RecordSets next,
    ReachableAddresses reached,
    ReachableAddresses reachable,
    int lostLately) {

  /// Whether the only address of an endpoint is replaced. A guard on removals would forbid that
  /// altogether, because no part of a single address can be kept.
  public boolean replacesOnlyAddress() {
    return reached.size() == 1 && reachable.size() > 0;
  }

  /// The addresses whose loss is no removal, because each is the only one of its family, and the
  /// endpoint keeps that family.
  public List<Rdata> replaceable() {
    return reached.onlyOfFamiliesIn(reachable);
  }

  /// The first violation that `guard` finds in the change as the clients of one variant see it.
  Optional<Guard.Violation> inAnyVariant(Function<GuardedChange, Optional<Guard.Violation>> guard) {
    if (reached.parts().isEmpty() && reachable.parts().isEmpty()) {
      return guard.apply(this);
    }
    List<ReachableAddresses> before = reached.forVariantsOf(reachable);
    List<ReachableAddresses> after = reachable.byVariant();
    return IntStream.range(0, after.size())
        .mapToObj(
            i -> new GuardedChange(settings, live, next, before.get(i), after.get(i), lostLately))
        .flatMap(variant -> guard.apply(variant).stream())
        .findFirst();
  }

  /// What is left of a failover once the addresses in `back` have returned and the spares are gone.
  /// A return adds capacity, so the guards on removals judge only this rest.
  public GuardedChange afterReturn(List<Rdata> back, Set<Rdata> spares) {
    Stream<Rdata> kept =
        reached.addresses().stream()
            .filter(it -> !spares.contains(it) || reachable.addresses().contains(it));
    ReachableAddresses returned =
        new ReachableAddresses(Stream.concat(kept, back.stream()).toList(), reached.outside());
    return new GuardedChange(
        settings, live, next, returned, reachable, Math.max(0, lostLately - back.size()));
  }

  /// This change as if the endpoint also led to `more` afterwards.
  public GuardedChange withAlso(List<Rdata> more) {
    if (more.isEmpty()) {
      return this;
    }

    return new GuardedChange(settings, live, next, reached, reachable.with(more), lostLately);
  }
}
