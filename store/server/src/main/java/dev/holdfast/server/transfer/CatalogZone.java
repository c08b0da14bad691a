package dev.holdfast.server.transfer;

import dev.holdfast.collection.SortedTable;
import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Live;
import dev.holdfast.protocol.delta.ZoneChange;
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
import dev.holdfast.protocol.delta.ZonesDelta;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.FloorsBelow;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.ZoneSettings;
import dev.holdfast.zone.Zones;
import java.time.Instant;
import org.pcollections.TreePSet;

/// The catalog zone (RFC 9432): a zone that lists all others, from which secondaries learn of new
/// ones. It is not stored; each node derives it from its copy of the store.
///
/// Its serial is the store's revision at which this node saw the list or its private zones change,
/// or at which the node started. Two nodes can have different serials for the same list, but a
/// higher serial never has an older list. A store that has never had a zone has an empty catalog.
public final class CatalogZone {

  private static final RecordType PTR = new RecordType(12);
  private static final RecordType TXT = new RecordType(16);
  private static final DomainName INVALID = DomainName.of("invalid.");
  private static final Soa SOA = new Soa(0, INVALID, INVALID, 3600, 600, Integer.MAX_VALUE, 0);
  private static final int ID_DIGITS = 32;

  /// The serial also advances every 2^30 revisions. Serials wrap around, so after 2^31 revisions
  /// the next serial would otherwise look older than the previous one.
  private static final int REVISIONS_PER_STEP_BITS = 30;

  private final DomainName name;
  private Zones listed = Zones.NONE;
  private SortedTable<DomainName, Endpoint> members;
  private TreePSet<DomainName> apexes;
  private long revision;

  /// The newest revision that was seen: another thread may come late with an older state.
  private long seen;

  /// Whether the next change of any zone raises the serial. See [#renew].
  private boolean owesSerial;

  private volatile View view;

  /// @param with the zones of the store together with the catalog
  private record View(Zones store, Zones with) {}

  public CatalogZone(DomainName name) {
    this.name = name;
    this.apexes = TreePSet.singleton(name);
    this.members =
        SortedTable.<DomainName, Endpoint>empty()
            .plus(name, endpoint(RecordType.NS, INVALID.toWire()))
            .plus(below("version"), endpoint(TXT, new byte[] {1, '2'}));
    this.view = view(Zones.NONE);
  }

  /// All zones of `state` together with the catalog, unless the store has a zone of that name.
  public Zones with(State state) {
    View known = view;
    return known.store() == state.zones() ? known.with() : advance(state);
  }

  private synchronized Zones advance(State state) {
    Zones zones = state.zones();
    if (view.store() == zones || state.revision() < seen) {
      return view.with();
    }
    seen = state.revision();
    long step = state.revision() >> REVISIONS_PER_STEP_BITS << REVISIONS_PER_STEP_BITS;
    ZonesDelta delta = ZonesDelta.between(listed, zones);
    // Another node may have listed a zone that has come and gone, so that raises the serial too.
    if (owesSerial || listed == Zones.NONE || delta.touchesApexes()) {
      delta.changes().forEach(change -> members = membersAfter(change));
      apexes = zones.apexes().plus(name);
      revision = state.revision();
      owesSerial = false;
    }
    revision = Math.max(revision, step);
    listed = zones;
    view = view(zones);
    return view.with();
  }

  /// Raises the serial, because other private zones give secondaries another list. A secondary may
  /// already have the serial of this revision, so the next change of a zone raises it once more.
  public synchronized void renew(State state) {
    Zones _ = advance(state);
    revision = Math.max(revision, state.revision());
    view = view(listed);
    owesSerial = true;
  }

  private View view(Zones zones) {
    Zones with =
        zones.find(name).isPresent()
            ? zones
            : new Zones(
                zones.byName().plus(name, zone()),
                apexes,
                zones.aliases(),
                zones.parentAliases(),
                zones.hosts(),
                zones.deleted());
    return new View(zones, with);
  }

  /// The serial that a node gives the catalog at `revision`. No serial is 0, so revision 0 gets the
  /// serial before 1, and secondaries notice a zone that is created at revision 1.
  static Serial serialAt(long revision) {
    return Serial.of(revision == 0 ? 0xffff_ffffL : revision & 0xffff_ffffL);
  }

  private SortedTable<DomainName, Endpoint> membersAfter(ZoneChange change) {
    return switch (change) {
      case ZoneCreated it -> members.plus(member(it.apex()), endpoint(PTR, it.apex().toWire()));
      case ZoneDeleted it -> members.minus(member(it.apex()));
      case NamesWritten _,
          SoaChanged _,
          FloorsChanged _,
          GuardsChanged _,
          SigningChanged _,
          RollOutChanged _,
          OptionsChanged _,
          UsageCounted _ ->
          members;
    };
  }

  private Zone zone() {
    return Zone.of(
        name, SOA, serialAt(revision), 0, FloorsBelow.NONE, ZoneSettings.DEFAULT, members);
  }

  private DomainName member(DomainName apex) {
    return below(Digest.ofContent(apex.toWire()).toString().substring(0, ID_DIGITS) + ".zones");
  }

  private DomainName below(String labels) {
    return DomainName.of(labels + "." + name);
  }

  private static Endpoint endpoint(RecordType type, byte[] rdata) {
    return Endpoint.first(
        new Live(
            1,
            RecordSets.of(RecordSet.of(type, 0, Rdata.of(rdata))),
            new Change("", "", Instant.EPOCH, 0)));
  }
}
