package dev.holdfast.protocol.write;

import dev.holdfast.protocol.core.Draft;
import dev.holdfast.protocol.core.WriteRules;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.Zones;

/// The write of one endpoint, before it is judged.
///
/// @param holds `Holds(e, content)`: the endpoint wants this already. It then gets the new
///   generation and pools, but no entry in its history and no event
record Proposal(EndpointUpdate update, boolean holds, ChangeKind kind)
    implements WriteRules.Accepted {
  /// Whether it takes an earlier edit back.
  boolean isUndo() {
    return !holds && update.after().live().change().isUndo();
  }

  /// The zones before and after this write. Most writes lead to no alias, so their guards need no
  /// merged draft.
  Draft.Trial tryIn(Draft draft) {
    if (holds) {
      return new Draft.Trial(update, draft.zones(), draft.zones());
    }
    Zones merged = draft.mergedSoFar();
    return AffectedAliases.isIsolated(update, merged.aliases())
        ? new Draft.Trial(update, merged, merged)
        : draft.tryOut(update);
  }
}
