package dev.holdfast.server.call;

import java.time.Duration;
import java.util.Optional;

/// A rate limit. The bucket gains `perSecond` tokens each second, and holds at most that many.
public final class TokenBucket {

  private static final double NANOS_PER_SECOND = 1e9;

  private final int perSecond;
  private double tokens;
  private long filledNanos;

  public TokenBucket(int perSecond, long nowNanos) {
    this.perSecond = perSecond;
    this.tokens = perSecond;
    this.filledNanos = nowNanos;
  }

  /// Takes a token and returns empty, or returns the time until the next token if there is none.
  public synchronized Optional<Duration> take(long nowNanos) {
    fill(nowNanos);
    if (tokens >= 1) {
      tokens--;
      return Optional.empty();
    }
    return Optional.of(
        Duration.ofNanos((long) Math.ceil((1 - tokens) / perSecond * NANOS_PER_SECOND)));
  }

  /// Whether the bucket is full. It then equals a new one, and can be discarded.
  synchronized boolean isFull(long nowNanos) {
    fill(nowNanos);
    return tokens >= perSecond;
  }

  private void fill(long nowNanos) {
    double gained = Math.max(0, nowNanos - filledNanos) / NANOS_PER_SECOND * perSecond;
    tokens = Math.min(perSecond, tokens + gained);
    filledNanos = nowNanos;
  }
}
