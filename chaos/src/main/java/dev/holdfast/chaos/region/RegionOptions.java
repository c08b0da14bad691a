package dev.holdfast.chaos.region;

import dev.holdfast.chaos.answer.PlanAddresses;
import dev.holdfast.protocol.Limit;
import java.time.Duration;

/// @param endpoints with addresses
/// @param backends whose health decides over endpoints, in pools of [PoolStates#BACKENDS]
/// @param checks of each planner: those of `backends`, and those of backends that never fail
/// @param changed endpoints that a deployment changes
/// @param failures of backends a minute; as many return
/// @param duration of the measured load
public record RegionOptions(
    int endpoints, int backends, int checks, int changed, int failures, Duration duration) {

  public static final int ENDPOINTS = 10_000;
  public static final int BACKENDS = 300;
  public static final int FAILURES = 30;
  public static final Duration DURATION = Duration.ofMinutes(2);

  /// Each has a listening socket, and a check every 2 s.
  private static final int MOST_BACKENDS = 10_000;

  /// Checks a second of each planner at the backends that never fail. Three planners and the
  /// backends then leave most of two cores to the cluster.
  private static final int STEADY_RATE = 500;

  private static final int MOST_ENDPOINTS = 1_000_000;
  private static final int MOST_FAILURES = 600;

  /// A deployment is one of this many parts of all endpoints, unless a number is given.
  private static final int PARTS = 10;

  /// The addresses of puts, of which there are ten a second, number them.
  private static final Duration LONGEST =
      Duration.ofSeconds(PlanAddresses.GENERATION_MAX / RecordPuts.PER_SECOND);

  /// @throws IllegalArgumentException with a message for the user
  public RegionOptions {
    within("endpoints", endpoints, 10, MOST_ENDPOINTS);
    within("backends", backends, PoolStates.BACKENDS, MOST_BACKENDS);
    within("changed", changed, 1, endpoints);
    within("failures", failures, 1, MOST_FAILURES);
    if (backends % PoolStates.BACKENDS != 0) {
      throw new IllegalArgumentException(
          "--backends is %d. It must be a multiple of %d, the size of a pool."
              .formatted(backends, PoolStates.BACKENDS));
    }
    within("checks", checks, backends, (int) Limit.CHECKS.usual());
    if (checks % PoolStates.BACKENDS != 0) {
      throw new IllegalArgumentException(
          "--checks is %d. It must be a multiple of %d, the size of a pool."
              .formatted(checks, PoolStates.BACKENDS));
    }
    if (backends / PoolStates.BACKENDS + changed >= endpoints) {
      throw new IllegalArgumentException(
          "%d endpoints are too few for %d with a pool and %d that deployments change. Set --endpoints higher, or --backends or --changed lower."
              .formatted(endpoints, backends / PoolStates.BACKENDS, changed));
    }
    if (!duration.isPositive() || duration.compareTo(LONGEST) > 0) {
      throw new IllegalArgumentException(
          "--duration is %d s. It must be greater than 0, and %d s at most."
              .formatted(duration.toSeconds(), LONGEST.toSeconds()));
    }
  }

  /// Without backends that never fail.
  public RegionOptions(int endpoints, int backends, int changed, int failures, Duration duration) {
    this(endpoints, backends, backends, changed, failures, duration);
  }

  /// The interval of the checks of backends that never fail.
  Duration steadyInterval() {
    return Duration.ofSeconds(Math.max(10, Math.ceilDiv(checks, STEADY_RATE)));
  }

  private static void within(String option, int value, int least, int most) {
    if (value < least || value > most) {
      throw new IllegalArgumentException(
          "--%s is %d. It must be %d to %d.".formatted(option, value, least, most));
    }
  }

  /// How many endpoints a deployment changes by default.
  public static int tenth(int endpoints) {
    return Math.max(1, endpoints / PARTS);
  }
}
