package dev.holdfast.server.service;

import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.NameLookup;
import dev.holdfast.zone.NameState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Applies the fence to a whole plan ahead of a trial enactment. Most plans are old, and newer
/// contents are live at their endpoints. A full trial of such a plan would create a refusal for
/// each endpoint.
///
/// @param waiting the endpoints for the trial: those that the plan can still change, or an
///   arbitrary one if there are none. Absent if the command's own scope is to be used
/// @param live at how many endpoints the plan is live
/// @param stale at how many other endpoints a newer generation is live
record PlanFence(Optional<List<DomainName>> waiting, long live, long stale) {

  static PlanFence of(State state, Plan plan, Command.Scope scope) {
    if (!(plan instanceof Plan.Sealed sealed)) {
      return new PlanFence(Optional.empty(), 0, 0);
    }
    return switch (scope) {
      case Command.Scope.All() -> of(state, sealed);
      case Command.Scope.Named(var endpoints) -> {
        NameLookup names = new NameLookup(state.zones());
        long live = endpoints.stream().filter(owner -> isLive(names.at(owner), sealed)).count();
        yield new PlanFence(Optional.empty(), live, 0);
      }
    };
  }

  private static PlanFence of(State state, Plan.Sealed plan) {
    NameLookup names = new NameLookup(state.zones());
    List<DomainName> waiting = new ArrayList<>();
    long live = 0;
    long stale = 0;
    for (DomainName owner : plan.contents().endpoints().keySet()) {
      NameState standing = names.at(owner);
      if (isLive(standing, plan)) {
        live++;
      } else if (isStale(standing, plan.generation())) {
        stale++;
      } else {
        waiting.add(owner);
      }
    }
    if (waiting.isEmpty()) {
      // One endpoint is enough to find the refusals that concern the request itself.
      DomainName any = plan.contents().endpoints().keySet().iterator().next();
      waiting.add(any);
      stale -= isLive(state.zones().at(any), plan) ? 0 : 1;
    }
    return new PlanFence(Optional.of(waiting), live, stale);
  }

  /// Whether something newer than the plan of `generation` is live at `owner`.
  static boolean isStale(State state, long generation, DomainName owner) {
    NameState standing = state.zones().at(owner);
    return isStale(standing, generation)
        && standing.endpoint().filter(it -> it.live().generation() == generation).isEmpty();
  }

  private static boolean isStale(NameState standing, long generation) {
    return standing.zone().isPresent() && generation <= standing.generation();
  }

  static boolean isLive(NameState standing, Plan plan) {
    return standing
        .endpoint()
        .filter(it -> it.live().generation() == plan.generation())
        .isPresent();
  }

  /// Restricts `command` to the endpoints that it can change.
  Command.EnactPlan ofWaiting(Command.EnactPlan command) {
    return waiting.map(endpoints -> at(command, endpoints)).orElse(command);
  }

  static Command.EnactPlan at(Command.EnactPlan command, List<DomainName> endpoints) {
    return new Command.EnactPlan(
        command.generation(),
        new Command.Scope.Named(endpoints),
        command.mode(),
        command.overrides(),
        command.reviewed());
  }
}
