package dev.holdfast.access;

import java.util.Locale;

/// The roles. Every role may read; [dev.holdfast.protocol.controls.Permissions] lists what else
/// each may do.
public enum Role {
  /// Reads everything in its scope.
  READER,
  /// Writes plans.
  PLANNER,
  /// Makes plans live, here and at outside targets, and cleans up.
  ENACTOR,
  /// Does both, and makes manual changes to endpoints and zones.
  OPERATOR,
  /// Grants roles, and does everything else too.
  ADMIN;

  /// Whether this role permits everything that `other` permits.
  public boolean includes(Role other) {
    return switch (this) {
      case READER -> other == READER;
      case PLANNER, ENACTOR -> other == this || other == READER;
      case OPERATOR -> other != ADMIN;
      case ADMIN -> true;
    };
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
