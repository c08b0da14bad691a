package dev.holdfast.agents.planfile;

import dev.holdfast.agents.planfile.DerivedZone.Host;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planfile.layout.AutoPtr;
import dev.holdfast.agents.planfile.layout.RecordFilter;
import dev.holdfast.agents.planfile.layout.ReverseTree;
import dev.holdfast.agents.planfile.problem.PlanProblem;
import dev.holdfast.record.Clients;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Passes the addresses of forward zones to the [DerivedZone]s that they belong to. It visits only
/// the names that have changed.
final class AddressIndex {

  /// The `auto_arpa_priority` of a record set that has none.
  private static final int DEFAULT_PRIORITY = 999;

  private final AutoPtr options;
  private final ReverseTree tree;
  private final Map<DomainName, List<RecordFilter>> zones;
  private final Map<DomainName, DerivedZone> derived = new HashMap<>();

  /// The contents of each forward zone whose hosts the derived zones have.
  private final Map<DomainName, PlannedContents> indexed = new HashMap<>();

  private long namesVisited;

  /// @param reverse all reverse zones of the source, because each takes its addresses away from the
  ///   zones around it
  /// @param zones those among them that get derived records, each with its filters
  AddressIndex(
      AutoPtr options,
      Set<DomainName> reverse,
      Map<DomainName, List<RecordFilter>> zones,
      Consumer<PlanProblem> remarks) {
    this.options = options;
    this.tree = new ReverseTree(reverse);
    this.zones = Map.copyOf(zones);
    zones.forEach((zone, filters) ->
        derived.put(zone, new DerivedZone(zone, options.maxNames(), filters, remarks)));
  }

  boolean isFor(
      AutoPtr otherOptions,
      Set<DomainName> reverse,
      Map<DomainName, List<RecordFilter>> otherZones) {
    return options.equals(otherOptions) && tree.zones().equals(reverse) && zones.equals(otherZones);
  }

  DerivedZone zone(DomainName name) {
    return derived.get(name);
  }

  long namesVisited() {
    return namesVisited;
  }

  /// @param now is [PlannedContents#NONE] if the forward zone is gone
  void follow(DomainName zone, PlannedContents now) {
    PlannedContents old = indexed.getOrDefault(zone, PlannedContents.NONE);
    Set<DomainName> changed = new HashSet<>();
    old.endpoints().differences(now.endpoints(), (owner, _, _) -> changed.add(owner));
    old.pools().differences(now.pools(), (owner, _, _) -> changed.add(owner));
    old.ptrPriorities().differences(now.ptrPriorities(), (owner, _, _) -> changed.add(owner));
    namesVisited += changed.size();
    for (DomainName owner : changed) {
      Map<ReverseTree.Place, Host> before = hosts(zone, old, owner);
      Map<ReverseTree.Place, Host> after = hosts(zone, now, owner);
      if (!before.equals(after)) {
        before.forEach((place, host) -> derived.get(place.zone()).remove(place.owner(), host));
        after.forEach((place, host) -> derived.get(place.zone()).add(place.owner(), host));
      }
    }
    if (now == PlannedContents.NONE) {
      indexed.remove(zone);
    } else {
      indexed.put(zone, now);
    }
  }

  private Map<ReverseTree.Place, Host> hosts(
      DomainName zone, PlannedContents files, DomainName owner) {
    Map<ReverseTree.Place, Host> hosts = new HashMap<>();
    Optional<DomainName> target = options.target(owner);
    for (RecordSet set : files.endpoints().getOrDefault(owner, RecordSets.NONE)) {
      if (set.type().isAddress() && target.isPresent()) {
        Host host =
            new Host(
                files
                    .ptrPriorities()
                    .getOrDefault(owner, Map.of())
                    .getOrDefault(set.type(), DEFAULT_PRIORITY),
                options.ttlSeconds().orElse(set.ttlSeconds()),
                target.get(),
                owner,
                zone);
        addresses(files, owner, set)
            .flatMap(address -> tree.placeOf(address).stream())
            .filter(place -> derived.containsKey(place.zone()))
            .forEach(place -> hosts.put(place, host));
      }
    }
    return hosts;
  }

  /// Health plays no part, so a failover changes no PTR record.
  private static Stream<Rdata> addresses(PlannedContents files, DomainName owner, RecordSet set) {
    List<Rdata> all = new ArrayList<>(set.rdata());
    set.variants()
        .forEach(
            it -> disclosable(set.type(), it.clients(), it.rdata().stream()).forEach(all::add));
    for (PooledSet pooled : files.definition(owner).pooled()) {
      if (pooled.type().equals(set.type())) {
        all.addAll(pooled.lastResort().rdata());
        members(pooled.pools()).forEach(all::add);
        pooled
            .rules()
            .forEach(
                it -> disclosable(set.type(), it.clients(), members(it.pools())).forEach(all::add));
      }
    }
    return all.stream();
  }

  /// A rule for subnets alone may be the internal side of a split horizon. A public reverse zone
  /// would show its addresses to everybody, so only those from private ranges count.
  private static Stream<Rdata> disclosable(
      RecordType type, Clients clients, Stream<Rdata> addresses) {
    return addresses.filter(
        address -> !clients.places().isEmpty() || Network.isPrivate(type, address));
  }

  private static Stream<Rdata> members(List<Pool> pools) {
    return pools.stream().flatMap(pool -> pool.members().stream()).map(Pool.Member::value);
  }
}
