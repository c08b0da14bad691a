package dev.holdfast.protocol.zones;

import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.plan.PlanDigest;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import java.util.Optional;

/// Compare-and-swap for direct writes: the expectations of a put or a deletion, and the comparisons
/// of a transaction. They read the state of the step that writes, so they cannot be out of date.
final class Preconditions {

  private Preconditions() {}

  static Optional<Refusal> unmet(State state, Command.Expectation expectation) {
    DomainName owner = expectation.owner();
    Optional<Long> live =
        state
            .zones()
            .at(owner)
            .endpoint()
            .filter(found -> !found.isRetired())
            .map(found -> found.live().generation());
    return switch (expectation.precondition()) {
      case Command.Precondition.Absent() ->
          live.map(generation -> new Refusal.RecordSetsPresent(owner, generation));
      case Command.Precondition.Present() ->
          live.isPresent() ? Optional.empty() : Optional.of(new Refusal.RecordSetsAbsent(owner));
      case Command.Precondition.AtGeneration(long expected) ->
          live.equals(Optional.of(expected))
              ? Optional.empty()
              : Optional.of(new Refusal.OtherGeneration(owner, expected, live));
    };
  }

  static boolean holds(State state, Command.Comparison comparison) {
    DomainName owner =
        comparison
            .type()
            .map(type -> state.endpointOf(comparison.owner(), type))
            .orElse(comparison.owner());
    Optional<Endpoint> endpoint =
        state.zones().at(owner).endpoint().filter(found -> !found.isRetired());
    RecordSets contents = contents(endpoint, comparison);
    return switch (comparison.condition()) {
      case Command.Condition.Exists(boolean whether) -> contents.isEmpty() != whether;
      case Command.Condition.InUse(boolean whether) -> state.zones().at(owner).isInUse() == whether;
      case Command.Condition.AtRevision(long revision) ->
          endpoint.filter(found -> found.live().change().revision() == revision).isPresent();
      case Command.Condition.AtGeneration(long generation) ->
          endpoint.filter(found -> found.live().generation() == generation).isPresent();
      case Command.Condition.Contents(Digest digest) ->
          !contents.isEmpty()
              && PlanDigest.extend(PlanDigest.EMPTY, owner, contents).equals(digest);
    };
  }

  /// The record sets that the comparison checks: all of the endpoint's, or those of one type.
  private static RecordSets contents(Optional<Endpoint> endpoint, Command.Comparison comparison) {
    RecordSets all = endpoint.map(found -> found.live().contents()).orElse(RecordSets.NONE);
    return comparison
        .type()
        .map(type -> all.find(type).map(RecordSets::of).orElse(RecordSets.NONE))
        .orElse(all);
  }
}
