package dev.holdfast.agents.health;

import java.util.OptionalInt;

/// The results of health checks at one moment. Immutable.
public interface HealthResults {

  boolean isKnown(HealthCheck check);

  /// False while the result is not known.
  boolean isDown(HealthCheck check);

  /// The weight that the backend reports of itself.
  OptionalInt weight(HealthCheck check);
}
