package dev.holdfast.agents.enactor;

import dev.holdfast.protocol.state.Rule;
import dev.holdfast.rollout.RollOutPolicy;
import dev.holdfast.v1.EnactPlanResponse;
import dev.holdfast.v1.Refusal;
import java.util.List;
import java.util.stream.Stream;

/// The result of one call that enacts a plan, at all its endpoints or at a slice of them.
public sealed interface EnactmentOutcome {

  /// The call was carried out. In independent mode some endpoints may have been refused.
  record Live(EnactPlanResponse response) implements EnactmentOutcome {}

  /// The call was refused as a whole; all endpoints stayed as they were.
  ///
  /// @param refusals the refusals in the response, which may be fewer than `totalCount`
  /// @param revision the store's revision at the decision, or 0 if a node refused the call before
  ///   it entered the log
  record Refused(List<Refusal> refusals, int totalCount, long revision)
      implements EnactmentOutcome {

    /// Whether the same call may pass later although nothing in the store has changed.
    boolean endsWithTime() {
      return refusals.stream()
          .allMatch(one ->
              one.getCause().equals("over-budget") || one.getCause().equals("removed-too-fast"));
    }
  }

  /// Whether some endpoints wait for a rollout, or for their backends.
  default boolean hasToWait() {
    Stream<Refusal> refusals =
        switch (this) {
          case Live live ->
              live.response().getVerdictsList().stream()
                  .flatMap(it -> it.getRefusalsList().stream());
          case Refused refused -> refused.refusals().stream();
        };
    return refusals.anyMatch(
        one -> one.getRule().equals(RollOutPolicy.RULE) || BackendWaits.isWait(one));
  }

  /// Whether it was refused because something newer is live at one of its endpoints.
  default boolean isOvertaken() {
    return this instanceof Refused refused
        && refused.refusals().stream().anyMatch(one -> one.getRule().equals(Rule.STALE_GENERATION));
  }
}
