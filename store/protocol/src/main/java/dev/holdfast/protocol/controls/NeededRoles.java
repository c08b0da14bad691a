package dev.holdfast.protocol.controls;

import static dev.holdfast.access.Role.ADMIN;
import static dev.holdfast.access.Role.ENACTOR;
import static dev.holdfast.access.Role.OPERATOR;
import static dev.holdfast.access.Role.PLANNER;
import static dev.holdfast.access.Role.READER;

import dev.holdfast.access.Area;
import dev.holdfast.access.Role;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.plans.PlanChanges;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.KeyChange;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/// The table of the roles that each command needs. [Permissions] checks callers against it.
final class NeededRoles {

  private NeededRoles() {}

  /// The caller of a command must have `role` over every one of `areas`.
  record Need(Role role, Stream<Area> areas) {

    static Need of(Role role, Area area) {
      return new Need(role, Stream.of(area));
    }

    static Need at(Role role, Collection<DomainName> owners) {
      return new Need(role, owners.stream().map(Area.Name::new));
    }

    static <T> Need at(Role role, Collection<T> all, Function<T, DomainName> owner) {
      return new Need(role, all.stream().map(owner).map(Area.Name::new));
    }
  }

  /// The roles that a command needs, and where. `docs/tasks/access.md` describes this table.
  static List<Need> of(State state, Command command) {
    return switch (command) {
      case Command.OpenPlan _ -> List.of(Need.of(PLANNER, new Area.Nowhere()));
      case Command.StageRecordSets stage ->
          List.of(Need.at(PLANNER, stage.endpoints(), Command.Desired::owner));
      case Command.SealPlan seal -> List.of(Need.at(PLANNER, planned(state, seal.generation())));
      case Command.EnactPlan enact -> List.of(Need.at(ENACTOR, enacted(state, enact)));
      case Command.RollBack back -> List.of(Need.at(OPERATOR, PlanChanges.selected(state, back)));
      case Command.PutRecordSets put ->
          List.of(
              Need.at(OPERATOR, put.puts(), one -> one.endpoint(state)),
              looksAt(put.expectations()));
      case Command.DeleteRecordSets delete ->
          List.of(
              Need.at(OPERATOR, delete.deletions(), one -> one.endpoint(state)),
              looksAt(delete.expectations()));
      case Command.Transact transact ->
          List.of(
              Need.at(OPERATOR, transact.then().endpoints(state).toList()),
              Need.at(OPERATOR, transact.otherwise().endpoints(state).toList()),
              Need.at(READER, transact.comparisons(), Command.Comparison::owner));
      case Command.CleanUp _ -> List.of(Need.of(ENACTOR, Area.store()));
      case Command.AbandonPlan abandon -> List.of(abandoned(state, abandon.generation()));
      case Command.ClaimEnactment _ -> List.of(Need.of(ENACTOR, new Area.Nowhere()));
      case Command.ReportEnactment report -> List.of(Need.at(ENACTOR, report.endpoints()));
      case Command.ForgetTarget _ -> List.of(Need.of(OPERATOR, Area.store()));
      case Command.ReportBackends _ -> List.of(Need.of(PLANNER, new Area.Nowhere()));
      case Command.ReportPlanner _ -> List.of(Need.of(PLANNER, new Area.Nowhere()));
      case Command.ReportOrphans _ -> List.of(Need.of(PLANNER, new Area.Nowhere()));
      case Command.JoinSource _, Command.OfferVersions _ ->
          List.of(Need.of(PLANNER, new Area.Nowhere()));
      case Command.AcceptVersions accept ->
          List.of(Need.at(OPERATOR, accept.versions(), Command.ZoneVersion::zone));
      case Command.ForgetSource forget ->
          List.of(Need.of(OPERATOR, forget.zone().<Area>map(Area.Name::new).orElse(Area.store())));
      case Command.Retire _ -> List.of();
      case Command.SetRetirement set -> List.of(Need.at(OPERATOR, List.of(set.suffix())));
      case Command.ForgetPlanner _ -> List.of(Need.of(OPERATOR, Area.store()));
      case Command.Freeze freeze -> List.of(over(freeze.held()));
      case Command.Unfreeze unfreeze -> List.of(over(unfreeze.held()));
      case Command.Drain drain ->
          List.of(new Need(OPERATOR, drain.scopes().stream().map(Area.All::new)));
      case Command.Refresh _ -> List.of();
      case Command.GiveBack give ->
          List.of(
              Need.at(OPERATOR, give.names()),
              Need.at(OPERATOR, state.rejections().ofRollBack(give.plan()).keySet()));
      case Command.Undrain undrain -> List.of(new Need(OPERATOR, drained(state, undrain)));
      case Command.SetRollOutPolicy set -> List.of(Need.of(ADMIN, governed(set)));
      case Command.ReportGate report -> List.of(Need.of(ENACTOR, Area.zone(report.zone())));
      case Command.ApproveStage approve -> List.of(Need.of(OPERATOR, Area.zone(approve.zone())));
      case Command.AbortRollOut abort -> List.of(Need.of(OPERATOR, Area.zone(abort.zone())));
      case Command.ResumeRollOut resume -> List.of(Need.of(OPERATOR, Area.zone(resume.zone())));
      case Command.SetGuards set ->
          List.of(
              Need.of(
                  OPERATOR,
                  set.endpoint().<Area>map(Area.Name::new).orElse(Area.zone(set.zone()))));
      case Command.SetHistoryLimit set -> List.of(Need.of(OPERATOR, Area.zone(set.zone())));
      case Command.GrantOverride grant -> List.of(Need.at(OPERATOR, grant.endpoints()));
      case Command.RevokeOverride revoke -> List.of(Need.at(OPERATOR, lifted(state, revoke)));
      case Command.CreateZone create -> List.of(Need.of(OPERATOR, Area.zone(create.zone())));
      case Command.ImportZone load -> List.of(Need.of(OPERATOR, Area.zone(load.zone())));
      case Command.DeleteZone delete -> List.of(Need.of(OPERATOR, Area.zone(delete.zone())));
      case Command.ChangeKeys(var keys) ->
          keys instanceof KeyChange.OfZone of && !(keys instanceof KeyChange.ByLeader)
              ? List.of(Need.of(OPERATOR, Area.zone(of.zone())))
              : List.of();
      case Command.EnableAccess _ -> List.of(Need.of(ADMIN, Area.store()));
      case Command.DisableAccess _ -> List.of(Need.of(ADMIN, Area.store()));
      case Command.GrantRole(var grant) -> List.of(Need.of(ADMIN, new Area.All(grant.scope())));
      case Command.RevokeRole(var grant) -> List.of(Need.of(ADMIN, new Area.All(grant.scope())));
      case Command.AddToken _ -> List.of(Need.of(ADMIN, Area.store()));
      case Command.RevokeToken _ -> List.of(Need.of(ADMIN, Area.store()));
      case Command.ReportBackup _ -> List.of(Need.of(Role.BACKUP, Area.store()));
      case Command.NoteMembers _ -> List.of(Need.of(ADMIN, Area.store()));
    };
  }

  /// All zones share the enactors, so only an administrator of the whole store may give them an
  /// address to contact.
  private static Area governed(Command.SetRollOutPolicy set) {
    boolean hasUrl = set.policy().filter(it -> !it.gate().url().isEmpty()).isPresent();
    return hasUrl ? Area.store() : Area.zone(set.zone());
  }

  /// A precondition reveals live contents, so it needs the right to read them.
  private static Need looksAt(List<Command.Expectation> expectations) {
    return Need.at(READER, expectations, Command.Expectation::owner);
  }

  /// All names in a plan. A missing or cleaned plan has none; the command is then refused because
  /// of the plan, and not because of a role.
  private static Collection<DomainName> planned(State state, long generation) {
    return switch (state.plans().find(generation).orElse(null)) {
      case Plan.Open open -> open.contents().endpoints().keySet();
      case Plan.Sealed sealed -> sealed.contents().endpoints().keySet();
      case Plan.Cleaned _ -> List.of();
      case null -> List.of();
    };
  }

  /// A planner may abandon a plan if it may plan all names in it. A plan without names could belong
  /// to any planner, so abandoning it takes an operator.
  private static Need abandoned(State state, long generation) {
    Collection<DomainName> owners = planned(state, generation);
    boolean isEmpty = owners.isEmpty() && state.plans().find(generation).isPresent();
    return isEmpty ? Need.of(OPERATOR, new Area.Nowhere()) : Need.at(PLANNER, owners);
  }

  private static Collection<DomainName> enacted(State state, Command.EnactPlan enact) {
    return switch (enact.scope()) {
      case Command.Scope.All() -> planned(state, enact.generation());
      case Command.Scope.Named(var endpoints) -> endpoints;
    };
  }

  private static Need over(Command.Held held) {
    return switch (held) {
      case Command.Held.WholeStore() -> Need.of(OPERATOR, Area.store());
      case Command.Held.WholeZone(DomainName zone) -> Need.of(OPERATOR, Area.zone(zone));
      case Command.Held.Endpoints(var endpoints) -> Need.at(OPERATOR, endpoints);
    };
  }

  private static Stream<Area> drained(State state, Command.Undrain undrain) {
    return state.drains().find(undrain.drain()).stream()
        .flatMap(drain -> drain.scopes().stream())
        .map(Area.All::new);
  }

  private static List<DomainName> lifted(State state, Command.RevokeOverride revoke) {
    var override = state.overrides().get(revoke.override());
    return override == null ? List.of() : override.endpoints();
  }
}
