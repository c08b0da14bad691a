package dev.holdfast.protocol;

import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.format.Feature;
import dev.holdfast.format.Legacy;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.verdicts.Voting;
import dev.holdfast.protocol.write.OldManualChanges;
import dev.holdfast.protocol.write.PlanEffects;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Converts what earlier formats have stored, in the step in which a cluster begins a newer format.
@Legacy
final class Upgrade {

  private Upgrade() {}

  static State to(int format, State state) {
    State marked =
        Feature.ONE_UNDO.isIn(format) && !state.has(Feature.ONE_UNDO)
            ? OldManualChanges.withUncertainProvenance(state)
            : state;
    State next =
        (Feature.DEFINITIONS.isIn(format) ? OldManualChanges.withStoredMarks(marked) : marked)
            .reaching(format);
    if (next.has(Feature.VERDICTS) && !state.has(Feature.VERDICTS)) {
      next = Voting.begun(next);
    }
    if (next.has(Feature.FAIL_OVER_ROOM) && !state.has(Feature.FAIL_OVER_ROOM)) {
      next = withTrimmedHistories(next);
    }
    // A waiting plan may now replace manual changes that it would have left alone.
    if (next.has(Feature.EXACT_MARKS)
        && !state.has(Feature.EXACT_MARKS)
        && state.has(Feature.SOURCES)) {
      next = PlanEffects.recounted(next);
    }
    if (next.has(Feature.HIDDEN_PARENT_RECORDS) && state.hidesParentRecords()) {
      next = next.with(next.counters().keepingParentRecordsHidden());
    }
    return next;
  }

  /// `state` with only the last failover in each history, which frees a store that they have
  /// filled.
  private static State withTrimmedHistories(State state) {
    List<EndpointUpdate> trimmed = new ArrayList<>();
    for (Zone zone : state.zones().all()) {
      zone.endpoints()
          .forEach((owner, endpoint) -> {
            Endpoint rest = endpoint.keepingFailOvers(1);
            if (rest != endpoint) {
              trimmed.add(
                  new EndpointUpdate(
                      new NameState(owner, Optional.of(zone), Optional.of(endpoint)), rest));
            }
          });
    }
    return trimmed.isEmpty() ? state : state.with(state.zones().with(trimmed));
  }
}
