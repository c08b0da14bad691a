package dev.holdfast.agents.enactor;

import dev.holdfast.protocol.Rule;
import dev.holdfast.v1.EnactPlanResponse;
import dev.holdfast.v1.Refusal;
import java.util.List;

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
      implements EnactmentOutcome {}

  /// Whether the call was refused only because it changes too many endpoints, so that a smaller one
  /// might pass.
  default boolean isTooManyEndpoints() {
    return this instanceof Refused refused
        && refused.refusals().stream().allMatch(one -> one.getRule().equals(TOO_MANY));
  }

  /// The zones whose limit on changed endpoints the call exceeds.
  default List<String> zonesOverLimit() {
    return this instanceof Refused refused
        ? refused.refusals().stream()
            .filter(one -> one.getRule().equals(TOO_MANY))
            .map(Refusal::getSubject)
            .toList()
        : List.of();
  }

  /// Whether it was refused because something newer is live at one of its endpoints.
  default boolean isOvertaken() {
    return this instanceof Refused refused
        && refused.refusals().stream().anyMatch(one -> one.getRule().equals(Rule.STALE_GENERATION));
  }

  /// The guard that limits how many of a zone's endpoints one change may touch.
  String TOO_MANY = "max-endpoints-changed";
}
