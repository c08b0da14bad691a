package dev.holdfast.protocol.traits;

import static dev.holdfast.access.Role.OPERATOR;
import static dev.holdfast.access.Role.PLANNER;
import static dev.holdfast.access.Role.READER;

import dev.holdfast.access.Area;
import dev.holdfast.access.Role;
import dev.holdfast.format.Feature;
import dev.holdfast.guard.GuardOverride;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.KeyChange;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/// The column [Traits#roles]. `Permissions` checks callers against it.
public record NeededRoles(List<Need> all) {

  /// For the commands that only the leader proposes.
  static final NeededRoles NONE = new NeededRoles(List.of());

  /// The caller of a command must have `role` over every one of `areas`.
  public record Need(Role role, Stream<Area> areas) {}

  static NeededRoles over(Role role, Stream<Area> areas) {
    return new NeededRoles(List.of(new Need(role, areas)));
  }

  static NeededRoles over(Role role, Area area) {
    return over(role, Stream.of(area));
  }

  static NeededRoles anywhere(Role role) {
    return over(role, new Area.Nowhere());
  }

  static NeededRoles at(Role role, Collection<DomainName> owners) {
    return over(role, owners.stream().map(Area.Name::new));
  }

  static <T> NeededRoles at(Role role, Collection<T> all, Function<T, DomainName> owner) {
    return over(role, all.stream().map(owner).map(Area.Name::new));
  }

  NeededRoles and(NeededRoles more) {
    List<Need> both = new ArrayList<>(all);
    both.addAll(more.all);
    return new NeededRoles(both);
  }

  /// A precondition reveals live contents, so it needs the right to read them.
  NeededRoles andReading(List<Command.Expectation> expectations) {
    return and(at(READER, expectations, Command.Expectation::owner));
  }

  /// The role that a direct write needs at each of its names.
  ///
  /// An override is granted for a change that a person has reviewed, but any change at its names
  /// can use it. So a program must not be able to take it. Only an override without an end, which
  /// lets DHCP leases end and lifts nothing else, is meant for programs.
  ///
  /// @param overrides the ids that the write names. The write itself refuses an unknown one
  public static Role toWrite(State state, List<Long> overrides) {
    for (long id : overrides) {
      GuardOverride override = state.overrides().get(id);
      if (override != null && override.hasEnd()) {
        return OPERATOR;
      }
    }
    // A refusal stores the role, and members of earlier releases must store the same one.
    return state.has(Feature.WRITERS) ? Role.WRITER : OPERATOR;
  }

  static NeededRoles of(Command.Transact transact, State state) {
    Role role = toWrite(state, transact.overrides());
    return at(role, transact.then().endpoints(state).toList())
        .and(at(role, transact.otherwise().endpoints(state).toList()))
        .and(at(READER, transact.comparisons(), Command.Comparison::owner));
  }

  static NeededRoles of(KeyChange keys) {
    return keys instanceof KeyChange.OfZone of && !(keys instanceof KeyChange.ByLeader)
        ? over(OPERATOR, Area.zone(of.zone()))
        : NONE;
  }

  /// All zones share the enactors, so only an administrator of the whole store may give them an
  /// address to contact.
  static Area governed(Command.SetRollOutPolicy set) {
    boolean hasUrl = set.policy().filter(it -> !it.gate().url().isEmpty()).isPresent();
    return hasUrl ? Area.store() : Area.zone(set.zone());
  }

  /// All names in a plan. A missing or cleaned plan has none; the command is then refused because
  /// of the plan, and not because of a role.
  static Collection<DomainName> planned(State state, long generation) {
    return switch (state.plans().find(generation).orElse(null)) {
      case Plan.Open open -> open.contents().endpoints().keySet();
      case Plan.Sealed sealed -> sealed.contents().endpoints().keySet();
      case Plan.Cleaned _ -> List.of();
      case null -> List.of();
    };
  }

  /// A planner may abandon a plan if it may plan all names in it. A plan without names could belong
  /// to any planner, so abandoning it takes an operator.
  static NeededRoles of(Command.AbandonPlan abandon, State state) {
    long generation = abandon.generation();
    Collection<DomainName> owners = planned(state, generation);
    boolean isEmpty = owners.isEmpty() && state.plans().find(generation).isPresent();
    return isEmpty ? anywhere(OPERATOR) : at(PLANNER, owners);
  }

  static Collection<DomainName> enacted(State state, Command.EnactPlan enact) {
    return switch (enact.scope()) {
      case Command.Scope.All() -> planned(state, enact.generation());
      case Command.Scope.Named(var endpoints) -> endpoints;
    };
  }

  static NeededRoles of(Command.Held held) {
    return switch (held) {
      case Command.Held.WholeStore() -> over(OPERATOR, Area.store());
      case Command.Held.WholeZone(DomainName zone) -> over(OPERATOR, Area.zone(zone));
      case Command.Held.Endpoints(var endpoints) -> at(OPERATOR, endpoints);
    };
  }

  static Stream<Area> drained(State state, Command.Undrain undrain) {
    return state.drains().find(undrain.drain()).stream()
        .flatMap(drain -> drain.scopes().stream())
        .map(Area.All::new);
  }

  static List<DomainName> lifted(State state, Command.RevokeOverride revoke) {
    var override = state.overrides().get(revoke.override());
    return override == null ? List.of() : override.endpoints();
  }
}
