package dev.holdfast.protocol.core;

import dev.holdfast.record.DomainName;
import dev.holdfast.zone.ChangesByOwner;
import dev.holdfast.zone.EndpointUpdate;
import dev.holdfast.zone.Zones;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// The zones with the writes of one command so far. A refused command discards its draft.
///
/// Each separate write would copy a path of the zone's tree. So the draft collects the writes, and
/// merges them into the zones only when a rule has to see them there.
public final class Draft {

  /// The zones before and after one update, as far as the guards of that update can see them.
  public record Trial(EndpointUpdate update, Zones before, Zones after) {}

  private final ChangesByOwner changed = new ChangesByOwner();

  /// The endpoints that keep their record sets. No guard can see these writes, so they are merged
  /// last.
  private final ChangesByOwner restated = new ChangesByOwner();

  private Zones zones;

  /// How many of the changed endpoints are merged into `zones`.
  private int merged;

  /// If the update of this trial is accepted, [#makeLive] need not merge it again.
  private Optional<Trial> lastTrial = Optional.empty();

  public Draft(Zones live) {
    this.zones = live;
  }

  public boolean has(DomainName owner) {
    return changed.contains(owner) || restated.contains(owner);
  }

  public int size() {
    return changed.size() + restated.size();
  }

  /// The writes that give endpoints other record sets.
  public ChangesByOwner changed() {
    return changed;
  }

  public Collection<EndpointUpdate> restated() {
    return restated.all();
  }

  /// The zones with all writes of [#changed].
  public Zones zones() {
    if (merged < changed.size()) {
      zones = zones.with(changed.from(merged));
      merged = changed.size();
    }
    return zones;
  }

  /// The zones with some of the writes of [#changed], for a rule to which the others do not matter.
  public Zones mergedSoFar() {
    return zones;
  }

  /// Shows the zones with one more write, which does not become part of the draft.
  public Trial tryOut(EndpointUpdate update) {
    Trial trial = new Trial(update, zones(), zones().with(List.of(update)));
    lastTrial = Optional.of(trial);
    return trial;
  }

  public void makeLive(WriteRules.Accepted write) {
    (write.holds() ? restated : changed).put(write.update());
    if (lastTrial.isPresent() && lastTrial.get().update() == write.update()) {
      zones = lastTrial.get().after();
      merged = changed.size();
    }
  }
}
