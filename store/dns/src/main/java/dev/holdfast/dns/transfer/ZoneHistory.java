package dev.holdfast.dns.transfer;

import dev.holdfast.collection.SortedTable;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Live;
import dev.holdfast.plan.PlanContents;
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
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.signing.Signing;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/// The recent changes of zones that have secondaries, within a limit on memory. Each change holds
/// the previous contents of the changed names. Comparing those with the current zone gives the
/// difference for IXFR.
public final class ZoneHistory {

  /// A changed name counts as one more entry for each KiB of its contents.
  private static final int BYTES_PER_ENTRY = 1 << 10;

  private final long maxEntries;
  private final Predicate<DomainName> hasSecondaries;

  /// The zones that have been transferred at least once.
  private final Set<DomainName> transferred = ConcurrentHashMap.newKeySet();

  private final Map<DomainName, ArrayDeque<Change>> changes = new HashMap<>();
  private final ArrayDeque<Change> oldestFirst = new ArrayDeque<>();

  /// The zones whose next change is not remembered. See [#forget].
  private final Set<DomainName> interrupted = new HashSet<>();

  private Zones last = Zones.NONE;
  private long entries;

  /// @param maxEntries changed names to remember; each KiB of contents counts as one more
  /// @param hasSecondaries whether a zone has secondaries by configuration. Changes of others are
  ///   remembered from their first transfer on
  public ZoneHistory(long maxEntries, Predicate<DomainName> hasSecondaries) {
    this.maxEntries = maxEntries;
    this.hasSecondaries = hasSecondaries;
  }

  /// Remembers the changes that follow the version sent in a transfer.
  void begin(DomainName apex) {
    transferred.add(apex);
  }

  /// Forgets all versions up to and including the current one, so that the next transfer of each
  /// zone is a full one. When the private zones change, a client's copy may differ from the version
  /// that has its serial, and old changes may hold records that the client must not get.
  public synchronized void forget() {
    changes.clear();
    oldestFirst.clear();
    entries = 0;
    interrupted.addAll(last.apexes());
  }

  /// One change of a zone, with the state before it.
  private record Change(
      DomainName zone,
      Serial from,
      Soa soa,
      Optional<Signing> signing,
      Serial to,
      List<Before> names,
      long entries) {}

  private record Before(DomainName name, RecordSets contents) {}

  /// An earlier version of a zone, which a client has.
  ///
  /// @param names the names that have changed since, with their earlier contents
  record Earlier(
      Serial serial, Soa soa, Optional<Signing> signing, TreeMap<DomainName, RecordSets> names) {

    /// Reconstructs that version, as far as it is visible in DNS.
    Zone zone(Zone current) {
      SortedTable<DomainName, Endpoint> endpoints = current.endpoints();
      for (Map.Entry<DomainName, RecordSets> name : names.entrySet()) {
        // The store may have forgotten the name meanwhile. DNS shows only the contents.
        Live live = current.endpoint(current.name()).orElseThrow().live();
        Live then = new Live(live.generation(), name.getValue(), live.change());
        endpoints = endpoints.plus(name.getKey(), Endpoint.first(then));
      }
      return new Zone(
          current.name(),
          soa,
          serial,
          current.floor(),
          current.floorsBelow(),
          current.settings().withSigning(signing),
          endpoints,
          current.answering(),
          current.spent(),
          current.sweep());
    }
  }

  /// Records the next version of the zones. It must be called for every version, because a client
  /// may have any of them.
  public synchronized void add(ZonesDelta step) {
    step.since(last).changes().forEach(this::add);
    last = step.after();
    while (entries > maxEntries) {
      Change oldest = oldestFirst.remove();
      entries -= oldest.entries();
      ArrayDeque<Change> ofZone = changes.get(oldest.zone());
      if (ofZone != null && ofZone.peek() == oldest) {
        ofZone.remove();
      }
    }
  }

  private void add(ZoneChange change) {
    switch (change) {
      case ZoneCreated _, ZoneDeleted _ -> {
        changes.remove(change.apex());
        transferred.remove(change.apex());
        interrupted.remove(change.apex());
      }
      case SoaChanged it -> addVersion(it);
      case NamesWritten _,
          FloorsChanged _,
          GuardsChanged _,
          SigningChanged _,
          RollOutChanged _,
          OptionsChanged _,
          UsageCounted _ -> {
        // Each change that secondaries can see comes with a new serial.
      }
    }
  }

  private void addVersion(SoaChanged soa) {
    DomainName apex = soa.apex();
    if (!transferred.contains(apex) && !hasSecondaries.test(apex)) {
      return;
    }
    if (!soa.changesSerial() || interrupted.remove(apex)) {
      return;
    }
    Zone from = soa.before();
    Zone to = soa.after();
    Names names = new Names();
    new NamesWritten(from, to).forEach(names::add);
    if (names.entries > Math.min(maxEntries, to.answering() + 1L)) {
      changes.remove(apex);
      return;
    }
    Change change =
        new Change(
            apex,
            from.serial(),
            from.soa(),
            from.signing(),
            to.serial(),
            names.changed,
            names.entries);
    changes.computeIfAbsent(apex, _ -> new ArrayDeque<>()).add(change);
    oldestFirst.add(change);
    entries += change.entries();
  }

  /// Collects changed names, as long as there is room for them.
  private final class Names {
    private final List<Before> changed = new ArrayList<>(1);
    private long entries = 1;

    void add(DomainName name, Optional<Endpoint> before, Optional<Endpoint> after) {
      RecordSets was = contents(before);
      if (was != contents(after) && entries <= maxEntries) {
        changed.add(new Before(name, was));
        entries += 1 + PlanContents.octets(name, was) / BYTES_PER_ENTRY;
      }
    }

    private static RecordSets contents(Optional<Endpoint> endpoint) {
      return endpoint.map(known -> known.live().contents()).orElse(RecordSets.NONE);
    }
  }

  /// The version of `current` that had `serial`, or empty if the history does not reach back to it.
  Optional<Earlier> find(Zone current, Serial serial) {
    Optional<Change> first = Optional.empty();
    TreeMap<DomainName, RecordSets> names = new TreeMap<>();
    for (Change change : of(current.name())) {
      if (first.isEmpty() && change.from().equals(serial)) {
        first = Optional.of(change);
      }
      if (first.isPresent()) {
        change.names().forEach(name -> names.putIfAbsent(name.name(), name.contents()));
        if (change.to().equals(current.serial())) {
          return Optional.of(new Earlier(serial, first.get().soa(), first.get().signing(), names));
        }
      }
    }
    return Optional.empty();
  }

  /// A copy, so that the thread that adds changes does not wait.
  private synchronized List<Change> of(DomainName apex) {
    ArrayDeque<Change> ofZone = changes.get(apex);
    return ofZone == null ? List.of() : List.copyOf(ofZone);
  }
}
