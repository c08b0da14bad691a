package dev.holdfast.dns.view;

import dev.holdfast.collection.SortedTable;
import dev.holdfast.dns.lookup.SignedZones;
import dev.holdfast.dns.view.HiddenRecords.Visible;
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
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.pcollections.TreePSet;

/// The zones as some clients get them: without the hidden zones, and without the [HiddenRecords] of
/// the others.
///
/// The first thread that sees a new version of the store derives the view from the changed names.
/// The view shares all other memory with the store. A view that nobody reads keeps an old version
/// alive, so its owner must read it regularly.
public final class ZoneView {
  private final int number;
  private final Supplier<Zones> store;
  private final Supplier<ParentRecords> parentRecords;
  private volatile HiddenRecords hidden;

  /// For each zone, the visible rest of the endpoints that have hidden records.
  private final Map<DomainName, SortedMap<DomainName, Endpoint>> reduced = new HashMap<>();

  /// The apex of each name whose ALIAS can lead into a hidden zone.
  private final SortedMap<DomainName, DomainName> aliases = new TreeMap<>();

  /// For each name on the way of one of the [#aliases], those that pass it or once did.
  private final Map<DomainName, Set<DomainName>> aliasesVia = new HashMap<>();

  /// The apex of each name whose ALIAS has hidden addresses in its default rule.
  private final SortedMap<DomainName, DomainName> incompleteAliases = new TreeMap<>();

  /// The apex of each name that shows a private address at or below a hidden apex.
  private final SortedMap<DomainName, DomainName> exposed = new TreeMap<>();

  /// The names that have been glue of a hidden delegation, or an ALIAS with hidden addresses.
  private final Set<DomainName> hiddenSinceStart = ConcurrentHashMap.newKeySet();

  private volatile Version version;

  private record Version(Zones store, ParentRecords parentRecords, Zones visible) {}

  /// @param parentRecords follows the store, whose upgrade or first snapshot can change it
  ZoneView(
      int number,
      Supplier<Zones> store,
      Set<DomainName> hiddenApexes,
      Optional<DomainName> catalog,
      Supplier<ParentRecords> parentRecords) {
    this.number = number;
    this.store = store;
    this.parentRecords = parentRecords;
    this.hidden = new HiddenRecords(new TreeSet<>(hiddenApexes), catalog, parentRecords.get());
    this.version = new Version(Zones.NONE, hidden.parentRecords(), Zones.NONE);
  }

  /// The index in [ZoneViews#all].
  public int number() {
    return number;
  }

  /// The source of the current zones, which is the store itself if nothing is hidden.
  public Supplier<Zones> zones() {
    return hidden.apexes().isEmpty() ? store : this::current;
  }

  /// The current zones including the hidden ones, for the upkeep of caches that all views share.
  public Zones store() {
    return store.get();
  }

  /// Whether an earlier version of the zone `apex` may have hidden records at `name`. The history
  /// of such a name must not be sent.
  public boolean hidesHistory(DomainName apex, DomainName name) {
    return !hidden.apexes().isEmpty()
        && (hidden.isCatalog(apex)
            || hidden.apexes().contains(name)
            || hidden.hidesAll(name, apex)
            || hiddenSinceStart.contains(name));
  }

  /// Brings the view up to date, and returns the names that lack addresses in the default rule of
  /// their ALIAS. A hidden variant is no mistake: it is how an internal rule should work.
  public synchronized List<DomainName> hiddenAliases() {
    var _ = zones().get();
    return List.copyOf(incompleteAliases.keySet());
  }

  /// Brings the view up to date, and returns the names at or below a hidden apex at which a parent
  /// zone shows a private address. Such a record is more likely meant for the private zone.
  public synchronized List<DomainName> exposedNames() {
    var _ = zones().get();
    return List.copyOf(exposed.keySet());
  }

  private Zones current() {
    Version known = version;
    return known.store() == store.get() && known.parentRecords() == parentRecords.get()
        ? known.visible()
        : advance();
  }

  private synchronized Zones advance() {
    // In the other order, the zones of a first snapshot could meet the rule of the empty store.
    Zones next = store.get();
    ParentRecords rule = parentRecords.get();
    if (rule != version.parentRecords()) {
      startOver(rule);
    }
    Zones before = version.store();
    if (next == before) {
      return version.visible();
    }
    Set<DomainName> changed = new HashSet<>();
    ZonesDelta delta = ZonesDelta.between(before, next);
    for (ZoneChange change : delta.changes()) {
      if (!hidden.apexes().contains(change.apex())) {
        changed.add(change.apex());
        follow(next, change);
      }
    }
    for (DomainName name : aliasesBehind(delta)) {
      DomainName apex = aliases.get(name);
      if (apex != null && followName(next, next.find(apex).orElseThrow(), name)) {
        changed.add(apex);
      }
    }
    version = new Version(next, rule, visible(next, changed));
    return version.visible();
  }

  /// The aliases that must be judged again although they were not written. For example, an ALIAS
  /// does not change if a CNAME behind it moves to a public name with the same addresses.
  private Set<DomainName> aliasesBehind(ZonesDelta delta) {
    if (aliases.isEmpty() || delta.touchesAliases() || delta.touchesApexes()) {
      aliasesVia.clear();
      return Set.copyOf(aliases.keySet());
    }
    Set<DomainName> found = new HashSet<>();
    for (ZoneChange change : delta.changes()) {
      if (change instanceof NamesWritten written) {
        written.forEach((name, _, _) -> found.addAll(aliasesVia.getOrDefault(name, Set.of())));
      }
    }
    return found;
  }

  /// Forgets all zones, so that each is derived anew.
  private void startOver(ParentRecords rule) {
    hidden = new HiddenRecords(hidden.apexes(), hidden.catalog(), rule);
    reduced.clear();
    aliases.clear();
    incompleteAliases.clear();
    exposed.clear();
    version = new Version(Zones.NONE, rule, Zones.NONE);
  }

  private void follow(Zones next, ZoneChange change) {
    switch (change) {
      case ZoneDeleted it -> {
        reduced.remove(it.apex());
        aliases.values().removeIf(it.apex()::equals);
        incompleteAliases.values().removeIf(it.apex()::equals);
        exposed.values().removeIf(it.apex()::equals);
      }
      case ZoneCreated(Zone zone) ->
          hidden.candidates(next, zone).forEach(name -> followName(next, zone, name));
      case NamesWritten it ->
          it.forEach((name, _, _) -> {
            followName(next, it.after(), name);
            Stream.concat(hidden.glueOf(it.before(), name), hidden.glueOf(it.after(), name))
                .forEach(server -> followName(next, it.after(), server));
          });
      case SoaChanged _,
          FloorsChanged _,
          GuardsChanged _,
          SigningChanged _,
          RollOutChanged _,
          OptionsChanged _,
          UsageCounted _ -> {
        // They hide no record, and the view takes them over with the zone.
      }
    }
  }

  /// Finds the hidden records of one name, and returns whether its entry in [#reduced] has changed.
  private boolean followName(Zones next, Zone zone, DomainName name) {
    DomainName apex = zone.name();
    Optional<Live> live = zone.endpoint(name).map(Endpoint::live);
    Visible found = live.map(it -> hidden.visible(next, zone, name, it)).orElse(Visible.NOTHING);
    RecordSets visible = found.records();
    boolean isReduced = !visible.equals(zone.contents(name));
    boolean isAlias = !found.dependencies().isEmpty();
    hidden.glueOf(zone, name).forEach(hiddenSinceStart::add);
    if (isAlias && isReduced) {
      hiddenSinceStart.add(name);
    }
    for (DomainName via : found.dependencies()) {
      aliasesVia.computeIfAbsent(via, _ -> new HashSet<>()).add(name);
    }
    note(aliases, name, apex, isAlias);
    note(incompleteAliases, name, apex, found.lacksDefaultAddress());
    note(
        exposed,
        name,
        apex,
        hidden.covers(name, apex)
            && visible.asList().stream().anyMatch(RecordSet::hasPrivateAddress));
    if (!isReduced) {
      return reduced.containsKey(apex) && reduced.get(apex).remove(name) != null;
    }
    Endpoint rest = Endpoint.first(new Live(live.get().generation(), visible, live.get().change()));
    return !rest.equals(reduced.computeIfAbsent(apex, _ -> new TreeMap<>()).put(name, rest));
  }

  private static void note(
      Map<DomainName, DomainName> names, DomainName name, DomainName apex, boolean isListed) {
    if (isListed) {
      names.put(name, apex);
    } else {
      names.remove(name, apex);
    }
  }

  /// The set of apexes stays the same object where it can, because a new one empties the cache of
  /// answers.
  private Zones visible(Zones next, Set<DomainName> changed) {
    SortedTable<DomainName, Zone> byName = version.visible().byName();
    TreePSet<DomainName> apexes = version.visible().apexes();
    for (DomainName apex : changed) {
      Optional<Zone> zone = next.find(apex);
      if (zone.isPresent() != byName.containsKey(apex)) {
        apexes = zone.isPresent() ? apexes.plus(apex) : apexes.minus(apex);
      }
      byName = zone.isPresent() ? byName.plus(apex, visible(zone.get())) : byName.minus(apex);
    }
    return new Zones(
        byName, apexes, next.aliases(), next.parentAliases(), next.hosts(), next.deleted());
  }

  /// A zone that was signed elsewhere stays whole, because its proofs would otherwise be invalid.
  private Zone visible(Zone zone) {
    SortedMap<DomainName, Endpoint> rest = reduced.get(zone.name());
    if (rest == null || rest.isEmpty() || SignedZones.hasSignatures(zone)) {
      return zone;
    }
    return new Zone(
        zone.name(),
        zone.soa(),
        zone.serial(),
        zone.floor(),
        zone.floorsBelow(),
        zone.settings(),
        zone.endpoints().plusAll(List.copyOf(rest.keySet()), List.copyOf(rest.values())),
        zone.answering() - (int) rest.values().stream().filter(Endpoint::isRetired).count(),
        zone.spent(),
        zone.sweep());
  }
}
