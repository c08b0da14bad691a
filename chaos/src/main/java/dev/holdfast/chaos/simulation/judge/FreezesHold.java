package dev.holdfast.chaos.simulation.judge;

import dev.holdfast.chaos.simulation.engine.CoverageGoal;
import dev.holdfast.chaos.simulation.engine.Tally;
import dev.holdfast.freeze.Freezes;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.Zone;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// Frozen names and zones do not change. The store may forget a deleted name, which changes no
/// answer. The freeze of a rollback stops only plans, imports and retirements.
final class FreezesHold implements Promise {
  private final Set<DomainName> ofRollBacks = new HashSet<>();

  private final Tally tally;

  FreezesHold(Tally tally) {
    this.tally = tally;
  }

  @Override
  public void judge(State before, Request request, Step step) {
    judgeWrites(before, request, step);
    Map<DomainName, ?> was = before.freezes().endpoints();
    Map<DomainName, ?> is = step.state().freezes().endpoints();
    if (request.command() instanceof Command.RollBack) {
      is.keySet().stream().filter(owner -> !was.containsKey(owner)).forEach(ofRollBacks::add);
    } else {
      ofRollBacks.removeIf(owner -> !was.get(owner).equals(is.get(owner)));
    }
  }

  private boolean passesFreeze(Command command, DomainName owner) {
    return ofRollBacks.contains(owner)
        && !(command instanceof Command.EnactPlan
            || command instanceof Command.ImportZone
            || command instanceof Command.Retire
            || command instanceof Command.ReportOrphans);
  }

  private void judgeWrites(State before, Request request, Step step) {
    Freezes freezes = before.freezes();
    boolean none =
        freezes.store().isEmpty() && freezes.zones().isEmpty() && freezes.endpoints().isEmpty();
    if (none || before.zones() == step.state().zones()) {
      return;
    }
    for (Zone zone : before.zones().all()) {
      zone.endpoints()
          .forEach((owner, endpoint) -> {
            boolean isZoneFrozen =
                freezes.store().isPresent() || freezes.zones().containsKey(zone.name());
            boolean same =
                step.state()
                    .zones()
                    .find(zone.name())
                    .flatMap(now -> now.endpoint(owner))
                    .map(now -> now.live().equals(endpoint.live()))
                    .orElse(endpoint.isRetired());
            if (!same
                && (isZoneFrozen
                    || freezes.endpoints().containsKey(owner)
                        && !tally.exempts(
                            CoverageGoal.CHANGED_IN_FREEZE,
                            passesFreeze(request.command(), owner)))) {
              throw new BreachException(
                  "freezes hold",
                  "%s is frozen and was changed by %s"
                      .formatted(owner, request.command().getClass().getSimpleName()));
            }
          });
    }
    if (request.command() instanceof Command.DeleteZone delete
        && freezes.zones().containsKey(delete.zone())) {
      throw new BreachException("freezes hold", delete.zone() + " is frozen and was deleted");
    }
  }
}
