package dev.holdfast.server.drift;

import dev.holdfast.access.Area;
import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.drain.Drain;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.state.State;
import java.util.List;

/// Which drains a caller may start and see.
public final class DrainScopes {
  private DrainScopes() {}

  /// The scopes over which `caller` has `role`.
  public static List<Scope> scopesOf(State state, String caller, Role role) {
    if (Permissions.judge(state, caller, role, Area.store()).isEmpty()) {
      return List.of(Scope.STORE);
    }
    return Principal.isName(caller)
        ? state
            .access()
            .of(new Principal(caller))
            .filter(grant -> grant.role().includes(role))
            .map(Grant::scope)
            .distinct()
            .sorted()
            .toList()
        : List.of();
  }

  /// The scopes of a drain that have names within `readable`.
  public static List<Scope> visible(Drain drain, List<Scope> readable, State state) {
    return drain.scopes().stream()
        .filter(scope ->
            readable.stream().anyMatch(own -> DrainScan.overlap(scope, own, state.zones())))
        .toList();
  }
}
