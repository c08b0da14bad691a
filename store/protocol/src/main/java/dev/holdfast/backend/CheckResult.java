package dev.holdfast.backend;

import dev.holdfast.record.Rdata;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// What one planner last reported about one backend.
///
/// @param problem why the check fails; empty while the backend is up
/// @param weight that the backend reports of itself; 0 if it reports none
/// @param pools the pools it belongs to, as people know them
/// @param since when the planner reported the backend to go up or down
/// @param found the addresses of a name that the planner has looked up
public record CheckResult(
    String problem, int weight, List<String> pools, Instant since, Optional<List<Rdata>> found) {

  public CheckResult {
    pools = List.copyOf(pools);
  }

  public boolean isDown() {
    return !problem.isEmpty();
  }
}
