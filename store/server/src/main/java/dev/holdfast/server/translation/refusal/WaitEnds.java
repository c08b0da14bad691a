package dev.holdfast.server.translation.refusal;

import dev.holdfast.endpoint.Removals;
import dev.holdfast.guard.Guard.Violation;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Finds the time at which a refused change fits into a sliding window, for the refusals that do
/// not store it. The time holds if no other change takes the headroom first.
final class WaitEnds {

  private WaitEnds() {}

  /// Empty if waiting does not help, or if `state` no longer has the changes that filled the
  /// window.
  static Optional<Instant> of(Refusal refusal, State state) {
    Optional<Instant> end =
        switch (refusal) {
          case Refusal.GuardBroken broken
              when broken.violation() instanceof Violation.RemovedTooFast it && it.fitsLater() ->
              ofVelocity(it, removals(broken.name(), state));
          case Refusal.OverRetirementBudget it when it.names() <= it.budget() ->
              state
                  .zones()
                  .at(it.name())
                  .zone()
                  .flatMap(zone -> zone.retirementAt(it.name()))
                  .map(permission ->
                      permission
                          .spent()
                          .whenDownTo(it.budget() - it.names(), it.window(), state.clock()));
          case Refusal _ -> Optional.empty();
        };
    return end.filter(state.clock()::isBefore);
  }

  private static List<Removals.Removal> removals(DomainName name, State state) {
    return state
        .zones()
        .at(name)
        .endpoint()
        .map(it -> it.removals().oldestFirst())
        .orElse(List.of());
  }

  /// Adds the earlier removals to the change, the newest first. The change has to wait for the one
  /// that takes the sum over the limit.
  private static Optional<Instant> ofVelocity(
      Violation.RemovedTooFast refused, List<Removals.Removal> oldestFirst) {
    long removed = refused.removed() - refused.removedEarlier();
    long total = refused.total() - refused.removedEarlier();
    for (Removals.Removal removal : oldestFirst.reversed()) {
      removed += removal.addresses();
      total += removal.addresses();
      if (100 * removed > refused.percent() * total) {
        return Optional.of(removal.at().plus(refused.window()));
      }
    }
    return Optional.empty();
  }
}
