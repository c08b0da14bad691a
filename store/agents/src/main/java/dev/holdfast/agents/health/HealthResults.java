package dev.holdfast.agents.health;

import dev.holdfast.record.Rdata;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// The results of health checks at one moment. Immutable.
public interface HealthResults {

  boolean isKnown(HealthCheck check);

  /// False while the result is not known.
  boolean isDown(HealthCheck check);

  /// The weight that the backend reports of itself.
  OptionalInt weight(HealthCheck check);

  /// The addresses that this planner is to publish for the lookup of an ALIAS; an empty list if the
  /// target has none of that family. There is no list if the live addresses are to stay, because
  /// the lookup fails or the result of another planner counts.
  default Optional<List<Rdata>> addresses(HealthCheck lookup) {
    return Optional.empty();
  }
}
