package dev.holdfast.protocol;

import dev.holdfast.endpoint.Change;
import dev.holdfast.protocol.controls.AccessTransitions;
import dev.holdfast.protocol.controls.BackupTransitions;
import dev.holdfast.protocol.controls.DrainTransitions;
import dev.holdfast.protocol.controls.FreezeTransitions;
import dev.holdfast.protocol.controls.GuardTransitions;
import dev.holdfast.protocol.controls.OverrideTransitions;
import dev.holdfast.protocol.controls.RollOutTransitions;
import dev.holdfast.protocol.legacy.OldOrphanReports;
import dev.holdfast.protocol.plans.CleanUpTransitions;
import dev.holdfast.protocol.plans.Enactment;
import dev.holdfast.protocol.plans.PlanTransitions;
import dev.holdfast.protocol.plans.TargetTransitions;
import dev.holdfast.protocol.refresh.Refreshes;
import dev.holdfast.protocol.reports.BackendTransitions;
import dev.holdfast.protocol.reports.PlannerTransitions;
import dev.holdfast.protocol.sources.HeadMoves;
import dev.holdfast.protocol.sources.RetirementTransitions;
import dev.holdfast.protocol.sources.SourceTransitions;
import dev.holdfast.protocol.state.AuditEntry;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.KeyChange;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Transition;
import dev.holdfast.protocol.undo.GiveBackTransition;
import dev.holdfast.protocol.undo.RollBackTransition;
import dev.holdfast.protocol.zones.DirectWrites;
import dev.holdfast.protocol.zones.SigningTransitions;
import dev.holdfast.protocol.zones.ZoneTransitions;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.Offer;
import java.util.List;
import java.util.stream.Stream;

/// The state machine's table of contents. For each command it has the method that carries it out,
/// and its subjects for the audit log.
final class CommandTable {

  private CommandTable() {}

  /// Carries out a command whose caller has passed the check of `Permissions`.
  static Transition carryOut(State state, Command command, Change change) {
    return switch (command) {
      case Command.OpenPlan open -> PlanTransitions.openPlan(state, open, change);
      case Command.StageRecordSets stage -> PlanTransitions.stageRecordSets(state, stage, change);
      case Command.SealPlan seal -> PlanTransitions.sealPlan(state, seal, change);
      case Command.EnactPlan enact -> Enactment.enactPlan(state, enact, change);
      case Command.RollBack back -> RollBackTransition.rollBack(state, back, change);
      case Command.PutRecordSets put -> DirectWrites.putRecordSets(state, put, change);
      case Command.DeleteRecordSets delete -> DirectWrites.deleteRecordSets(state, delete, change);
      case Command.Transact transact -> DirectWrites.transact(state, transact, change);
      case Command.CleanUp cleanUp -> CleanUpTransitions.cleanUp(state, cleanUp, change);
      case Command.AbandonPlan abandon -> CleanUpTransitions.abandonPlan(state, abandon, change);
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
      case Command.ForgetSource forget -> SourceTransitions.forgetSource(state, forget);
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

  /// What a command is about, for the audit log.
  static List<String> subjects(Command command) {
    return switch (command) {
      case Command.OpenPlan _ -> few();
      case Command.StageRecordSets stage -> few(plan(stage.generation()), "chunk " + stage.chunk());
      case Command.SealPlan seal -> few(plan(seal.generation()));
      case Command.EnactPlan enact ->
          few(
              plan(enact.generation()),
              enact.wantedOnly() ? "what is left of it" : scope(enact.scope()));
      case Command.RollBack back -> selection(back.selection());
      case Command.PutRecordSets put ->
          AuditEntry.few(put.puts(), one -> one.owner() + " " + one.recordSet().type());
      case Command.DeleteRecordSets delete ->
          AuditEntry.few(
              delete.deletions(),
              one -> one.owner() + one.type().map(type -> " " + type).orElse(""));
      case Command.Transact transact ->
          AuditEntry.few(
              Stream.concat(transact.then().owners(), transact.otherwise().owners())
                  .distinct()
                  .toList(),
              DomainName::toString);
      case Command.CleanUp cleanUp -> few("all but the newest " + cleanUp.keepNewest());
      case Command.AbandonPlan abandon -> few(plan(abandon.generation()));
      case Command.ClaimEnactment claim ->
          few("target " + claim.target(), plan(claim.generation()));
      case Command.ReportEnactment report ->
          few(
              "target " + report.target(),
              plan(report.generation()),
              report.endpoints().size() + " endpoints");
      case Command.ForgetTarget forget -> few("target " + forget.target());
      case Command.ReportBackends report -> few("planner " + report.planner());
      case Command.ReportPlanner report -> few("planner " + report.planner());
      case Command.ForgetPlanner forget -> few("planner " + forget.planner());
      case Command.ReportOrphans report -> few("planner " + report.planner());
      case Command.JoinSource join ->
          join.planner().isEmpty() ? few() : few("planner " + join.planner());
      case Command.OfferVersions(var offer) ->
          few(
              "source " + offer.source(),
              offer.checkout().text(offer.zones().stream().anyMatch(Offer.OfZone::isEdited)));
      case Command.AcceptVersions accept ->
          AuditEntry.few(
              accept.versions(),
              it ->
                  "source %s in zone %s at %s"
                      .formatted(accept.source(), it.zone(), it.version().text()));
      case Command.ForgetSource forget ->
          few(
              "source "
                  + forget.source()
                  + forget.zone().map(zone -> " in zone " + zone).orElse(""));
      case Command.Retire retire -> few("zone " + retire.zone());
      case Command.SetRetirement set -> few(set.suffix());
      case Command.Freeze freeze -> held(freeze.held());
      case Command.Unfreeze unfreeze -> held(unfreeze.held());
      case Command.Drain drain ->
          few(Stream.concat(drain.networks().stream(), drain.scopes().stream()).toArray());
      case Command.Refresh refresh -> AuditEntry.few(refresh.names(), DomainName::toString);
      case Command.GiveBack give ->
          give.plan() > 0 ? few(plan(give.plan())) : AuditEntry.few(give.names(), DomainName::toString);
      case Command.Undrain undrain -> few("drain " + undrain.drain());
      case Command.SetRollOutPolicy set -> few("zone " + set.zone());
      case Command.ReportGate report -> few("zone " + report.zone(), "step " + report.step());
      case Command.ApproveStage approve -> few("zone " + approve.zone(), "step " + approve.step());
      case Command.AbortRollOut abort -> few("zone " + abort.zone());
      case Command.ResumeRollOut resume -> few("zone " + resume.zone());
      case Command.SetGuards set ->
          few(set.endpoint().map(DomainName::toString).orElse("zone " + set.zone()));
      case Command.SetHistoryLimit set -> few("zone " + set.zone());
      case Command.GrantOverride grant -> AuditEntry.few(grant.endpoints(), DomainName::toString);
      case Command.RevokeOverride revoke -> few("override " + revoke.override());
      case Command.CreateZone create -> few("zone " + create.zone());
      case Command.ImportZone load -> few("zone " + load.zone(), plan(load.generation()));
      case Command.DeleteZone delete -> few("zone " + delete.zone());
      case Command.ChangeKeys(var keys) ->
          keys instanceof KeyChange.EncryptToken encrypt
              ? few("token " + encrypt.token())
              : few("zone " + ((KeyChange.OfZone) keys).zone());
      case Command.EnableAccess _, Command.DisableAccess _ -> few();
      case Command.GrantRole(var grant) -> few(grant.principal(), grant);
      case Command.RevokeRole(var grant) -> few(grant.principal(), grant);
      case Command.AddToken add -> few("token " + add.token(), add.principal());
      case Command.RevokeToken revoke -> few("token " + revoke.token());
      case Command.ReportBackup(var backup) -> few("backup of revision " + backup.revision());
      case Command.NoteMembers note -> few(note.change());
    };
  }

  private static String plan(long generation) {
    return "plan " + generation;
  }

  private static String scope(Command.Scope scope) {
    return switch (scope) {
      case Command.Scope.All() -> "all its endpoints";
      case Command.Scope.Named(var endpoints) -> endpoints.size() + " endpoints";
    };
  }

  private static List<String> selection(Command.Selection selection) {
    return switch (selection) {
      case Command.Selection.Endpoints(var endpoints) -> AuditEntry.few(endpoints, DomainName::toString);
      case Command.Selection.LiveFrom(long generation) ->
          few("all that is live from plan " + generation);
    };
  }

  private static List<String> held(Command.Held held) {
    return switch (held) {
      case Command.Held.WholeStore() -> few("the store");
      case Command.Held.WholeZone(DomainName zone) -> few("zone " + zone);
      case Command.Held.Endpoints(var endpoints) -> AuditEntry.few(endpoints, DomainName::toString);
    };
  }

  private static List<String> few(Object... all) {
    return AuditEntry.few(List.of(all), Object::toString);
  }
}
