package dev.holdfast.chaos.simulation.judge;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.DomainName;
import java.util.HashMap;
import java.util.Map;

/// A change of one zone never blocks an import of another. An import is refused as too old only if
/// something newer was live in its zone, or the zone was deleted since.
final class ZonesApart implements Promise {

  private final Map<DomainName, Long> deleted = new HashMap<>();

  @Override
  public void judge(State before, Request request, Step step) {
    if (step.reply().repeat()) {
      return;
    }
    if (step.reply().outcome() instanceof Outcome.ZoneDeleted(DomainName zone)) {
      deleted.put(zone, before.lastGeneration());
    } else if (request.command() instanceof Command.ImportZone file
        && step.reply().outcome() instanceof Outcome.Refused refused
        && refused.refusals().getFirst().rule().equals(Rule.STALE_GENERATION)
        && before.zones().find(file.zone()).isEmpty()
        && deleted.getOrDefault(file.zone(), 0L) < file.generation()) {
      throw new BreachException(
          "zones are apart",
          "plan %d is refused for zone %s, which never held anything newer"
              .formatted(file.generation(), file.zone()));
    }
  }
}
