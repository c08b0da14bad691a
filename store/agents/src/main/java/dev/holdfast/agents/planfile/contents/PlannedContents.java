package dev.holdfast.agents.planfile.contents;

import dev.holdfast.agents.planfile.problem.InvalidPlanException;
import dev.holdfast.agents.planfile.problem.PlanProblem;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.source.FileSoa;
import dev.holdfast.wanted.Alias;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.Intent;
import dev.holdfast.wanted.PooledSet;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Stream;

/// The combined contents of plan files.
///
/// @param endpoints the record sets by owner name, in canonical order. Empty [RecordSets] retire
///   the endpoint
/// @param kept by owner name, the types whose live record sets must stay. A name that is only here
///   stays as a whole
/// @param pools by owner name, the records whose values the store selects. `endpoints` has their
///   [DynamicRecord#stated] record sets
/// @param zones the zones that the files describe
/// @param files the plan files that were read
/// @param included the files that were read because a zone file includes them, or because they are
///   in the directory of a split zone
/// @param ignored the files in the same directory that are not plan files
/// @param remarks what was left out of the files, or looks wrong in them
/// @param ptrPriorities by owner name and type, octoDNS's `auto_arpa_priority`. Only the contents
///   of a single zone have them
/// @param soas by zone, the SOA records of the zone files that have one
public record PlannedContents(
    SortedTable<DomainName, RecordSets> endpoints,
    SortedTable<DomainName, SequencedSet<RecordType>> kept,
    SortedTable<DomainName, List<DynamicRecord>> pools,
    Set<DomainName> zones,
    List<String> files,
    List<Path> included,
    List<String> ignored,
    List<PlanProblem> remarks,
    SortedTable<DomainName, Map<RecordType, Integer>> ptrPriorities,
    SortedTable<DomainName, FileSoa> soas) {

  /// The contents of no files at all.
  public static final PlannedContents NONE =
      new PlannedContents(
          SortedTable.empty(),
          SortedTable.empty(),
          SortedTable.empty(),
          Set.of(),
          List.of(),
          List.of(),
          List.of(),
          List.of());

  public PlannedContents {
    zones = Set.copyOf(zones);
    files = List.copyOf(files);
    included = List.copyOf(included);
    ignored = List.copyOf(ignored);
    remarks = List.copyOf(remarks);
  }

  /// The contents of files without PTR priorities and SOA records.
  public PlannedContents(
      SortedTable<DomainName, RecordSets> endpoints,
      SortedTable<DomainName, SequencedSet<RecordType>> kept,
      SortedTable<DomainName, List<DynamicRecord>> pools,
      Set<DomainName> zones,
      List<String> files,
      List<Path> included,
      List<String> ignored,
      List<PlanProblem> remarks) {
    this(
        endpoints,
        kept,
        pools,
        zones,
        files,
        included,
        ignored,
        remarks,
        SortedTable.empty(),
        SortedTable.empty());
  }

  public Optional<FileSoa> soaOf(DomainName zone) {
    return Optional.ofNullable(soas.get(zone));
  }

  public PlannedContents withSoas(SortedTable<DomainName, FileSoa> others) {
    return new PlannedContents(
        endpoints, kept, pools, zones, files, included, ignored, remarks, ptrPriorities, others);
  }

  /// Whether the files name no endpoint at all. Such contents change nothing.
  public boolean isEmpty() {
    return endpoints.isEmpty();
  }

  /// Whether the files have an entry for the name, even one that is skipped or only keeps live
  /// records.
  public boolean mentions(DomainName owner) {
    return endpoints.containsKey(owner) || kept.containsKey(owner);
  }

  /// Whether the files of `zone` have a name beside its apex.
  public boolean hasNamesBelow(DomainName zone) {
    return endpoints.tailMap(zone, false).keySet().stream()
        .takeWhile(owner -> owner.isWithin(zone))
        .anyMatch(owner ->
            !owner.isOuterSide() && Delegation.zoneOf(owner, this).equals(Optional.of(zone)));
  }

  /// These contents without the NS records of the zone's apex, so that the live ones stay.
  public PlannedContents keepingNameServers(DomainName zone) {
    RecordSets apex = endpoints.getOrDefault(zone, RecordSets.NONE);
    if (!apex.has(RecordType.NS)) {
      return this;
    }
    if (apex.size() == 1) {
      return withTables(endpoints.minus(zone), kept.minus(zone), pools);
    }
    SequencedSet<RecordType> types =
        new LinkedHashSet<>(kept.getOrDefault(zone, new LinkedHashSet<>()));
    types.add(RecordType.NS);
    return withTables(
        endpoints.plus(zone, apex.without(RecordType.NS)), kept.plus(zone, types), pools);
  }

  /// These contents, in which each of `owners` also keeps its live record sets of these types. A
  /// retired name keeps none, and an ALIAS provides the addresses of its name itself.
  ///
  /// @param owners endpoints of these contents, in canonical order
  public PlannedContents keeping(List<RecordType> types, Collection<DomainName> owners) {
    if (types.isEmpty()) {
      return this;
    }
    SequencedSet<RecordType> usual = new LinkedHashSet<>(types);
    List<DomainName> names = new ArrayList<>();
    List<SequencedSet<RecordType>> values = new ArrayList<>();
    for (DomainName owner : owners) {
      RecordSets sets = endpoints.get(owner);
      SequencedSet<RecordType> own = usual;
      if (kept.containsKey(owner) || sets.has(DynamicRecord.ALIAS)) {
        own = new LinkedHashSet<>(types);
        own.removeIf(type -> type.isAddress() && sets.has(DynamicRecord.ALIAS));
        own.addAll(kept.getOrDefault(owner, new LinkedHashSet<>()));
      }
      if (!sets.isEmpty() && !own.isEmpty()) {
        names.add(owner);
        values.add(own);
      }
    }
    return withTables(endpoints, kept.plusAll(names, values), pools);
  }

  /// These contents, in which `owners` keep no live record sets.
  public PlannedContents withoutKept(Set<DomainName> owners) {
    SortedTable<DomainName, SequencedSet<RecordType>> rest = kept;
    for (DomainName owner : owners) {
      rest = rest.containsKey(owner) ? rest.minus(owner) : rest;
    }
    return withTables(endpoints, rest, pools);
  }

  /// These contents, restricted to the endpoints `owners`.
  public PlannedContents only(Collection<DomainName> owners) {
    return new PlannedContents(
        part(endpoints, owners),
        part(kept, owners),
        part(pools, owners),
        zones,
        files,
        included,
        ignored,
        remarks,
        ptrPriorities,
        soas);
  }

  private static <V> SortedTable<DomainName, V> part(
      SortedTable<DomainName, V> whole, Collection<DomainName> owners) {
    return whole.isEmpty() ? whole : table(owners.stream().filter(whole::containsKey), whole::get);
  }

  private static <V> SortedTable<DomainName, V> table(
      Stream<DomainName> owners, Function<DomainName, V> values) {
    List<DomainName> sorted = owners.distinct().sorted().toList();
    return SortedTable.ofSorted(sorted, sorted.stream().map(values).toList());
  }

  /// These contents without the endpoints `removed`, and with the entries `added`, which must be
  /// [plain][PlannedEntry#isPlain].
  public PlannedContents replaced(
      Set<DomainName> removed, SortedMap<DomainName, PlannedEntry> added) {
    SortedTable<DomainName, RecordSets> newEndpoints = endpoints;
    SortedTable<DomainName, List<DynamicRecord>> newPools = pools;
    for (DomainName owner : removed) {
      newEndpoints = added.containsKey(owner) ? newEndpoints : newEndpoints.minus(owner);
      newPools = newPools.containsKey(owner) ? newPools.minus(owner) : newPools;
    }
    for (PlannedEntry entry : added.values()) {
      List<DynamicRecord> pooled = entry.pooled();
      newPools = pooled.isEmpty() ? newPools : newPools.plus(entry.owner(), pooled);
    }
    return new PlannedContents(
        newEndpoints.plusAll(
            List.copyOf(added.keySet()), added.values().stream().map(PlannedEntry::sets).toList()),
        kept,
        newPools,
        zones,
        files,
        included,
        ignored,
        remarks,
        ptrPriorities,
        soas);
  }

  public PlannedContents withTables(
      SortedTable<DomainName, RecordSets> endpoints,
      SortedTable<DomainName, SequencedSet<RecordType>> kept,
      SortedTable<DomainName, List<DynamicRecord>> pools) {
    return new PlannedContents(
        endpoints, kept, pools, zones, files, included, ignored, remarks, ptrPriorities, soas);
  }

  public PlannedContents withFiles(Set<DomainName> otherZones, List<String> others) {
    return new PlannedContents(
        endpoints,
        kept,
        pools,
        otherZones,
        others,
        included,
        ignored,
        remarks,
        ptrPriorities,
        soas);
  }

  /// Compares the tables by identity, and therefore in constant time.
  public boolean hasTablesAndFilesOf(PlannedContents other) {
    return endpoints == other.endpoints
        && kept == other.kept
        && pools == other.pools
        && ptrPriorities == other.ptrPriorities
        && soas == other.soas
        && zones == other.zones
        && files == other.files;
  }

  public PlannedContents withNotes(
      List<Path> included, List<String> ignored, List<PlanProblem> remarks) {
    return new PlannedContents(
        endpoints, kept, pools, zones, files, included, ignored, remarks, ptrPriorities, soas);
  }

  /// The endpoints of these contents that are new or different compared with `before`.
  public Set<DomainName> changesSince(PlannedContents before) {
    Set<DomainName> changed = new HashSet<>();
    addChanges(before.endpoints, endpoints, changed);
    addChanges(before.kept, kept, changed);
    addChanges(before.pools, pools, changed);
    changed.removeIf(owner -> !endpoints.containsKey(owner));
    return changed;
  }

  private static <V> void addChanges(
      SortedTable<DomainName, V> before,
      SortedTable<DomainName, V> after,
      Set<DomainName> changed) {
    before.differences(
        after,
        (owner, oldValue, newValue) -> {
          if (!oldValue.equals(newValue)) {
            changed.add(owner);
          }
        });
  }

  /// Adds the kept record sets from `live` to these contents. A store in a format without routing
  /// policies cannot keep them by itself.
  ///
  /// @throws InvalidPlanException if a set that stays conflicts with a new one
  public PlannedContents completed(Map<DomainName, RecordSets> live) {
    SortedTable<DomainName, RecordSets> complete = endpoints;
    SortedTable<DomainName, SequencedSet<RecordType>> newKept = kept;
    for (Map.Entry<DomainName, RecordSets> endpoint : live.entrySet()) {
      DomainName owner = endpoint.getKey();
      SequencedSet<RecordType> types = kept.get(owner);
      RecordSets planned = endpoints.get(owner);
      if (types != null) {
        newKept = newKept.minus(owner);
      }
      if (types != null && planned != null) {
        complete = complete.plus(owner, completed(owner, planned, types, endpoint.getValue()));
      }
    }
    return new PlannedContents(
        complete, newKept, pools, zones, files, included, ignored, remarks, ptrPriorities, soas);
  }

  /// These contents, with the record sets of `others` at their endpoints.
  public PlannedContents with(Map<DomainName, RecordSets> others) {
    List<DomainName> owners = others.keySet().stream().sorted().toList();
    return new PlannedContents(
        endpoints.plusAll(owners, owners.stream().map(others::get).toList()),
        kept,
        pools,
        zones,
        files,
        included,
        ignored,
        remarks,
        ptrPriorities,
        soas);
  }

  /// The desired state of one endpoint of the files, as a plan states it.
  public Command.Desired desired(DomainName owner) {
    RecordSets stated = endpoints.get(owner);
    List<DynamicRecord> dynamic = pools.getOrDefault(owner, List.of());
    SequencedSet<RecordType> types = kept.get(owner);
    if (dynamic.isEmpty() && types == null) {
      return new Command.Desired(owner, stated);
    }
    List<PooledSet> pooled = new ArrayList<>();
    List<Alias> aliases = new ArrayList<>();
    for (DynamicRecord record : dynamic) {
      pooled.addAll(record.definition().pooled());
      aliases.addAll(record.definition().aliases());
    }
    RecordSets contents = aliases.isEmpty() ? stated : stated.without(DynamicRecord.ALIAS);
    // A record set of the name's own takes the place of that family of its ALIAS.
    aliases.removeIf(alias -> contents.has(alias.type()));
    return new Command.Desired(
        owner,
        contents,
        new Intent(
            new Definition(pooled, aliases),
            types == null ? List.of() : List.copyOf(types),
            false));
  }

  /// Empty if the files lack the endpoint, or have only static record sets there.
  public Definition definition(DomainName owner) {
    return pools.containsKey(owner) && endpoints.containsKey(owner)
        ? desired(owner).intent().orElse(Intent.NONE).definition()
        : Definition.NONE;
  }

  /// The record sets that depend on health checks.
  public List<DynamicRecord> pooled() {
    return pools.values().stream().flatMap(List::stream).toList();
  }

  private RecordSets completed(
      DomainName owner, RecordSets planned, Collection<RecordType> types, RecordSets live) {
    RecordSets complete = planned;
    try {
      for (RecordType type : types) {
        Optional<RecordSet> set = live.find(type).filter(_ -> !planned.has(type));
        complete = set.isPresent() ? complete.with(set.get()) : complete;
      }
    } catch (InvalidRecordException clash) {
      String reason =
          "%s keeps live record sets that the files do not replace: %s"
              .formatted(owner, clash.getMessage());
      throw new InvalidPlanException(
          List.of(new PlanProblem(String.join(", ", files), 0, "", reason)), 1);
    }
    return complete;
  }
}
