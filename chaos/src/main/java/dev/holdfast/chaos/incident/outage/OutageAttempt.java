package dev.holdfast.chaos.incident.outage;

/// The result of one attempt to install a plan at an endpoint.
public sealed interface OutageAttempt {

  record Installed() implements OutageAttempt {}

  /// The plan was live there already.
  record AlreadyThere() implements OutageAttempt {}

  /// Another enactor has the lock.
  record Locked() implements OutageAttempt {}

  /// The store rejected the batch.
  record Rejected(String reason) implements OutageAttempt {}

  /// A newer plan is installed; only with the fence.
  record Fenced(long newer) implements OutageAttempt {}

  /// Whether another attempt may succeed.
  default boolean isWorthAnother() {
    return switch (this) {
      case Locked(), Rejected(var _) -> true;
      case Installed(), AlreadyThere(), Fenced(var _) -> false;
    };
  }
}
