package dev.holdfast.server.call;

/// A group of calls with limits of its own, so that one group cannot use up another's capacity. For
/// example, a flood of changes must not keep an operator from freezing the affected names.
public enum Lane {
  /// Repairs (rollback, freezes, overrides), and calls by which nodes and people observe the
  /// cluster. They are few, so little capacity is reserved.
  FAST,

  /// The reports of backends, for which a failover may wait.
  REPORTS,
  /// Calls that change nothing.
  READS,
  /// All other changes.
  BULK
}
