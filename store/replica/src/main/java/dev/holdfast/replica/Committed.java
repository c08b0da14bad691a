package dev.holdfast.replica;

import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.Reply;
import java.time.Duration;

/// A reply and the position of its request in the log.
///
/// @param offset the request's place among those of the log entry, from 0
/// @param applying how long this node took to apply the entry
public record Committed(long index, int offset, Reply reply, Duration applying) {

  /// The answer to a repeated request, which has no position in the log.
  public static Committed repeatOf(Reply first) {
    return new Committed(0, 0, refusesTheId(first) ? first : first.repeated(), Duration.ZERO);
  }

  /// The state machine does not remember such a refusal, and gives it anew to each attempt. Marked
  /// as a repeat, it would claim to be the result of the request that had the id first.
  private static boolean refusesTheId(Reply reply) {
    return reply.outcome() instanceof Outcome.Refused refused
        && refused.refusals().stream()
            .anyMatch(it ->
                it instanceof Refusal.RequestIdReused || it instanceof Refusal.RequestForgotten);
  }
}
