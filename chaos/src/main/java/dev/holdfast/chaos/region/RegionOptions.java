package dev.holdfast.chaos.region;

import dev.holdfast.chaos.answer.PlanAddresses;
import dev.holdfast.protocol.state.Limit;
import java.time.Duration;

/// The size of a region and of its load.
///
/// @param endpoints the number of endpoints with addresses
/// @param backends the number of backends that may fail, in pools of [PoolStates#BACKENDS]
/// @param checks the health checks of each planner, for `backends` and for others that never fail
/// @param changed the number of endpoints that a deployment changes
/// @param failures the number of backends that fail each minute; the same number recover
/// @param duration how long the load is measured
public record RegionOptions(
    int endpoints, int backends, int checks, int changed, int failures, Duration duration) {

  public static final int ENDPOINTS = 10_000;
  public static final int BACKENDS = 300;
  public static final int FAILURES = 30;
  public static final Duration DURATION = Duration.ofMinutes(2);

  /// The limit exists because each backend needs a listening socket, and a check every 2 s.
  private static final int MAX_BACKENDS = 10_000;

  /// How many checks per second each planner sends to the backends that never fail. At this rate,
  /// three planners and the backends leave most of two cores to the cluster.
  private static final int STEADY_RATE = 500;

  private static final int MAX_ENDPOINTS = 1_000_000;
  private static final int MAX_FAILURES = 600;

  /// By default, a deployment changes a tenth of all endpoints.
  private static final int PARTS = 10;

  /// Each put encodes its serial number in its address. At ten puts per second, the addresses last
  /// for this long.
  private static final Duration MAX =
      Duration.ofSeconds(PlanAddresses.GENERATION_MAX / RecordPuts.PER_SECOND);

  /// @throws IllegalArgumentException with a message for the user
  public RegionOptions {
    within("endpoints", endpoints, 10, MAX_ENDPOINTS);
    within("backends", backends, PoolStates.BACKENDS, MAX_BACKENDS);
    within("changed", changed, 1, endpoints);
    within("failures", failures, 1, MAX_FAILURES);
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
          "--endpoints is %d, which is too few: %d names have a pool of backends, and deployments change %d others. Set --endpoints higher, or --backends or --changed lower."
              .formatted(endpoints, backends / PoolStates.BACKENDS, changed));
    }
    if (!duration.isPositive() || duration.compareTo(MAX) > 0) {
      throw new IllegalArgumentException(
          "--duration is %d s. It must be greater than 0, and %d s at most."
              .formatted(duration.toSeconds(), MAX.toSeconds()));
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

  /// Checks the number of names in the comparison of a drain with a plan.
  ///
  /// @throws IllegalArgumentException with a message for the user
  public static void checkDrained(int names) {
    within("drained", names, 0, MAX_ENDPOINTS);
  }

  /// How many endpoints a deployment changes by default.
  public static int tenth(int endpoints) {
    return Math.max(1, endpoints / PARTS);
  }
}
