package dev.holdfast.chaos.incident.outage;

import java.time.Duration;

/// The settings of the stand-in.
///
/// @param fenced whether the lock record also holds the generation of the installed plan, so that a
///   write of an older one is refused
/// @param keptGenerations cleanup deletes plans more than this many generations older than the one
///   just applied
/// @param lockLifetime after which another enactor may take a lock that was not released
/// @param attempts how often an enactor tries to install a plan at an endpoint before it continues
///   with the next
/// @param backOff before the second attempt; doubled before each further one
/// @param rest from the end of a pass to the next search for a newer plan
public record OutageRules(
    boolean fenced,
    int keptGenerations,
    Duration lockLifetime,
    int attempts,
    Duration backOff,
    Duration rest) {

  /// The settings of the outage.
  public static final OutageRules UNFENCED =
      new OutageRules(
          false, 10, Duration.ofSeconds(2), 6, Duration.ofMillis(10), Duration.ofMillis(400));

  /// The same settings with the comparison in the write.
  public OutageRules withFence() {
    return new OutageRules(true, keptGenerations, lockLifetime, attempts, backOff, rest);
  }
}
