package dev.holdfast.protocol;

import dev.holdfast.endpoint.Change;
import dev.holdfast.protocol.controls.AccessTransitions;
import dev.holdfast.protocol.controls.BackupTransitions;
import dev.holdfast.protocol.controls.DrainTransitions;
import dev.holdfast.protocol.controls.FreezeTransitions;
import dev.holdfast.protocol.controls.GuardTransitions;
import dev.holdfast.protocol.controls.OverrideTransitions;
import dev.holdfast.protocol.controls.RollOutTransitions;
import dev.holdfast.protocol.core.CleanUp;
import dev.holdfast.protocol.core.DirectWrites;
import dev.holdfast.protocol.core.Enactment;
import dev.holdfast.protocol.core.Planning;
import dev.holdfast.protocol.core.SealRules;
import dev.holdfast.protocol.plans.EnactRuleList;
import dev.holdfast.protocol.plans.KeepRuleList;
import dev.holdfast.protocol.plans.PlanChunks;
import dev.holdfast.protocol.plans.SealRuleList;
import dev.holdfast.protocol.plans.TargetTransitions;
import dev.holdfast.protocol.refresh.Refreshes;
import dev.holdfast.protocol.reports.BackendTransitions;
import dev.holdfast.protocol.reports.PlannerTransitions;
import dev.holdfast.protocol.sources.HeadMoves;
import dev.holdfast.protocol.sources.OldOrphanReports;
import dev.holdfast.protocol.sources.RetirementTransitions;
import dev.holdfast.protocol.sources.SourceBranches;
import dev.holdfast.protocol.sources.SourceTransitions;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Transition;
import dev.holdfast.protocol.undo.GiveBackTransition;
import dev.holdfast.protocol.undo.RollBackTransition;
import dev.holdfast.protocol.zones.DirectRuleList;
import dev.holdfast.protocol.zones.SigningTransitions;
import dev.holdfast.protocol.zones.ZoneTransitions;

/// The state machine's table of contents. For each command it has the method that carries it out.
/// The commands of the core come first, and get their lists of rules here. `Traits` has all else
/// that differs from command to command.
final class CommandTable {

  private static final SealRules SEAL_RULES = new SealRuleList();

  private CommandTable() {}

  /// Carries out a command whose caller has passed the check of `Permissions`.
  static Transition carryOut(State state, Command command, Change change) {
    return switch (command) {
      case Command.OpenPlan open -> Planning.openPlan(state, open, change, SEAL_RULES);
      case Command.StageRecordSets stage -> PlanChunks.stageRecordSets(state, stage, change);
      case Command.SealPlan seal -> Planning.sealPlan(state, seal, change, SEAL_RULES);
      case Command.EnactPlan enact ->
          Enactment.enactPlan(state, enact, new EnactRuleList(state, enact, change));
      case Command.PutRecordSets put ->
          DirectWrites.putRecordSets(
              state, put, new DirectRuleList(state, put.overrides(), change));
      case Command.DeleteRecordSets delete ->
          DirectWrites.deleteRecordSets(
              state, delete, new DirectRuleList(state, delete.overrides(), change));
      case Command.Transact transact ->
          DirectWrites.transact(
              state, transact, new DirectRuleList(state, transact.overrides(), change));
      case Command.CleanUp cleanUp ->
          CleanUp.cleanUp(state, cleanUp, new KeepRuleList(state, change));
      case Command.AbandonPlan abandon ->
          CleanUp.abandonPlan(state, abandon, new KeepRuleList(state, change));

      case Command.RollBack back -> RollBackTransition.rollBack(state, back, change);
      case Command.ClaimEnactment claim -> TargetTransitions.claimEnactment(state, claim, change);
      case Command.ReportEnactment report ->
          TargetTransitions.reportEnactment(state, report, change);
      case Command.ForgetTarget forget -> TargetTransitions.forgetTarget(state, forget);
      case Command.ReportBackends report -> BackendTransitions.reportBackends(state, report);
      case Command.ReportPlanner report -> PlannerTransitions.reportPlanner(state, report);
      case Command.ForgetPlanner forget -> PlannerTransitions.forgetPlanner(state, forget);
      case Command.ReportOrphans report -> OldOrphanReports.reportOrphans(state, report, change);
      case Command.JoinSource join -> SourceTransitions.joinSource(state, join, change);
      case Command.OfferVersions offer -> HeadMoves.offerVersions(state, offer, change);
      case Command.AcceptVersions accept -> SourceTransitions.acceptVersions(state, accept, change);
      case Command.ForgetSource forget -> SourceTransitions.forgetSource(state, forget, change);
      case Command.SetSourceBranch set -> SourceBranches.setSourceBranch(state, set);
      case Command.Retire retire -> RetirementTransitions.retire(state, retire, change);
      case Command.SetRetirement set -> RetirementTransitions.setRetirement(state, set, change);
      case Command.Freeze freeze -> FreezeTransitions.freeze(state, freeze, change);
      case Command.Unfreeze unfreeze -> FreezeTransitions.unfreeze(state, unfreeze);
      case Command.Drain drain -> DrainTransitions.drain(state, drain, change);
      case Command.Refresh refresh -> Refreshes.refresh(state, refresh);
      case Command.GiveBack give -> GiveBackTransition.giveBack(state, give, change);
      case Command.Undrain undrain -> DrainTransitions.undrain(state, undrain);
      case Command.SetRollOutPolicy set -> RollOutTransitions.setPolicy(state, set, change);
      case Command.ReportGate report -> RollOutTransitions.reportGate(state, report, change);
      case Command.ApproveStage approve -> RollOutTransitions.approveStage(state, approve, change);
      case Command.AbortRollOut abort -> RollOutTransitions.abortRollOut(state, abort, change);
      case Command.ResumeRollOut resume -> RollOutTransitions.resumeRollOut(state, resume);
      case Command.SetGuards set -> GuardTransitions.setGuards(state, set);
      case Command.SetHistoryLimit(var zone, int contents) ->
          GuardTransitions.setHistoryLimit(state, zone, contents);
      case Command.GrantOverride grant -> OverrideTransitions.grantOverride(state, grant, change);
      case Command.RevokeOverride revoke -> OverrideTransitions.revokeOverride(state, revoke);
      case Command.CreateZone create -> ZoneTransitions.createZone(state, create, change);
      case Command.ImportZone load -> ZoneTransitions.importZone(state, load, change);
      case Command.DeleteZone delete -> ZoneTransitions.deleteZone(state, delete, change);
      case Command.ChangeKeys(var keys) -> SigningTransitions.changeKeys(state, keys, change);
      case Command.EnableAccess enable -> AccessTransitions.enableAccess(state, enable, change);
      case Command.DisableAccess disable -> AccessTransitions.disableAccess(state, disable);
      case Command.GrantRole grant -> AccessTransitions.grantRole(state, grant, change);
      case Command.RevokeRole revoke -> AccessTransitions.revokeRole(state, revoke);
      case Command.AddToken add -> AccessTransitions.addToken(state, add, change);
      case Command.RevokeToken revoke -> AccessTransitions.revokeToken(state, revoke);
      case Command.ReportBackup(var backup) -> BackupTransitions.reportBackup(state, backup);
      case Command.NoteMembers note -> AccessTransitions.noteMembers(state, note);
    };
  }
}
