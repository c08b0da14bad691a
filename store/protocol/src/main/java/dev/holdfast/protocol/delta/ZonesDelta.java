package dev.holdfast.protocol.delta;

import dev.holdfast.protocol.delta.ZoneChange.FloorsChanged;
import dev.holdfast.protocol.delta.ZoneChange.GuardsChanged;
import dev.holdfast.protocol.delta.ZoneChange.NamesWritten;
import dev.holdfast.protocol.delta.ZoneChange.OptionsChanged;
import dev.holdfast.protocol.delta.ZoneChange.RollOutChanged;
import dev.holdfast.protocol.delta.ZoneChange.SigningChanged;
import dev.holdfast.protocol.delta.ZoneChange.SoaChanged;
import dev.holdfast.protocol.delta.ZoneChange.UsageCounted;
import dev.holdfast.protocol.delta.ZoneChange.ZoneCreated;
import dev.holdfast.protocol.delta.ZoneChange.ZoneDeleted;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.ZoneSettings;
import dev.holdfast.zone.Zones;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/// The changes between two versions of the zones: the part of a [StateDelta] that DNS sees. It
/// costs as much as the number of zones that have changed.
public final class ZonesDelta {

  private final Zones before;
  private final Zones after;
  private final List<ZoneChange> changes = new ArrayList<>();

  private ZonesDelta(Zones before, Zones after) {
    this.before = before;
    this.after = after;
    before
        .byName()
        .differences(
            after.byName(),
            (_, was, is) -> {
              if (was.isEmpty()) {
                changes.add(new ZoneCreated(is.orElseThrow()));
              } else if (is.isEmpty()) {
                changes.add(new ZoneDeleted(was.get()));
              } else {
                compare(was.get(), is.get());
              }
            });
  }

  /// Compares any two versions. `after` need not be the newer one.
  public static ZonesDelta between(Zones before, Zones after) {
    return new ZonesDelta(before, after);
  }

  /// The delta for a follower that has last seen `seen`: see [StateDelta#since].
  public ZonesDelta since(Zones seen) {
    return seen == before ? this : between(seen, after);
  }

  /// Whether a zone was created or deleted. Unlike the [#changes], this also counts a zone that
  /// came and went between the two versions.
  public boolean touchesApexes() {
    return before.apexes() != after.apexes();
  }

  /// Whether the index of aliases, which is derived from the names, may differ.
  public boolean touchesAliases() {
    return before.aliases() != after.aliases();
  }

  public Zones before() {
    return before;
  }

  public Zones after() {
    return after;
  }

  /// The changes, zone by zone in the canonical order of the apexes.
  public List<ZoneChange> changes() {
    return Collections.unmodifiableList(changes);
  }

  /// The pattern names every component, so that a new one does not compile until it is compared. It
  /// leaves out the apex, which is the key, and the count that is derived from the endpoints.
  private void compare(Zone was, Zone is) {
    if (!(was
        instanceof
        Zone(
            _,
            var soa,
            var serial,
            var floor,
            var floorsBelow,
            ZoneSettings(
                var guards,
                var guardsAt,
                var historyLimit,
                var signing,
                var rollOutPolicy,
                var gateTrial,
                var retirements,
                var formerKeyTtl),
            var endpoints,
            _,
            var spent,
            var sweep,
            var rollOut))) {
      throw new IllegalStateException(was.name() + " has no settings");
    }
    ZoneSettings settings = is.settings();
    if (differ(soa, is.soa()) || differ(serial, is.serial())) {
      changes.add(new SoaChanged(was, is));
    }
    if (floor != is.floor() || differ(floorsBelow, is.floorsBelow())) {
      changes.add(new FloorsChanged(was, is));
    }
    if (differ(guards, settings.guards()) || differ(guardsAt, settings.guardsAt())) {
      changes.add(new GuardsChanged(was, is));
    }
    if (differ(signing, settings.signing()) || differ(formerKeyTtl, settings.formerKeyTtl())) {
      changes.add(new SigningChanged(was, is));
    }
    // A rollout may hold copies of many names, so it is compared by identity. So is the trial of a
    // gate, because watches report each trial, even if its answer equals the previous one.
    if (differ(rollOutPolicy, settings.rollOutPolicy())
        || gateTrial.orElse(null) != settings.gateTrial().orElse(null)
        || rollOut.orElse(null) != is.rollOut().orElse(null)) {
      changes.add(new RollOutChanged(was, is));
    }
    if (historyLimit != settings.historyLimit() || differ(retirements, settings.retirements())) {
      changes.add(new OptionsChanged(was, is));
    }
    if (differ(spent, is.spent()) || differ(sweep, is.sweep())) {
      changes.add(new UsageCounted(was, is));
    }
    if (endpoints != is.endpoints()) {
      changes.add(new NamesWritten(was, is));
    }
  }

  private static <V> boolean differ(V was, V is) {
    return !Objects.equals(was, is);
  }
}
