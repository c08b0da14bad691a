package dev.holdfast.protocol.delta;

import dev.holdfast.collection.SortedTable;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.record.DomainName;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.zone.Zone;

/// A change of one zone. A zone that only one of the two states has is [created][ZoneCreated] or
/// [deleted][ZoneDeleted], and has no other change. A zone that both have may have several
/// [edits][Edit], also if it was deleted and created again in between.
public sealed interface ZoneChange extends StateChange {

  DomainName apex();

  /// A new zone with all its names. It hides the names that an outer zone has at and below its
  /// apex.
  record ZoneCreated(Zone zone) implements ZoneChange {
    @Override
    public DomainName apex() {
      return zone.name();
    }
  }

  /// A zone that is gone with all its names. The names of an outer zone answer in its place.
  record ZoneDeleted(Zone zone) implements ZoneChange {
    @Override
    public DomainName apex() {
      return zone.name();
    }
  }

  /// A change of a zone that both states have. All edits of one zone carry the same two versions.
  sealed interface Edit extends ZoneChange {
    Zone before();

    Zone after();

    @Override
    default DomainName apex() {
      return after().name();
    }
  }

  /// Endpoints were added, replaced or forgotten. A replaced one may have the same record sets.
  record NamesWritten(Zone before, Zone after) implements Edit {

    /// Visits the written names in canonical order. They are found on demand, so a follower that
    /// ignores them pays nothing, and a large change needs no list on the heap.
    public void forEach(SortedTable.Visitor<DomainName, Endpoint> visitor) {
      before.endpoints().differences(after.endpoints(), visitor);
    }
  }

  /// The serial or another field of the SOA has changed.
  record SoaChanged(Zone before, Zone after) implements Edit {
    public boolean changesSerial() {
      return !before.serial().equals(after.serial());
    }
  }

  /// The fences of names have moved without a write: see [Zone#floor] and [Zone#floorsBelow].
  record FloorsChanged(Zone before, Zone after) implements Edit {}

  /// The guards of the zone, or of a name in it, have changed.
  record GuardsChanged(Zone before, Zone after) implements Edit {}

  /// The nodes have begun or ceased to sign the zone, or its keys or signing policy have changed.
  record SigningChanged(Zone before, Zone after) implements Edit {}

  /// The rollout policy, the trial of its gate, or the latest rollout has changed.
  record RollOutChanged(Zone before, Zone after) implements Edit {

    /// Visits the names whose copies, which an abort would restore, have changed.
    public void forEachCopy(SortedTable.Visitor<DomainName, RollOut.Copy> visitor) {
      copies(before).differences(copies(after), visitor);
    }

    private static SortedTable<DomainName, RollOut.Copy> copies(Zone zone) {
      return zone.rollOut().map(RollOut::copies).orElseGet(SortedTable::empty);
    }
  }

  /// The length of the history, or the permissions to retire names, have changed.
  record OptionsChanged(Zone before, Zone after) implements Edit {}

  /// The zone has counted changes against its budget, or has swept its deleted names.
  record UsageCounted(Zone before, Zone after) implements Edit {}
}
