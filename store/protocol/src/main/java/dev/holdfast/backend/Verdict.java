package dev.holdfast.backend;

import dev.holdfast.record.Rdata;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// What the planners have agreed about a backend.
///
/// @param problem why the check fails; empty while the backend is up
/// @param weight the last one that the backend has reported of itself; 0 if it never has
/// @param found the addresses of the last successful lookup
/// @param since when the backend went up or down
public record Verdict(String problem, int weight, Optional<List<Rdata>> found, Instant since) {

  public boolean isDown() {
    return !problem.isEmpty();
  }
}
