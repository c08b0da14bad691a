package dev.holdfast.protocol.write;

import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.Zones;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// The zones with the writes of one command so far. A refused command discards its draft.
///
/// Each separate write would copy a path of the zone's tree. So the draft collects the writes, and
/// merges them into the zones only when a rule has to see them there.
final class Draft {

  /// The zones before and after one update, as far as the guards of that update can see them.
  record Trial(EndpointUpdate update, Zones before, Zones after) {}

  private final ChangesByOwner changed = new ChangesByOwner();

  /// The endpoints that keep their record sets. No guard can see these writes, so they are merged
  /// last.
  private final ChangesByOwner restated = new ChangesByOwner();

  private Zones zones;

  /// How many of the changed endpoints are merged into `zones`.
  private int merged;

  /// The last trial that had to write its update. [#makeLive] does not repeat that work.
  private Optional<Trial> lastTrial = Optional.empty();

  Draft(Zones live) {
    this.zones = live;
  }

  boolean has(DomainName owner) {
    return changed.contains(owner) || restated.contains(owner);
  }

  int size() {
    return changed.size() + restated.size();
  }

  /// The writes that give endpoints other record sets.
  ChangesByOwner changed() {
    return changed;
  }

  Collection<EndpointUpdate> restated() {
    return restated.all();
  }

  /// The zones with all writes of [#changed].
  Zones zones() {
    if (merged < changed.size()) {
      zones = zones.with(changed.from(merged));
      merged = changed.size();
    }
    return zones;
  }

  Trial tryOut(Proposal proposal) {
    EndpointUpdate update = proposal.update();
    if (proposal.holds()) {
      return new Trial(update, zones(), zones());
    }
    if (AffectedAliases.isIsolated(update, zones.aliases())) {
      return new Trial(update, zones, zones);
    }
    Trial trial = new Trial(update, zones(), zones().with(List.of(update)));
    lastTrial = Optional.of(trial);
    return trial;
  }

  void makeLive(Proposal proposal) {
    (proposal.holds() ? restated : changed).put(proposal.update());
    if (lastTrial.isPresent() && lastTrial.get().update() == proposal.update()) {
      zones = lastTrial.get().after();
      merged = changed.size();
    }
  }

  /// `written` with the next serial of each zone in which an endpoint has changed.
  Zones withNextSerials(State state, Zones written) {
    Set<DomainName> apexes = new TreeSet<>();
    changed.all().forEach(update -> apexes.add(update.zone().name()));
    Zones next = written;
    for (DomainName apex : apexes) {
      next = next.with(DeletedNames.afterWrite(state, next.find(apex).orElseThrow().nextVersion()));
    }
    return next;
  }
}
