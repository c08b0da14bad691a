package dev.holdfast.wanted;

import dev.holdfast.record.InvalidRecordException;

/// What to answer when too few values of a pool are healthy.
///
/// @param minHealthyPercent the least healthy share of a pool, by weight
public record FailurePolicy(int minHealthyPercent, Action action) {
  /// If most of a pool fails at once, the fault is more likely at the checks than in the pool.
  public static final FailurePolicy STANDARD = new FailurePolicy(50, Action.FAIL_OPEN);

  /// What happens below the least share.
  public enum Action {
    /// Another pool answers. If none has its least share, one answers with all its values.
    FAIL_OPEN,
    /// The last answer stays.
    KEEP_LAST,
    /// The next pool answers. If none has its least share, the default answer does.
    FALLBACK,
    /// Only healthy values answer. Without any, the record set is withdrawn.
    FAIL_CLOSED
  }

  public FailurePolicy {
    if (minHealthyPercent < 0 || minHealthyPercent > 100) {
      throw new InvalidRecordException(
          "the least healthy share %d is not in 0..100".formatted(minHealthyPercent));
    }
  }

  public boolean hasEnough(long healthyWeight, long weight) {
    return healthyWeight > 0 && 100 * healthyWeight >= minHealthyPercent * weight;
  }
}
