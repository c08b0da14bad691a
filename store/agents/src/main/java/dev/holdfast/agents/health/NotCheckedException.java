package dev.holdfast.agents.health;

import java.io.IOException;

/// The planner cannot or may not run a check. That must not count against the backend, or all pools
/// would go down together.
final class NotCheckedException extends Exception {
  private static final long serialVersionUID = 1L;

  /// @param reason completes the phrase "The backend is not checked, because ..."
  NotCheckedException(String reason) {
    super(reason);
  }

  static NotCheckedException withoutSocket(IOException failure) {
    return new NotCheckedException(
        "the planner cannot open a socket: %s. Raise its limit of open files"
            .formatted(failure.getMessage()));
  }
}
