package dev.holdfast.agents.enactor;

import dev.holdfast.contract.Limits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/// The options of an enactor.
///
/// @param atomic whether a plan goes live as a whole or not at all. Otherwise each endpoint
///   succeeds or is refused on its own
/// @param sliceSize how many endpoints one call writes, unless the enactor is atomic
/// @param keepPlans how many of the newest sealed plans cleanup keeps, even if they are not in use
/// @param recheck how often the enactor checks for remaining work while no event arrives
/// @param gateTokens by the URL of a gate, the file with the bearer token for it
public record EnactorOptions(
    boolean atomic, int sliceSize, int keepPlans, Duration recheck, Map<String, Path> gateTokens) {

  public static final EnactorOptions DEFAULT =
      new EnactorOptions(false, Limits.NAMES_PER_CALL, 5, Duration.ofSeconds(30), Map.of());

  public EnactorOptions {
    if (sliceSize < 1 || sliceSize > Limits.NAMES_PER_CALL) {
      throw new IllegalArgumentException(
          "a slice has 1 to %d names, not %d".formatted(Limits.NAMES_PER_CALL, sliceSize));
    }
    if (keepPlans < 1) {
      throw new IllegalArgumentException(
          "the number of plans to keep must be at least 1, not " + keepPlans);
    }
    if (!recheck.isPositive()) {
      throw new IllegalArgumentException("the recheck interval must be positive");
    }
  }

  public EnactorOptions withAtomic(boolean changed) {
    return new EnactorOptions(changed, sliceSize, keepPlans, recheck, gateTokens);
  }

  public EnactorOptions withSliceSize(int changed) {
    return new EnactorOptions(atomic, changed, keepPlans, recheck, gateTokens);
  }

  public EnactorOptions withKeepPlans(int changed) {
    return new EnactorOptions(atomic, sliceSize, changed, recheck, gateTokens);
  }

  public EnactorOptions withRecheck(Duration changed) {
    return new EnactorOptions(atomic, sliceSize, keepPlans, changed, gateTokens);
  }
}
