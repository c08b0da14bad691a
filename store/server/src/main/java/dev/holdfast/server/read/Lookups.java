package dev.holdfast.server.read;

import dev.holdfast.access.Area;
import dev.holdfast.contract.Failure;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.call.CallerInterceptor;
import dev.holdfast.zone.Zone;
import java.util.function.Predicate;

/// Finds the zones and names that a request refers to.
public final class Lookups {

  private Lookups() {}

  /// Returns the zone with this apex, or fails the call.
  public static Zone zone(State state, DomainName apex) {
    return state.zones().find(apex).orElseThrow(() -> noSuchZone("There is no zone " + apex));
  }

  /// Returns the zone that holds `name`, or fails the call.
  public static Zone enclosingZone(State state, DomainName name) {
    return state.zones().enclosing(name).orElseThrow(() -> noSuchZone("No zone holds " + name));
  }

  private static RuntimeException noSuchZone(String problem) {
    return new Failure.NotFound(Rule.NO_SUCH_ZONE, problem + "; list the zones to see which exist")
        .toException();
  }

  /// Selects the names that the caller of the current call may read.
  public static Predicate<DomainName> readable(State state) {
    String caller = CallerInterceptor.name();
    return Permissions.mayRead(state, caller, Area.store())
        ? _ -> true
        : owner -> Permissions.mayRead(state, caller, new Area.Name(owner));
  }
}
