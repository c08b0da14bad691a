package dev.holdfast.replica.consistency;

import dev.holdfast.format.Feature;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.traits.Traits;
import dev.holdfast.protocol.traits.Work;
import java.util.List;

/// A log entry with the states around it, and the rule for when its checksum may wait.
///
/// Each direct write adds an audit entry and a remembered reply, which later writes push out again.
/// One difference over many writes skips all items that came and went in between, so it is cheaper
/// than a difference for each entry. The rule reads only the log and the replicated state, so all
/// members stop at the same indexes, and can compare their sums there.
public record AppliedEntry(long index, List<Request> requests, State before, State after) {

  /// Under load, the checksum is computed once in this time of the store's clock. The size of the
  /// store, which the quota limits, is known with the same delay.
  private static final long MAX_WAIT_SECONDS = 10;

  /// Only under load do this many requests share an entry.
  private static final int MIN_BATCH = 8;

  boolean showsLoad() {
    return requests.size() >= MIN_BATCH;
  }

  /// Other commands can free much memory, which a waiting state would keep in use.
  boolean mayWait() {
    return after.has(Feature.FAST_STATE_SUMS)
        && period(before) == period(after)
        && requests.stream()
            .allMatch(
                request -> Traits.of(request.command(), before).work() instanceof Work.Direct);
  }

  private static long period(State state) {
    return Math.floorDiv(state.clock().getEpochSecond(), MAX_WAIT_SECONDS);
  }

  /// This entry together with the `earlier` ones that wait.
  AppliedEntry since(AppliedEntry earlier) {
    return new AppliedEntry(index, List.of(), earlier.before, after);
  }
}
