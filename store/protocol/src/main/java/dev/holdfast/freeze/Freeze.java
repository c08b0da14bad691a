package dev.holdfast.freeze;

import dev.holdfast.access.Area;
import dev.holdfast.endpoint.Change;

/// A freeze in force.
///
/// @param area the frozen part: the whole store, a zone, or one name
/// @param by who froze it, when, and why
public record Freeze(Area area, Change by) {

  /// The freeze of a rollback keeps plans from undoing the repair. Failover and operators go on.
  public boolean isOfRollBack() {
    return by.isUndo();
  }
}
