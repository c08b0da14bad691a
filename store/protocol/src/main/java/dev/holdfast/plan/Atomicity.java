package dev.holdfast.plan;

/// The status of a plan that goes live at all of its names in one step, or at none.
public enum Atomicity {
  /// The plan is live nowhere. While it is sealed, the fence admits it at all of its names.
  PENDING,
  /// The plan has gone live.
  APPLIED,
  /// A newer write came first at one of its names, so the store has abandoned the plan.
  OVERTAKEN,
  /// The plan has the contents of an import, and only `ImportZone` makes it live.
  IMPORT
}
