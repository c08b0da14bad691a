package dev.holdfast.chaos.simulation.follower;

import dev.holdfast.dns.view.ParentRecords;
import dev.holdfast.dns.view.PrivateZones;
import dev.holdfast.dns.view.ZoneViews;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.transfer.CatalogZone;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// The records that the public gets from a node with a [CatalogZone] and one private zone.
final class PublicZones implements Follower {

  private static final DomainName CATALOG = DomainName.of("catalog.invalid.");

  private record Name(DomainName apex, DomainName owner) {}

  private final CatalogZone catalog = new CatalogZone(CATALOG);
  private final Supplier<Zones> view;
  private State state = State.EMPTY;

  PublicZones(DomainName privateZone) {
    this.view =
        new ZoneViews(
                () -> catalog.with(state),
                new PrivateZones(Map.of(privateZone, List.of())),
                Optional.of(CATALOG),
                () -> ParentRecords.of(state))
            .all()
            .getFirst()
            .zones();
  }

  @Override
  public Map<?, ?> read(State next, Zones other) {
    state = next;
    Map<Object, Object> shown = new HashMap<>();
    for (Zone zone : view.get().all()) {
      // The serial of the catalog depends on when the node has started.
      if (!zone.name().equals(CATALOG)) {
        shown.put(zone.name(), List.of(zone.soa(), zone.serial()));
      }
      zone.endpoints()
          .forEach((owner, endpoint) ->
              shown.put(new Name(zone.name(), owner), endpoint.live().contents()));
    }
    return shown;
  }
}
