package dev.holdfast.protocol.write;

import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Pools;
import dev.holdfast.format.Feature;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.RecordSets;
import dev.holdfast.zone.EndpointUpdate;
import java.util.Optional;

/// What the write of one endpoint means for the guard `max-endpoints-changed`.
enum ChangeKind {
  /// The writer is not counted, or the zone counts nothing.
  UNCOUNTED,
  /// The endpoint keeps its contents, and its pools gain nothing.
  RESTATED,
  /// A health plan moves the endpoint within its stored pools. The guard never refuses that.
  FAIL_OVER,
  /// A name begins to answer. It does not count, but it waits if its plan is refused.
  ADDED,
  /// An endpoint that answers gets other contents or wider pools.
  COUNTED;

  /// The kind of one write. Nothing is compared where no rule would use the result.
  static ChangeKind of(State state, Writer writer, EndpointUpdate update) {
    return switch (writer.rules().counted()) {
      case NO -> UNCOUNTED;
      case AS_FAIL_OVER -> FAIL_OVER;
      case YES -> {
        boolean isOfHealth = writer instanceof Writer.OfPlan it && it.plan().isOfHealth();
        yield state.has(Feature.WHOLE_PLAN_GUARD) && (isOfHealth || update.zone().countsPlans())
            ? of(update.before().endpoint(), update.contents(), update.after().pools(), isOfHealth)
            : UNCOUNTED;
      }
    };
  }

  /// @param pools those that the endpoint has afterwards
  /// @param isHealthPlan whether a plan writes it that claims to follow health checks
  static ChangeKind of(
      Optional<Endpoint> before, RecordSets next, Pools pools, boolean isHealthPlan) {
    if (before.isEmpty()) {
      return next.isEmpty() ? RESTATED : ADDED;
    }
    Endpoint endpoint = before.get();
    RecordSets live = endpoint.live().contents();
    if (live.equals(next)) {
      return live.isEmpty() || !widens(endpoint, pools) ? RESTATED : COUNTED;
    }
    if (isHealthPlan && endpoint.pools().allows(live, next)) {
      return FAIL_OVER;
    }
    return live.isEmpty() ? ADDED : COUNTED;
  }

  /// Wider pools count, because a later fail-over could otherwise publish values that no guard has
  /// judged. Contents from before format 6 came without their pools, so those may follow freely.
  private static boolean widens(Endpoint endpoint, Pools pools) {
    boolean isFromBefore = endpoint.pools().isEmpty() && endpoint.live().change().generation() == 0;
    return !isFromBefore && endpoint.pools().widens(pools);
  }

  /// Whether a refusal by the guard stops this write.
  boolean isGuarded() {
    return this == ADDED || this == COUNTED;
  }
}
