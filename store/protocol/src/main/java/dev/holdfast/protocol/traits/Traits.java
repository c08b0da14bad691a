package dev.holdfast.protocol.traits;

import static dev.holdfast.access.Role.ADMIN;
import static dev.holdfast.access.Role.BACKUP;
import static dev.holdfast.access.Role.ENACTOR;
import static dev.holdfast.access.Role.OPERATOR;
import static dev.holdfast.access.Role.PLANNER;
import static dev.holdfast.protocol.state.AuditEntry.few;
import static dev.holdfast.protocol.traits.Admission.ALWAYS;
import static dev.holdfast.protocol.traits.Admission.DURING_ALARMS;
import static dev.holdfast.protocol.traits.Admission.FROM_RESERVE;
import static dev.holdfast.protocol.traits.Admission.WITHOUT_ALARM;
import static dev.holdfast.protocol.traits.NeededRoles.anywhere;
import static dev.holdfast.protocol.traits.NeededRoles.at;
import static dev.holdfast.protocol.traits.NeededRoles.over;
import static dev.holdfast.protocol.traits.Priority.BULK;
import static dev.holdfast.protocol.traits.Priority.FAST;
import static dev.holdfast.protocol.traits.Priority.LARGE;
import static dev.holdfast.protocol.traits.Priority.REFRESH;
import static dev.holdfast.protocol.traits.Priority.REPORT;
import static dev.holdfast.protocol.traits.Subjects.about;
import static dev.holdfast.protocol.traits.Subjects.plan;
import static dev.holdfast.protocol.traits.Work.LITTLE;

import dev.holdfast.access.Area;
import dev.holdfast.drift.Orphans;
import dev.holdfast.format.Feature;
import dev.holdfast.protocol.plans.PlanChanges;
import dev.holdfast.protocol.refresh.DrainedNames;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.KeyChange;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.rollout.GateAnswer;
import dev.holdfast.source.Offer;
import java.util.List;
import java.util.function.Supplier;

/// One row of the table of commands, which is [#of].
///
/// A row is made several times for each request. So it computes nothing in advance that takes
/// longer for a large plan or a large store.
///
/// @param priority the queue in which the command waits for the log
/// @param admission whether the leader accepts it while disk space or memory is short
/// @param work what it does to plans and endpoints
/// @param roles what its caller needs, as `docs/tasks/security.md` describes it
/// @param subjects what the audit log lists for it. These texts are stored, so a new wording needs
///   a [Feature]
public record Traits(
    Priority priority,
    Admission admission,
    Work work,
    Supplier<NeededRoles> roles,
    Supplier<List<String>> subjects) {

  /// Making this many endpoints live takes about as long as committing an entry.
  private static final int FEW_ENDPOINTS = 100;

  /// Deleting a zone or the last records of a name takes an override.
  private static final int NAMES_OF_SMALL_OVERRIDE = 10;

  public static Traits of(Command command, State state) {
    return switch (command) {
      case Command.OpenPlan _ ->
          new Traits(BULK, WITHOUT_ALARM, LITTLE, () -> anywhere(PLANNER), List::of);
      case Command.StageRecordSets stage ->
          new Traits(
              LARGE,
              WITHOUT_ALARM,
              new Work.Staging(stage),
              () -> at(PLANNER, stage.endpoints(), Command.Desired::owner),
              () -> about(plan(stage.generation()), "chunk " + stage.chunk()));
      case Command.SealPlan seal ->
          new Traits(
              LARGE,
              WITHOUT_ALARM,
              new Work.Sealing(seal),
              () -> at(PLANNER, NeededRoles.planned(state, seal.generation())),
              () -> about(plan(seal.generation())));
      case Command.EnactPlan enact ->
          new Traits(
              isSmall(enact.scope()) ? BULK : LARGE,
              WITHOUT_ALARM,
              new Work.Enacting(enact.generation(), enact.scope(), DomainName.ROOT),
              () -> at(ENACTOR, NeededRoles.enacted(state, enact)),
              () -> Subjects.of(enact));
      case Command.RollBack back ->
          new Traits(
              FAST,
              DURING_ALARMS,
              new Work.RollingBack(back),
              () -> at(OPERATOR, PlanChanges.selected(state, back)),
              () -> Subjects.of(back.selection()));
      case Command.PutRecordSets put ->
          new Traits(
              BULK,
              WITHOUT_ALARM,
              Work.Direct.of(put.puts(), List.of()),
              () ->
                  at(
                          NeededRoles.toWrite(state, put.overrides()),
                          put.puts(),
                          one -> one.endpoint(state))
                      .andReading(put.expectations()),
              () -> few(put.puts(), one -> one.owner() + " " + one.recordSet().type()));
      case Command.DeleteRecordSets delete ->
          new Traits(
              BULK,
              ALWAYS,
              Work.Direct.of(List.of(), delete.deletions()),
              () ->
                  at(
                          NeededRoles.toWrite(state, delete.overrides()),
                          delete.deletions(),
                          one -> one.endpoint(state))
                      .andReading(delete.expectations()),
              () -> Subjects.of(delete));
      case Command.Transact transact ->
          new Traits(
              BULK,
              onlyDeletes(transact) ? ALWAYS : WITHOUT_ALARM,
              new Work.Direct(transact.then(), transact.otherwise()),
              () -> NeededRoles.of(transact, state),
              () -> Subjects.of(transact));
      case Command.CleanUp cleanUp ->
          new Traits(
              BULK,
              ALWAYS,
              LITTLE,
              () -> over(ENACTOR, Area.store()),
              () -> about("all but the newest " + cleanUp.keepNewest()));
      case Command.AbandonPlan abandon ->
          new Traits(
              LARGE,
              ALWAYS,
              LITTLE,
              () -> NeededRoles.of(abandon, state),
              () -> about(plan(abandon.generation())));
      case Command.ClaimEnactment claim ->
          new Traits(
              BULK,
              FROM_RESERVE,
              LITTLE,
              () -> anywhere(ENACTOR),
              () -> about("target " + claim.target(), plan(claim.generation())));
      case Command.ReportEnactment report ->
          new Traits(
              BULK,
              FROM_RESERVE,
              LITTLE,
              () -> at(ENACTOR, report.endpoints()),
              () -> Subjects.of(report));
      case Command.ForgetTarget forget ->
          new Traits(
              BULK,
              ALWAYS,
              LITTLE,
              () -> over(OPERATOR, Area.store()),
              () -> about("target " + forget.target()));
      case Command.ReportBackends report ->
          new Traits(
              REPORT,
              DURING_ALARMS,
              LITTLE,
              () -> anywhere(PLANNER),
              () -> about("planner " + report.planner()));
      case Command.ReportPlanner report ->
          new Traits(
              BULK,
              addsNoEntry(report) ? ALWAYS : DURING_ALARMS,
              LITTLE,
              () -> anywhere(PLANNER),
              () -> about("planner " + report.planner()));
      case Command.ForgetPlanner forget ->
          new Traits(
              BULK,
              ALWAYS,
              LITTLE,
              () -> over(OPERATOR, Area.store()),
              () -> about("planner " + forget.planner()));
      case Command.JoinSource join ->
          new Traits(
              BULK,
              WITHOUT_ALARM,
              LITTLE,
              () -> anywhere(PLANNER),
              () -> join.planner().isEmpty() ? about() : about("planner " + join.planner()));
      case Command.OfferVersions(var offer) ->
          new Traits(
              BULK,
              movesHeads(offer) ? WITHOUT_ALARM : DURING_ALARMS,
              LITTLE,
              () -> anywhere(PLANNER),
              () -> Subjects.of(offer));
      case Command.AcceptVersions accept ->
          new Traits(
              FAST,
              DURING_ALARMS,
              LITTLE,
              () -> at(OPERATOR, accept.versions(), Command.ZoneVersion::zone),
              () -> Subjects.of(accept));
      case Command.SetSourceBranch set ->
          new Traits(
              FAST,
              DURING_ALARMS,
              LITTLE,
              () -> over(OPERATOR, Area.store()),
              () -> about("source " + set.source(), "branch " + set.branch()));
      case Command.ForgetSource forget ->
          new Traits(
              BULK,
              ALWAYS,
              LITTLE,
              () -> over(OPERATOR, forget.zone().<Area>map(Area.Name::new).orElse(Area.store())),
              () -> Subjects.of(forget));
      case Command.Retire retire ->
          new Traits(
              BULK,
              ALWAYS,
              new Work.Rewriting(() -> mostRetired(retire, state)),
              () -> NeededRoles.NONE,
              () -> about("zone " + retire.zone()));
      case Command.ReportOrphans report ->
          new Traits(
              BULK,
              DURING_ALARMS,
              new Work.Rewriting(report.report().names()::size),
              () -> anywhere(PLANNER),
              () -> about("planner " + report.planner()));
      case Command.SetRetirement set ->
          new Traits(
              FAST,
              DURING_ALARMS,
              LITTLE,
              () -> at(OPERATOR, List.of(set.suffix())),
              () -> about(set.suffix()));
      case Command.Freeze freeze ->
          new Traits(
              FAST,
              isBounded(freeze.held(), state) ? ALWAYS : DURING_ALARMS,
              LITTLE,
              () -> NeededRoles.of(freeze.held()),
              () -> Subjects.of(freeze.held()));
      case Command.Unfreeze unfreeze ->
          new Traits(
              FAST,
              ALWAYS,
              LITTLE,
              () -> NeededRoles.of(unfreeze.held()),
              () -> Subjects.of(unfreeze.held()));
      case Command.Drain drain ->
          new Traits(
              FAST,
              ALWAYS,
              new Work.Rewriting(() -> DrainedNames.mostChangedBy(drain, state)),
              () -> over(OPERATOR, drain.scopes().stream().map(Area.All::new)),
              () -> Subjects.of(drain));
      case Command.Undrain undrain ->
          new Traits(
              FAST,
              ALWAYS,
              LITTLE,
              () -> over(OPERATOR, NeededRoles.drained(state, undrain)),
              () -> about("drain " + undrain.drain()));
      case Command.Refresh refresh ->
          new Traits(
              REFRESH,
              // In earlier formats, each refresh lengthens the histories of its names.
              state.has(Feature.FAIL_OVER_ROOM) ? ALWAYS : DURING_ALARMS,
              new Work.Rewriting(refresh.names()::size),
              () -> NeededRoles.NONE,
              () -> few(refresh.names(), DomainName::toString));
      case Command.GiveBack give ->
          new Traits(
              BULK,
              DURING_ALARMS,
              LITTLE,
              () ->
                  at(OPERATOR, give.names())
                      .and(at(OPERATOR, state.rejections().ofRollBack(give.plan()).keySet())),
              () -> Subjects.of(give));
      case Command.SetRollOutPolicy set ->
          new Traits(
              BULK,
              DURING_ALARMS,
              LITTLE,
              () -> over(ADMIN, NeededRoles.governed(set)),
              () -> about("zone " + set.zone()));
      case Command.ReportGate report ->
          new Traits(
              FAST,
              DURING_ALARMS,
              report.answer().verdict() == GateAnswer.Verdict.FAILED
                  ? new Work.Aborting(report.zone())
                  : LITTLE,
              () -> over(ENACTOR, Area.zone(report.zone())),
              () -> about("zone " + report.zone(), "step " + report.step()));
      case Command.ApproveStage approve ->
          new Traits(
              FAST,
              DURING_ALARMS,
              LITTLE,
              () -> over(OPERATOR, Area.zone(approve.zone())),
              () -> about("zone " + approve.zone(), "step " + approve.step()));
      case Command.AbortRollOut abort ->
          new Traits(
              FAST,
              DURING_ALARMS,
              new Work.Aborting(abort.zone()),
              () -> over(OPERATOR, Area.zone(abort.zone())),
              () -> about("zone " + abort.zone()));
      case Command.ResumeRollOut resume ->
          new Traits(
              FAST,
              DURING_ALARMS,
              LITTLE,
              () -> over(OPERATOR, Area.zone(resume.zone())),
              () -> about("zone " + resume.zone()));
      case Command.SetGuards set ->
          new Traits(
              BULK,
              DURING_ALARMS,
              LITTLE,
              () ->
                  over(
                      OPERATOR,
                      set.endpoint().<Area>map(Area.Name::new).orElse(Area.zone(set.zone()))),
              () -> about(set.endpoint().map(DomainName::toString).orElse("zone " + set.zone())));
      case Command.SetHistoryLimit set ->
          new Traits(
              BULK,
              ALWAYS,
              LITTLE,
              () -> over(OPERATOR, Area.zone(set.zone())),
              () -> about("zone " + set.zone()));
      case Command.GrantOverride grant ->
          new Traits(
              FAST,
              grant.endpoints().size() <= NAMES_OF_SMALL_OVERRIDE ? ALWAYS : DURING_ALARMS,
              LITTLE,
              () -> at(OPERATOR, grant.endpoints()),
              () -> few(grant.endpoints(), DomainName::toString));
      case Command.RevokeOverride revoke ->
          new Traits(
              FAST,
              ALWAYS,
              LITTLE,
              () -> at(OPERATOR, NeededRoles.lifted(state, revoke)),
              () -> about("override " + revoke.override()));
      case Command.CreateZone create ->
          new Traits(
              BULK,
              WITHOUT_ALARM,
              LITTLE,
              () -> over(OPERATOR, Area.zone(create.zone())),
              () -> about("zone " + create.zone()));
      case Command.ImportZone load ->
          new Traits(
              LARGE,
              WITHOUT_ALARM,
              new Work.Enacting(load.generation(), new Command.Scope.All(), load.zone()),
              () -> over(OPERATOR, Area.zone(load.zone())),
              () -> about("zone " + load.zone(), plan(load.generation())));
      case Command.DeleteZone delete ->
          new Traits(
              BULK,
              ALWAYS,
              new Work.DeletingZone(delete.zone()),
              () -> over(OPERATOR, Area.zone(delete.zone())),
              () -> about("zone " + delete.zone()));
      case Command.ChangeKeys(var keys) ->
          new Traits(
              BULK,
              DURING_ALARMS,
              keys instanceof KeyChange.SignZone sign ? new Work.Signing(sign.zone()) : LITTLE,
              () -> NeededRoles.of(keys),
              () -> Subjects.of(keys));
      case Command.EnableAccess _ ->
          new Traits(FAST, DURING_ALARMS, LITTLE, () -> over(ADMIN, Area.store()), List::of);
      case Command.DisableAccess _ ->
          new Traits(FAST, DURING_ALARMS, LITTLE, () -> over(ADMIN, Area.store()), List::of);
      case Command.GrantRole(var grant) ->
          new Traits(
              FAST,
              DURING_ALARMS,
              LITTLE,
              () -> over(ADMIN, new Area.All(grant.scope())),
              () -> about(grant.principal(), grant));
      case Command.RevokeRole(var grant) ->
          new Traits(
              FAST,
              ALWAYS,
              LITTLE,
              () -> over(ADMIN, new Area.All(grant.scope())),
              () -> about(grant.principal(), grant));
      case Command.AddToken add ->
          new Traits(
              FAST,
              DURING_ALARMS,
              LITTLE,
              () -> over(ADMIN, Area.store()),
              () -> about("token " + add.token(), add.principal()));
      case Command.RevokeToken revoke ->
          new Traits(
              FAST,
              ALWAYS,
              LITTLE,
              () -> over(ADMIN, Area.store()),
              () -> about("token " + revoke.token()));
      case Command.ReportBackup(var backup) ->
          new Traits(
              BULK,
              ALWAYS,
              LITTLE,
              () -> over(BACKUP, Area.store()),
              () -> about("backup of revision " + backup.revision()));
      case Command.NoteMembers note ->
          new Traits(
              FAST, ALWAYS, LITTLE, () -> over(ADMIN, Area.store()), () -> about(note.change()));
    };
  }

  private static boolean isSmall(Command.Scope scope) {
    return scope instanceof Command.Scope.Named(var names) && names.size() <= FEW_ENDPOINTS;
  }

  private static boolean onlyDeletes(Command.Transact transact) {
    return transact.then().puts().isEmpty() && transact.otherwise().puts().isEmpty();
  }

  private static boolean addsNoEntry(Command.ReportPlanner report) {
    return report.isPart() && report.zones().isEmpty() && report.drifts().isEmpty();
  }

  private static boolean movesHeads(Offer offer) {
    return offer.zones().stream().anyMatch(it -> it.move().isPresent());
  }

  /// The store has at most one such freeze for itself, and one for each of its zones.
  private static boolean isBounded(Command.Held held, State state) {
    return held instanceof Command.Held.WholeStore
        || held instanceof Command.Held.WholeZone(var zone) && state.zones().find(zone).isPresent();
  }

  private static int mostRetired(Command.Retire retire, State state) {
    return state
        .sources()
        .find(retire.source(), retire.zone())
        .map(it -> Math.min(Orphans.MAX_LISTED, it.marks().size()))
        .orElse(0);
  }
}
