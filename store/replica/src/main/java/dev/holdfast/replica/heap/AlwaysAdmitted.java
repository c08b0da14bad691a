package dev.holdfast.replica.heap;

import dev.holdfast.format.Feature;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;

/// The commands that [HeapBudget] admits however full the heap is: those of a fail-over, and those
/// with which an operator frees memory. Their room has been set aside, or is small and limited.
final class AlwaysAdmitted {

  /// Deleting a zone or the last records of a name takes an override.
  private static final int NAMES_OF_SMALL_OVERRIDE = 10;

  private AlwaysAdmitted() {}

  /// See [ReportRoom] for the reports of backends.
  static boolean includes(Command command, State state) {
    return switch (command) {
      // In earlier formats, each refresh lengthens the histories of its names.
      case Command.Refresh _ -> state.has(Feature.FAIL_OVER_ROOM);
      case Command.Drain _,
          Command.Undrain _,
          Command.Unfreeze _,
          Command.DeleteRecordSets _,
          Command.DeleteZone _,
          Command.Retire _,
          Command.CleanUp _,
          Command.AbandonPlan _,
          Command.SetHistoryLimit _,
          Command.ForgetTarget _,
          Command.ForgetPlanner _,
          Command.ForgetSource _,
          Command.NoteMembers _,
          Command.ReportBackup _,
          Command.RevokeOverride _,
          Command.RevokeRole _,
          Command.RevokeToken _ ->
          true;
      case Command.Transact transaction -> !transaction.addsData();
      case Command.Freeze freeze ->
          freeze.held() instanceof Command.Held.WholeStore
              || (freeze.held() instanceof Command.Held.WholeZone(var zone)
                  && state.zones().find(zone).isPresent());
      case Command.GrantOverride override -> override.endpoints().size() <= NAMES_OF_SMALL_OVERRIDE;
      case Command.ReportPlanner report ->
          report.isPart() && report.zones().isEmpty() && report.drifts().isEmpty();
      case Command.OpenPlan _,
          Command.StageRecordSets _,
          Command.SealPlan _,
          Command.EnactPlan _,
          Command.RollBack _,
          Command.PutRecordSets _,
          Command.ReportOrphans _,
          Command.ReportGate _,
          Command.AbortRollOut _,
          Command.CreateZone _,
          Command.ImportZone _,
          Command.ChangeKeys _,
          Command.Bookkeeping _ ->
          false;
    };
  }
}
