package dev.holdfast.chaos.incident.side;

/// When the late enactor is released.
public enum ReleaseMoment {
  /// When cleanup is about to delete the plan it holds.
  AT_CLEAN_UP,
  /// When cleanup has deleted it.
  AFTER_CLEAN_UP
}
