package dev.holdfast.protocol.controls;

import static dev.holdfast.access.Role.READER;

import dev.holdfast.access.Area;
import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.traits.NeededRoles;
import dev.holdfast.protocol.traits.Traits;
import dev.holdfast.record.DomainName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Checks callers against the roles that [Traits] lists.
///
/// `Protocol#apply` checks permissions in the step that would carry a command out. Nodes also check
/// before they append a command to the log, so that strangers cannot fill it; that earlier check
/// may be stale, and safety does not depend on it.
public final class Permissions {

  /// How many of the caller's roles a refusal lists.
  private static final int ROLES_LISTED = 5;

  private Permissions() {}

  /// Returns a refusal if `caller` lacks a role that `command` needs in this state.
  public static Optional<Refusal> judge(State state, String caller, Command command) {
    if (!state.access().enabled()) {
      return Optional.empty();
    }
    if (command instanceof Command.AbandonPlan abandon && isOpener(state, caller, abandon)) {
      return Optional.empty();
    }
    for (NeededRoles.Need need : Traits.of(command, state).roles().get().all()) {
      Optional<Area> forbidden = forbidden(state, caller, need);
      if (forbidden.isPresent()) {
        return forbidden.map(area -> refusal(state, caller, need.role(), area));
      }
    }
    return command instanceof Command.StageRecordSets stage
        ? ofAnother(state, caller, stage)
        : Optional.empty();
  }

  /// The caller that opened a plan may abandon it, with any role.
  private static boolean isOpener(State state, String caller, Command.AbandonPlan abandon) {
    return isPrincipal(caller)
        && state
            .plans()
            .find(abandon.generation())
            .filter(plan -> plan.opened().author().equals(caller))
            .isPresent();
  }

  /// Only the caller that opened a plan may stage chunks. A chunk of another caller would take the
  /// place of one of the planner's, whose own chunk then counts as a repeat.
  private static Optional<Refusal> ofAnother(
      State state, String caller, Command.StageRecordSets stage) {
    return state
        .plans()
        .find(stage.generation())
        .map(plan -> plan.opened().author())
        .filter(opener -> !opener.equals(caller))
        .map(opener -> new Refusal.PlanOfAnother(caller, stage.generation(), opener));
  }

  /// Whether `caller` may read the data in `area`.
  public static boolean mayRead(State state, String caller, Area area) {
    return !state.access().enabled() || has(state, caller, READER, area);
  }

  /// Returns a refusal if `caller` lacks `role` over `area`.
  public static Optional<Refusal> judge(State state, String caller, Role role, Area area) {
    return !state.access().enabled() || has(state, caller, role, area)
        ? Optional.empty()
        : Optional.of(refusal(state, caller, role, area));
  }

  /// Returns a refusal if `caller` lacks `role` at any of `owners`.
  public static Optional<Refusal> judge(
      State state, String caller, Role role, SortedTable<DomainName, ?> owners) {
    if (!state.access().enabled()) {
      return Optional.empty();
    }
    Optional<DomainName> forbidden =
        isPrincipal(caller)
            ? state.access().firstWithout(new Principal(caller), role, owners, state.zones())
            : owners.keySet().stream().findFirst();
    return forbidden.map(owner -> refusal(state, caller, role, new Area.Name(owner)));
  }

  /// `refusal` as the caller of `command` may read it: see [#disclosed(Refusal, Stream)].
  public static Refusal disclosed(Refusal refusal, Command command) {
    return disclosed(
        refusal,
        Traits.of(command, State.EMPTY).roles().get().all().stream()
            .flatMap(NeededRoles.Need::areas));
  }

  /// A refusal for lack of a role names the area only if the request did, and not, for example, a
  /// name in a plan that the caller may not read.
  ///
  /// @param requested the areas that the request names
  public static Refusal disclosed(Refusal refusal, Stream<Area> requested) {
    return refusal instanceof Refusal.RoleMissing(var caller, var role, var area, var held)
            && area.isPresent()
            && requested.noneMatch(area.get()::equals)
        ? new Refusal.RoleMissing(caller, role, Optional.empty(), held)
        : refusal;
  }

  /// A stored outcome as `caller` may read it. A refusal that was stored as text has no fields that
  /// could be hidden one by one, so only a reader of the whole store gets more than its rule and
  /// its subject.
  public static Outcome disclosed(Outcome outcome, State state, String caller) {
    return outcome.refusals().isEmpty() || mayRead(state, caller, Area.store())
        ? outcome
        : outcome.withRefusals(refusal ->
            refusal instanceof Refusal.Text text
                ? new Refusal.Withheld(text.rule(), text.subject())
                : refusal);
  }

  /// The first needed area over which `caller` lacks the role. If the command needs no area, the
  /// role is enough over any scope.
  private static Optional<Area> forbidden(State state, String caller, NeededRoles.Need need) {
    if (has(state, caller, need.role(), Area.store())) {
      return Optional.empty();
    }
    if (!has(state, caller, need.role(), new Area.Nowhere())) {
      return need.areas().findFirst().or(() -> Optional.of(new Area.Nowhere()));
    }
    return need.areas().filter(area -> !has(state, caller, need.role(), area)).findFirst();
  }

  private static boolean has(State state, String caller, Role role, Area area) {
    return isPrincipal(caller)
        && state.access().grants(new Principal(caller), role, area, state.zones());
  }

  /// Unauthenticated callers may use any text as their name.
  private static boolean isPrincipal(String caller) {
    return Principal.isName(caller);
  }

  private static Refusal refusal(State state, String caller, Role role, Area area) {
    List<Grant> held =
        isPrincipal(caller)
            ? state.access().of(new Principal(caller)).limit(ROLES_LISTED).toList()
            : List.of();
    return new Refusal.RoleMissing(caller, role, Optional.of(area), held);
  }
}
