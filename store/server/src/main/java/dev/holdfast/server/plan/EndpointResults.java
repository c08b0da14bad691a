package dev.holdfast.server.plan;

import dev.holdfast.contract.Limits;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.translation.refusal.Refusals;
import dev.holdfast.v1.Verdict;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Builds the result of an enactment for each endpoint. The outcome lists only the refused
/// endpoints; the plan is live at all others.
final class EndpointResults {

  private EndpointResults() {}

  /// @param revision the revision of the enactment
  /// @param after the state after the enactment, or a later one
  static List<Verdict> of(
      Command.EnactPlan command, Outcome.PlanEnacted outcome, long revision, State after) {
    Map<DomainName, List<Refusal>> refused = byEndpoint(outcome.refused());
    return switch (command.scope()) {
      case Command.Scope.All() ->
          refused.entrySet().stream()
              .limit(Limits.NAMES_PER_CALL)
              .map(entry -> refused(entry.getKey(), entry.getValue(), command, after))
              .toList();
      case Command.Scope.Named(var endpoints) ->
          endpoints.stream()
              .map(owner ->
                  refused.containsKey(owner)
                      ? refused(owner, refused.get(owner), command, after)
                      : live(owner, outcome, revision, after))
              .toList();
    };
  }

  private static Map<DomainName, List<Refusal>> byEndpoint(List<Refusal> refusals) {
    return refusals.stream()
        .collect(Collectors.groupingBy(Refusals::endpoint, TreeMap::new, Collectors.toList()));
  }

  private static Verdict refused(
      DomainName owner, List<Refusal> refusals, Command command, State after) {
    return Verdict.newBuilder()
        .setName(owner.toString())
        .setOutcome(Verdict.Outcome.OUTCOME_REFUSED)
        .setLiveGeneration(Refusals.live(after, owner))
        .addAllRefusals(
            refusals.stream()
                .map(refusal -> Refusals.message(refusal, refusals, command, after))
                .toList())
        .build();
  }

  private static Verdict live(
      DomainName owner, Outcome.PlanEnacted outcome, long revision, State after) {
    return Verdict.newBuilder()
        .setName(owner.toString())
        .setOutcome(
            isByThisCall(owner, outcome, revision, after)
                ? Verdict.Outcome.OUTCOME_ENACTED
                : Verdict.Outcome.OUTCOME_ALREADY_LIVE)
        .setLiveGeneration(outcome.generation())
        .build();
  }

  /// Whether this call made the plan live at `owner`, rather than an earlier one. The counts decide
  /// if one of them is zero. Otherwise the endpoint's history has the revision at which the plan
  /// went live. If the history has dropped that entry, the plan is no longer live, and either
  /// result is right.
  private static boolean isByThisCall(
      DomainName owner, Outcome.PlanEnacted outcome, long revision, State after) {
    if (outcome.enacted() == 0 || outcome.alreadyLive() == 0) {
      return outcome.enacted() > 0;
    }
    return after
        .zones()
        .enclosing(owner)
        .flatMap(zone -> zone.endpoint(owner))
        .flatMap((Endpoint endpoint) -> endpoint.at(outcome.generation()))
        .filter(live -> live.change().revision() == revision)
        .isPresent();
  }
}
