package dev.holdfast.server.translation.refusal;

import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.protocol.state.State;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Gives the time after which a request that was refused by a quota may be sent again.
final class Throttling {

  /// The usual time until the quota of each rule has headroom again: planners seal, enactors clean
  /// up, claims expire. A rule whose quota only a person can free has none.
  private static final Map<String, Duration> BY_RULE =
      Map.of(
          Rule.TOO_MANY_OPEN_PLANS, Duration.ofSeconds(2),
          Rule.STAGED_OCTETS_OF_CALLER, Duration.ofSeconds(2),
          Rule.STAGED_OCTETS, Duration.ofSeconds(5),
          Rule.TOO_MANY_PLANS, Duration.ofSeconds(10),
          Rule.TOO_MANY_CLAIMS, Duration.ofSeconds(10));

  private Throttling() {}

  static boolean isThrottled(List<Refusal> refusals) {
    return refusals.stream().allMatch(refusal -> Rule.CAPACITY_RULES.contains(refusal.rule()));
  }

  /// How long to wait; absent where waiting alone does not help.
  ///
  /// @param after the state after the refusal, or a later one
  static Optional<Duration> retryAfter(List<Refusal> refusals, Command command, State after) {
    String rule = refusals.getFirst().rule();
    return rule.equals(Rule.STAGED_OCTETS_OF_CALLER) && isTooLargeByItself(command, after)
        ? Optional.empty()
        : Optional.ofNullable(BY_RULE.get(rule));
  }

  /// Whether the chunk's plan alone uses up its caller's quota, so that no other plan can free any.
  private static boolean isTooLargeByItself(Command command, State after) {
    return command instanceof Command.StageRecordSets stage
        && after.plans().find(stage.generation()).orElse(null) instanceof Plan.Open plan
        && after.plans().open().stream()
            .filter(other -> other.generation() != plan.generation())
            .filter(other -> other.opened().author().equals(plan.opened().author()))
            .allMatch(other -> other.octets() == 0);
  }
}
