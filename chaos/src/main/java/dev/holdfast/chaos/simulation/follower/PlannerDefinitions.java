package dev.holdfast.chaos.simulation.follower;

import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.planner.DefinitionFeed;
import dev.holdfast.zone.Zones;
import java.util.HashMap;
import java.util.Map;

/// The routing policies that a planner knows from the pages of a [DefinitionFeed].
final class PlannerDefinitions implements Follower {

  /// The simulation of the protections grants and revokes the roles of this principal.
  private static final String PLANNER = "planner-1";

  private final DefinitionFeed feed = new DefinitionFeed();
  private final Map<DomainName, DefinitionFeed.Defined> known = new HashMap<>();
  private String position = "";

  @Override
  public Map<?, ?> read(State state, Zones other) {
    DefinitionFeed.Page page;
    do {
      page = feed.read(state, PLANNER, PLANNER, position);
      position = page.position();
      if (page.isFromStart()) {
        known.clear();
      }
      page.names().forEach(name -> known.put(name.owner(), name));
    } while (page.hasMore());
    known.values().removeIf(name -> name.definitions().isEmpty());
    return Map.copyOf(known);
  }
}
