package dev.holdfast.protocol;

import static dev.holdfast.access.Role.ADMIN;
import static dev.holdfast.access.Role.ENACTOR;
import static dev.holdfast.access.Role.OPERATOR;
import static dev.holdfast.access.Role.PLANNER;
import static dev.holdfast.access.Role.READER;

import dev.holdfast.access.Area;
import dev.holdfast.access.Role;
import dev.holdfast.endpoint.Change;
import dev.holdfast.guard.Guards;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.controls.AccessTransitions;
import dev.holdfast.protocol.controls.DrainTransitions;
import dev.holdfast.protocol.controls.FreezeTransitions;
import dev.holdfast.protocol.controls.GuardTransitions;
import dev.holdfast.protocol.controls.OverrideTransitions;
import dev.holdfast.protocol.controls.RollOutTransitions;
import dev.holdfast.protocol.plans.CleanUpTransitions;
import dev.holdfast.protocol.plans.Enactment;
import dev.holdfast.protocol.plans.PlanTransitions;
import dev.holdfast.protocol.plans.RollBackTransition;
import dev.holdfast.protocol.plans.TargetTransitions;
import dev.holdfast.protocol.reports.BackendTransitions;
import dev.holdfast.protocol.reports.PlannerTransitions;
import dev.holdfast.protocol.state.AuditEntry;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.KeyChange;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Transition;
import dev.holdfast.protocol.write.VariantRules;
import dev.holdfast.protocol.zones.DirectWrites;
import dev.holdfast.protocol.zones.SigningTransitions;
import dev.holdfast.protocol.zones.ZoneTransitions;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Stored;
import dev.holdfast.rollout.RollOutPolicy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/// The state machine's table of contents. For each command it has the method that carries it out,
/// the roles that it needs, its subjects for the audit log, and its format version.
public final class CommandTable {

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
      case Command.Freeze freeze -> FreezeTransitions.freeze(state, freeze, change);
      case Command.Unfreeze unfreeze -> FreezeTransitions.unfreeze(state, unfreeze);
      case Command.Drain drain -> DrainTransitions.drain(state, drain, change);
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
    };
  }

  /// The first format version that has a command with its arguments, see [Formats].
  public static int format(Command command) {
    boolean namesOuterSide = false;
    for (Need need : needs(State.EMPTY, command)) {
      namesOuterSide |=
          need.areas()
              .anyMatch(area -> area instanceof Area.Name(var owner) && owner.isOuterSide());
    }
    return Math.max(namesOuterSide ? Formats.ZONE_RULES : Formats.OLDEST, formatOfKind(command));
  }

  private static int formatOfKind(Command command) {
    if (VariantRules.areNeededBy(command)) {
      return Formats.RECONCILING;
    }
    return switch (command) {
      case Command.OpenPlan open when open.stated().isPresent() -> Formats.RECONCILING;
      case Command.ReportBackends report when report.isPart() || !report.removed().isEmpty() ->
          Formats.RECONCILING;
      case Command.Freeze freeze when freeze.purpose().isPresent() -> Formats.RECONCILING;
      case Command.EnactPlan enact when enact.wantedOnly() -> Formats.RECONCILING;
      case Command.StageRecordSets stage
          when stage.endpoints().stream().anyMatch(it -> it.pools().isPresent()) ->
          Formats.RECONCILING;
      case Command.SetGuards set when set.settings().changeWindow().isPresent() ->
          Formats.RECONCILING;
      case Command.CleanUp cleanUp when cleanUp.deletedOlderThan().isPresent() ->
          Formats.RECONCILING;
      case Command.GrantOverride grant when grant.forEnactors() -> Formats.RECONCILING;
      case Command.GrantOverride grant when grant.rules().contains(RollOutPolicy.RULE) ->
          Formats.RECONCILING;
      case Command.GrantOverride grant when grant.validFor().equals(Limits.WITHOUT_END) ->
          Formats.ZONE_RULES;
      case Command.GrantOverride grant when grant.rules().contains(Guards.SIGNED_ZONE) ->
          Formats.ZONE_RULES;
      case Command.ChangeKeys(var keys) -> keys.format();
      case Command.AddToken add when add.key().isPresent() -> Formats.SIGNING;
      case Command.AddToken add when add.tsig().isPresent() -> 3;
      default -> command.getClass().getAnnotation(Stored.class).since();
    };
  }

  /// The caller of a command must have `role` over every one of `areas`.
  public record Need(Role role, Stream<Area> areas) {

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

  /// The roles that a command needs, and where. `docs/access.md` describes this table.
  public static List<Need> needs(State state, Command command) {
    return switch (command) {
      case Command.OpenPlan _ -> List.of(Need.of(PLANNER, new Area.Nowhere()));
      case Command.StageRecordSets stage ->
          List.of(Need.at(PLANNER, stage.endpoints(), Command.Desired::owner));
      case Command.SealPlan seal -> List.of(Need.at(PLANNER, planned(state, seal.generation())));
      case Command.EnactPlan enact -> List.of(Need.at(ENACTOR, enacted(state, enact)));
      case Command.RollBack back -> List.of(Need.at(OPERATOR, rolledBack(state, back)));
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
      case Command.ForgetPlanner _ -> List.of(Need.of(OPERATOR, Area.store()));
      case Command.Freeze freeze -> List.of(over(freeze.held()));
      case Command.Unfreeze unfreeze -> List.of(over(unfreeze.held()));
      case Command.Drain drain ->
          List.of(new Need(OPERATOR, drain.scopes().stream().map(Area.All::new)));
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

  private static Collection<DomainName> rolledBack(State state, Command.RollBack back) {
    return switch (back.selection()) {
      case Command.Selection.Endpoints(var endpoints) -> endpoints;
      case Command.Selection.LiveFrom(long generation) ->
          RollBackTransition.liveFrom(state, generation);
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
          few(put.puts(), one -> one.owner() + " " + one.recordSet().type());
      case Command.DeleteRecordSets delete ->
          few(
              delete.deletions(),
              one -> one.owner() + one.type().map(type -> " " + type).orElse(""));
      case Command.Transact transact ->
          few(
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
      case Command.Freeze freeze -> held(freeze.held());
      case Command.Unfreeze unfreeze -> held(unfreeze.held());
      case Command.Drain drain ->
          few(Stream.concat(drain.networks().stream(), drain.scopes().stream()).toArray());
      case Command.Undrain undrain -> few("drain " + undrain.drain());
      case Command.SetRollOutPolicy set -> few("zone " + set.zone());
      case Command.ReportGate report -> few("zone " + report.zone(), "step " + report.step());
      case Command.ApproveStage approve -> few("zone " + approve.zone(), "step " + approve.step());
      case Command.AbortRollOut abort -> few("zone " + abort.zone());
      case Command.ResumeRollOut resume -> few("zone " + resume.zone());
      case Command.SetGuards set ->
          few(set.endpoint().map(DomainName::toString).orElse("zone " + set.zone()));
      case Command.SetHistoryLimit set -> few("zone " + set.zone());
      case Command.GrantOverride grant -> few(grant.endpoints(), DomainName::toString);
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
      case Command.Selection.Endpoints(var endpoints) -> few(endpoints, DomainName::toString);
      case Command.Selection.LiveFrom(long generation) ->
          few("all that is live from plan " + generation);
    };
  }

  private static List<String> held(Command.Held held) {
    return switch (held) {
      case Command.Held.WholeStore() -> few("the store");
      case Command.Held.WholeZone(DomainName zone) -> few("zone " + zone);
      case Command.Held.Endpoints(var endpoints) -> few(endpoints, DomainName::toString);
    };
  }

  private static List<String> few(Object... all) {
    return few(List.of(all), Object::toString);
  }

  /// Lists the first few of `all` as text, followed by the number of the others.
  static <T> List<String> few(List<T> all, Function<T, String> words) {
    int spelledOut = Math.min(all.size(), AuditEntry.SPELLED_OUT);
    List<String> few = new ArrayList<>(spelledOut + 1);
    for (T one : all.subList(0, spelledOut)) {
      few.add(words.apply(one));
    }
    if (all.size() > spelledOut) {
      few.add("and %d more".formatted(all.size() - spelledOut));
    }
    return few;
  }
}
