package dev.holdfast.protocol.controls;

import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.SavedBackup;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Transition;

/// ReportBackup.
public final class BackupTransitions {
  private BackupTransitions() {}

  /// Keeps the backup with the highest revision. An order by time would let one wrong clock hide
  /// all later backups.
  public static Transition reportBackup(State state, SavedBackup reported) {
    SavedBackup backup =
        new SavedBackup(
            Math.min(reported.revision(), state.revision()),
            reported.takenAt().isAfter(state.clock()) ? state.clock() : reported.takenAt());
    boolean isNewest =
        state
            .counters()
            .lastBackup()
            .filter(last -> last.revision() >= backup.revision())
            .isEmpty();
    return Transition.of(
        isNewest ? state.with(state.counters().with(backup)) : state, new Outcome.BackupReported());
  }
}
