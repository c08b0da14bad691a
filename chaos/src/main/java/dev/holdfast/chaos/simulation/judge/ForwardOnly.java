package dev.holdfast.chaos.simulation.judge;

import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.HashMap;
import java.util.Map;

/// The live generation of a name only grows, even if the name is forgotten or its zone is deleted
/// in between, and its contents change only with the generation.
public final class ForwardOnly implements Promise {

  private final Map<DomainName, Endpoint> newest = new HashMap<>();

  @Override
  public void judge(State before, Request request, Step step) {
    if (before.zones() == step.state().zones()) {
      return;
    }
    Zones zones = step.state().zones();
    for (Zone zone : zones.all()) {
      // Both sides of a zone cut can have an endpoint of the same name.
      zone.endpoints()
          .forEach((owner, endpoint) -> judge(zones.nameIn(zone.name(), owner), endpoint));
    }
  }

  private void judge(DomainName owner, Endpoint now) {
    Endpoint known = newest.put(owner, now);
    if (known == null || known == now) {
      return;
    }
    long from = known.live().generation();
    long to = now.live().generation();
    if (to < from) {
      throw new BreachException(
          "forward only", "%s went from generation %d back to %d".formatted(owner, from, to));
    }
    if (now.live().fence() < known.live().fence()) {
      throw new BreachException(
          "forward only", "the fence of %s went back to %d".formatted(owner, now.live().fence()));
    }
    if (to == from
        && !(now.live().contents().equals(known.live().contents())
            && now.live().change().equals(known.live().change()))) {
      throw new BreachException(
          "forward only", "%s changed within generation %d".formatted(owner, to));
    }
  }
}
