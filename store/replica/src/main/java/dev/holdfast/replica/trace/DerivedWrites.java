package dev.holdfast.replica.trace;

import dev.holdfast.endpoint.Basis;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.format.Feature;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.plans.PlanChanges;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.NewNames;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.NameState;
import java.util.Collection;
import java.util.Map;

/// Finds the commands whose result does not follow from the digests in a trace, because the store
/// selects the records from definitions, or merges them by record set.
final class DerivedWrites {
  private DerivedWrites() {}

  /// @param changed the endpoints that the command has changed, as they are afterwards
  static boolean occurIn(State before, Command command, Map<DomainName, Endpoint> changed) {
    for (Map.Entry<DomainName, Endpoint> entry : changed.entrySet()) {
      NameState name = before.zones().at(entry.getKey());
      if (wasSelected(name)
          || wasSelected(entry.getValue())
          || name.zone().flatMap(zone -> zone.retirementAt(name.owner())).isPresent()
          || yieldsToWildcard(name, entry.getValue())) {
        return true;
      }
    }
    if (command instanceof Command.EnactPlan enact) {
      return before.plans().find(enact.generation()).orElse(null) instanceof Plan.Sealed plan
          && occurIn(before, plan, enact.scope());
    }
    return command instanceof Command.RollBack back && occurIn(before, back.selection());
  }

  private static boolean occurIn(State before, Plan.Sealed plan, Command.Scope scope) {
    Collection<DomainName> owners =
        switch (scope) {
          case Command.Scope.All() -> plan.contents().endpoints().keySet();
          case Command.Scope.Named(var endpoints) -> endpoints;
        };
    for (DomainName owner : owners) {
      NameState name = before.zones().at(owner);
      if (wasSelected(name)
          || plan.contents().intents().containsKey(owner)
          || (plan.isOfDefiningPlanner() && name.provenance() instanceof Provenance.ByHand)) {
        return true;
      }
    }
    // Plans from the same files share the use of an override, and a trace lacks their files.
    return plan.isOfDefiningPlanner()
        && before.overrides().values().stream()
            .flatMap(override -> override.plans().stream())
            .anyMatch(user -> user != plan.generation());
  }

  private static boolean occurIn(State before, Command.Selection selection) {
    return switch (selection) {
      case Command.Selection.Endpoints(var endpoints) ->
          endpoints.stream().anyMatch(owner -> wasSelected(before.zones().at(owner)));
      case Command.Selection.LiveFrom(long plan) ->
          PlanChanges.of(before, plan).current().stream()
              .map(before.zones()::at)
              .anyMatch(name -> wasSelected(name) || !isUndoneAsAWhole(before, name, plan));
    };
  }

  private static boolean isUndoneAsAWhole(State before, NameState name, long plan) {
    return PlanChanges.author(before, name.endpoint().orElseThrow()) == plan
        && (!PlanChanges.isAdded(name, plan)
            || (before.has(Feature.DEFINITIONS) && NewNames.wildcardOver(name, plan).isEmpty()));
  }

  private static boolean yieldsToWildcard(NameState name, Endpoint after) {
    return after.isRetired()
        && after.live().change().isUndo()
        && NewNames.wildcardOver(name, after.live().fence()).isPresent();
  }

  private static boolean wasSelected(NameState name) {
    return name.endpoint().filter(DerivedWrites::wasSelected).isPresent();
  }

  /// The history counts, because a roll-back may restore it, and refreshes leave it first.
  private static boolean wasSelected(Endpoint endpoint) {
    return !endpoint.live().basis().equals(Basis.NONE)
        || endpoint.history().stream().anyMatch(past -> !past.basis().equals(Basis.NONE));
  }
}
