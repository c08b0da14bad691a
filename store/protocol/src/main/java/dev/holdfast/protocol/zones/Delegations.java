package dev.holdfast.protocol.zones;

import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Live;
import dev.holdfast.protocol.state.EndpointEvents;
import dev.holdfast.protocol.state.Event;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Transition;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Signatures;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The delegations that creating a zone needs. Copies of an outer zone refer to a zone within it
/// only if the outer zone has its NS records (RFC 1034, section 4.2.1).
///
/// A zone that only an import may change, because it is frozen or signed elsewhere, stays as it is.
final class Delegations {

  /// The reason of the delegations that were added with a zone. Formats 4 and 5 store nothing else
  /// by which the deletion of the zone could recognise them.
  private static final String REASON = "delegates a zone created within this one";

  private Delegations() {}

  /// Adds the missing delegations to `made`, which created the zone at `apex`: the outer zone
  /// delegates the new zone, and the new zone delegates the zones within it.
  static Transition around(DomainName apex, Transition made, Change change) {
    State state = made.state();
    Zones zones = state.zones();
    List<EndpointUpdate> missing = new ArrayList<>();
    for (DomainName inner : zones.apexes().tailSet(apex, true)) {
      if (!inner.isWithin(apex)) {
        break;
      }
      missing(state, inner, change)
          .filter(one -> inner.equals(apex) || one.zone().name().equals(apex))
          .ifPresent(missing::add);
    }
    if (missing.isEmpty()) {
      return made;
    }
    Zones delegating = zones.with(missing);
    for (DomainName outer : missing.stream().map(one -> one.zone().name()).distinct().toList()) {
      delegating = delegating.with(delegating.find(outer).orElseThrow().nextVersion());
    }
    List<Event> events = new ArrayList<>(made.events());
    events.addAll(EndpointEvents.of(missing));
    return new Transition(state.with(delegating), made.outcome(), events);
  }

  /// Extends `made`, which deleted the zone at `apex`, by the removal of the delegation that was
  /// added with that zone. A delegation that a caller wrote or changed stays, because other servers
  /// may go on serving the zone.
  static Transition without(DomainName apex, Transition made, Change change) {
    Optional<NameState> delegation =
        made.state()
            .zones()
            .enclosing(apex)
            .map(outer -> outer.at(apex))
            .filter(Delegations::isOurs);
    if (delegation.isEmpty()) {
      return made;
    }
    State drawn = made.state().drawingGeneration();
    EndpointUpdate retired =
        delegation.get().enact(new Live(drawn.lastGeneration(), RecordSets.NONE, change));
    Zones left = drawn.zones().with(List.of(retired));
    Zone outer = left.find(retired.zone().name()).orElseThrow().nextVersion();
    List<Event> events = new ArrayList<>(made.events());
    events.addAll(EndpointEvents.of(List.of(retired)));
    return new Transition(drawn.with(left.with(outer)), made.outcome(), events);
  }

  private static boolean isOurs(NameState delegation) {
    return !delegation.contents().isEmpty()
        && delegation.endpoint().orElseThrow().live().change().reason().equals(REASON);
  }

  private static Optional<EndpointUpdate> missing(State state, DomainName inner, Change change) {
    Zones zones = state.zones();
    return zones
        .zoneAbove(inner)
        .filter(outer -> !isOnlyImported(state, outer))
        .map(outer -> zones.at(inner.in(outer.name())))
        .filter(side -> side.contents().isEmpty() && side.generation() < state.lastGeneration())
        .filter(side -> state.freezes().ofEndpoint(side.owner()).isEmpty())
        .flatMap(side -> delegated(state, side, change));
  }

  private static boolean isOnlyImported(State state, Zone outer) {
    return state.freezes().ofZone(outer.name()).isPresent() || Signatures.areIn(outer);
  }

  private static Optional<EndpointUpdate> delegated(State state, NameState side, Change change) {
    Change by = new Change(change.author(), REASON, change.at(), change.revision());
    return state
        .zones()
        .contents(side.owner().plain())
        .find(RecordType.NS)
        .map(servers -> side.enact(new Live(state.lastGeneration(), RecordSets.of(servers), by)));
  }
}
