package dev.holdfast.server.overview;

import dev.holdfast.access.Area;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.effect.ActionCommands;
import dev.holdfast.v1.OperatorAction;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/// One caller who looks at one state.
public record Viewer(State state, Instant now, String caller) {

  boolean sees(Area area) {
    return Permissions.mayRead(state, caller, area);
  }

  boolean seesAll() {
    return sees(Area.store());
  }

  public boolean seesZone(DomainName apex) {
    return sees(Area.zone(apex));
  }

  boolean seesName(DomainName owner) {
    return sees(new Area.Name(owner));
  }

  List<Scope> readable() {
    return state.access().scopesOf(caller, Role.READER);
  }

  /// Those of `actions` for which the caller has the role.
  List<OperatorAction> permitted(OperatorAction.Builder... actions) {
    return Stream.of(actions)
        .map(OperatorAction.Builder::build)
        .filter(
            action -> Permissions.judge(state, caller, ActionCommands.of(action, state)).isEmpty())
        .toList();
  }
}
