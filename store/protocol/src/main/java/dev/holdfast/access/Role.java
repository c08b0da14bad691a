package dev.holdfast.access;

import dev.holdfast.format.Feature;
import dev.holdfast.format.Since;
import java.util.Locale;

/// The roles. Every role but [#BACKUP] may read; [dev.holdfast.protocol.controls.Permissions] lists
/// what else each may do.
public enum Role {
  /// Reads everything in its scope.
  READER,
  /// Writes plans.
  PLANNER,
  /// Makes plans live, here and at external providers, and cleans up.
  ENACTOR,
  /// Does both, and makes manual changes to endpoints and zones.
  OPERATOR,
  /// Grants roles, and does everything else too.
  ADMIN,
  /// Saves backups, and does nothing else.
  @Since(Feature.BACKUPS)
  BACKUP,
  /// Puts and deletes records, within the guards. This is the role for programs.
  @Since(Feature.WRITERS)
  WRITER;

  /// Whether this role permits everything that `other` permits.
  public boolean includes(Role other) {
    return switch (this) {
      case READER -> other == READER;
      case PLANNER, ENACTOR, WRITER -> other == this || other == READER;
      case OPERATOR -> other != ADMIN && other != BACKUP;
      case BACKUP -> other == BACKUP;
      case ADMIN -> true;
    };
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
