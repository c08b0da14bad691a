package dev.holdfast.protocol;

import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.endpoint.ReachableAddresses;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.guard.VelocityLimit;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Signatures;
import dev.holdfast.zone.Zone;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Everything that a planner needs to know of one endpoint to decide about it.
///
/// @param generation that a plan must exceed to go live here
/// @param revision at which the live contents last changed; 0 if there never were any
/// @param waiting the newest plan of any planner that can still go live here
/// @param removable how many of the live addresses `max-removal`, `velocity` and `min-addresses`
///   allow one change to remove at this moment
/// @param ownedByNodes the types whose record sets the nodes make or drop here, whatever a plan has
/// @param isApex whether a zone begins at this name
public record EndpointStatus(
    DomainName owner,
    long generation,
    long revision,
    RecordSets live,
    Provenance provenance,
    Optional<Waiting> waiting,
    int removable,
    List<RecordType> ownedByNodes,
    boolean isApex) {

  /// A sealed plan that is not live at the endpoint yet.
  ///
  /// @param openedAt the revision at which it was opened
  public record Waiting(long generation, long openedAt, PlanOrigin origin, RecordSets contents) {}

  /// Reads the status of endpoints from one state.
  public static Function<DomainName, EndpointStatus> reader(State state, Instant now) {
    Provenances provenances = new Provenances(state);
    return owner -> {
      NameState name = state.zones().at(owner);
      return new EndpointStatus(
          owner,
          name.generation(),
          name.endpoint().map(it -> it.live().change().revision()).orElse(0L),
          name.contents(),
          provenances.of(name),
          provenances
              .waiting(name)
              .map(plan ->
                  new Waiting(
                      plan.generation(),
                      plan.opened().revision(),
                      plan.origin(),
                      plan.contents().endpoints().get(owner))),
          name.endpoint().map(it -> removable(it, name.settings(), now)).orElse(0),
          name.zone().map(zone -> ownedByNodes(state, zone, name)).orElse(List.of()),
          name.zone().filter(zone -> zone.name().equals(owner)).isPresent());
    };
  }

  private static int removable(Endpoint endpoint, GuardSettings guards, Instant now) {
    int addresses = ReachableAddresses.direct(endpoint.live().contents()).size();
    int allowed = addresses - guards.minAddresses().orElse(0);
    if (guards.maxRemovalPercent().isPresent()) {
      allowed = Math.min(allowed, addresses * guards.maxRemovalPercent().getAsInt() / 100);
    }
    if (guards.velocity().isPresent()) {
      VelocityLimit limit = guards.velocity().get();
      int lately = endpoint.removals().within(limit.window(), now);
      allowed = Math.min(allowed, (addresses + lately) * limit.percent() / 100 - lately);
    }
    return Math.max(0, allowed);
  }

  private static List<RecordType> ownedByNodes(State state, Zone zone, NameState name) {
    List<RecordType> types = new ArrayList<>(0);
    if (zone.signing().isPresent()) {
      types.addAll(Signatures.types());
      if (name.owner().equals(zone.name())) {
        types.addAll(List.of(RecordType.DS, RecordType.DNSKEY, RecordType.CDS, RecordType.CDNSKEY));
      }
    }
    if (name.owner().isOuterSide() && ParentDs.follows(state.zones(), name)) {
      types.add(RecordType.DS);
    }
    return List.copyOf(types);
  }
}
