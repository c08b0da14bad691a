package dev.holdfast.protocol.state;

import dev.holdfast.format.Feature;
import dev.holdfast.format.Since;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.Stored;
import java.util.List;
import java.util.Optional;

/// The health of one backend, as a planner reports it.
///
/// @param check what is checked; equal for all planners that check the same
/// @param problem why the check fails; empty while the backend is up
/// @param weight that the backend reports of itself; 0 if it reports none
/// @param pools the pools it belongs to, as people know them
/// @param found the addresses of a name that the planner has looked up; absent while it is unsure
/// @param checkedAfter a revision that the planner knew before it began the `rise` or `fall` checks
///   behind this result; 0 if it does not say
/// @param isTentative whether the result rests on fewer checks than that
public record Backend(
    String check,
    String problem,
    @Stored(4) int weight,
    @Stored(3) List<String> pools,
    @Since(value = Feature.DEFINITIONS, dispensable = true) Optional<List<Rdata>> found,
    @Since(value = Feature.VERDICTS, dispensable = true) long checkedAfter,
    @Since(value = Feature.VERDICTS, dispensable = true) boolean isTentative) {

  public Backend(
      String check, String problem, int weight, List<String> pools, Optional<List<Rdata>> found) {
    this(check, problem, weight, pools, found, 0, false);
  }

  public Backend(String check, String problem, int weight, List<String> pools) {
    this(check, problem, weight, pools, Optional.empty());
  }

  public Backend(String check, String problem, List<String> pools) {
    this(check, problem, 0, pools);
  }

  public Backend {
    Limits.checkText("a check", check, 1, Limits.CHECK);
    Limits.checkText("the problem of a backend", problem, 0, Limits.PROBLEM);
    if (weight < 0 || weight > Limits.WEIGHT || pools.size() > Limits.POOLS_OF_BACKEND) {
      throw new IllegalArgumentException(
          "a backend has weight %d and %d pools; at most %d and %d are allowed"
              .formatted(weight, pools.size(), Limits.WEIGHT, Limits.POOLS_OF_BACKEND));
    }
    pools.forEach(pool -> Limits.checkText("the name of a pool", pool, 1, Limits.POOL_NAME));
    pools = List.copyOf(pools);
    found = found.map(List::copyOf);
    if (found
        .filter(all ->
            all.size() > Limits.FOUND_ADDRESSES
                || all.stream().anyMatch(it -> it.length() != 4 && it.length() != 16))
        .isPresent()) {
      throw new IllegalArgumentException(
          "a lookup finds at most %d values, all of them addresses"
              .formatted(Limits.FOUND_ADDRESSES));
    }
  }
}
