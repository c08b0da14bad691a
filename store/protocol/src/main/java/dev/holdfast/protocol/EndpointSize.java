package dev.holdfast.protocol;

import dev.holdfast.plan.PlanContents;
import dev.holdfast.record.RecordSets;
import dev.holdfast.zone.NameState;
import java.util.Optional;

/// Limits the contents of one name, so that an API response can hold them. Contents above the limit
/// may still shrink.
final class EndpointSize {

  private EndpointSize() {}

  /// The refusal of `contents` at a name, if they are too large.
  static Optional<Refusal> refusal(State state, NameState before, RecordSets contents) {
    long mostSets = state.most(Limit.RECORD_SETS);
    if (contents.size() > Math.max(mostSets, before.contents().size())) {
      return Optional.of(new Refusal.TooManyRecordSets(before.owner(), mostSets, contents.size()));
    }
    long most = state.most(Limit.ENDPOINT_OCTETS);
    long octets = PlanContents.octets(before.owner(), contents);
    return octets <= most || octets <= PlanContents.octets(before.owner(), before.contents())
        ? Optional.empty()
        : Optional.of(new Refusal.EndpointTooLarge(before.owner(), most, octets));
  }
}
