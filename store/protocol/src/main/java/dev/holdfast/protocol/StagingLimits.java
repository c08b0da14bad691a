package dev.holdfast.protocol;

import dev.holdfast.plan.Plan;
import java.util.Optional;

/// Limits the staged octets, so that a faulty planner cannot fill the memory of the nodes.
final class StagingLimits {

  private StagingLimits() {}

  static long octets(State state, String caller) {
    return state.plans().open().stream()
        .filter(open -> open.opened().author().equals(caller))
        .mapToLong(Plan::octets)
        .sum();
  }

  /// The refusal of `more` octets in `plan`, if a limit is reached. Staged octets count for the
  /// caller that opened the plan.
  static Optional<Refusal> tooLarge(State state, Plan.Open plan, long more) {
    String caller = plan.opened().author();
    long ofCaller = octets(state, caller);
    if (ofCaller + more > state.most(Limit.STAGED_OCTETS_OF_CALLER)) {
      return Optional.of(
          new Refusal.TooManyOctetsOfCaller(
              plan.generation(),
              caller,
              state.most(Limit.STAGED_OCTETS_OF_CALLER),
              ofCaller + more));
    }
    long inAll = state.plans().totals().octets();
    if (inAll + more > state.most(Limit.STAGED_OCTETS)) {
      return Optional.of(
          new Refusal.TooManyOctets(
              plan.generation(), state.most(Limit.STAGED_OCTETS), inAll + more));
    }
    return Optional.empty();
  }
}
