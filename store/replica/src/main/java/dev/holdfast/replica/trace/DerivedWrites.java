package dev.holdfast.replica.trace;

import dev.holdfast.endpoint.Basis;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.format.Feature;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.plans.PlanChanges;
import dev.holdfast.protocol.plans.PlanEdits;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.NewNames;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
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
    return command instanceof Command.RollBack back
        && (back.type().isPresent()
            || goesToRestated(before, back)
            || occurIn(before, back.selection())
            || changed.keySet().stream()
                .map(before.zones()::at)
                .anyMatch(DerivedWrites::isInRollOut));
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
          || (plan.origin().followsFiles() && mayKeepSets(before, name))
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
          before.plans().find(plan).filter(it -> mayRejectMore(before, it)).isPresent()
              || PlanChanges.of(before, plan).current().stream()
                  .map(before.zones()::at)
                  .anyMatch(name -> wasSelected(name) || !isUndoneAsAWhole(before, name, plan));
    };
  }

  /// The history in a trace has only the last generation of contents that were restated.
  private static boolean goesToRestated(State before, Command.RollBack back) {
    if (!(back.destination() instanceof Command.Destination.Generation(long to))) {
      return false;
    }
    return PlanChanges.selected(before, back).stream()
        .flatMap(
            owner -> before.zones().at(owner).endpoint().flatMap(it -> it.editedIn(to)).stream())
        .anyMatch(it -> it.generation() != to);
  }

  private static boolean mayKeepSets(State before, NameState name) {
    return !before.rejections().at(name.owner()).isEmpty()
        || name.provenance() instanceof Provenance.InDoubt;
  }

  /// During a rollout, a rollback also revises the copies, and restates the other names that wait
  /// for the undone value.
  private static boolean isInRollOut(NameState name) {
    return name.zone()
        .flatMap(Zone::rollOut)
        .filter(it -> it.isRunning() || it.isAborted())
        .isPresent();
  }

  /// Whether the rollback of a plan concerns more than the changes that this plan has made itself.
  private static boolean mayRejectMore(State before, Plan plan) {
    if (plan instanceof Plan.Open) {
      return false;
    }
    PlanEdits edits = PlanEdits.of(before, plan);
    return edits.firstGeneration() != plan.generation()
        || edits
            .names()
            .anyMatch(name ->
                name.generation() < plan.generation()
                    || !edits.unreached(name).isEmpty()
                    || isInRollOut(name));
  }

  private static boolean isUndoneAsAWhole(State before, NameState name, long plan) {
    return PlanChanges.author(before, name.endpoint().orElseThrow()) == plan
        && (!NewNames.isAdded(name, plan)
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

  /// The history counts, because a rollback may restore it, and refreshes leave it first.
  private static boolean wasSelected(Endpoint endpoint) {
    return !endpoint.live().basis().equals(Basis.NONE)
        || endpoint.history().stream().anyMatch(past -> !past.basis().equals(Basis.NONE));
  }
}
