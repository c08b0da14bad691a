package dev.holdfast.agents.planfile;

import dev.holdfast.agents.health.HealthCheck;
import dev.holdfast.agents.health.PooledRecordSet;
import dev.holdfast.agents.health.PooledRecordSet.Change;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.plan.PlanDigest;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.v1.PlannedEndpoint;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The combined contents of plan files.
///
/// @param endpoints by owner name in canonical order; empty [RecordSets] retire the endpoint
/// @param kept the record sets of these endpoints that stay as they are live, by owner name:
///   [#completed] adds them
/// @param pools record sets that depend on health checks, by owner name; `endpoints` has what is
///   chosen of them, which is every address of the first pool until [#withoutDown] changes it
/// @param files those it was read from
/// @param included files that were read because others name them or because of their folder
/// @param ignored files beside them that are no plan files
/// @param remarks what was left out or looks wrong in the files
public record PlannedContents(
    SortedTable<DomainName, RecordSets> endpoints,
    SortedTable<DomainName, SequencedSet<RecordType>> kept,
    SortedTable<DomainName, List<PooledRecordSet>> pools,
    List<String> files,
    List<Path> included,
    List<String> ignored,
    List<PlanProblem> remarks) {

  /// Those of no file.
  public static final PlannedContents NONE =
      new PlannedContents(
          SortedTable.empty(),
          SortedTable.empty(),
          SortedTable.empty(),
          List.of(),
          List.of(),
          List.of(),
          List.of());

  private static final SequencedSet<RecordType> NO_TYPES =
      Collections.unmodifiableSequencedSet(new LinkedHashSet<>());

  public PlannedContents {
    files = List.copyOf(files);
    included = List.copyOf(included);
    ignored = List.copyOf(ignored);
    remarks = List.copyOf(remarks);
  }

  /// Whether the files name no endpoint at all. Such contents change nothing.
  public boolean isEmpty() {
    return endpoints.isEmpty();
  }

  /// The part of these contents that concerns some endpoints.
  public PlannedContents only(Collection<DomainName> owners) {
    return new PlannedContents(
        part(endpoints, owners),
        part(kept, owners),
        part(pools, owners),
        files,
        included,
        ignored,
        remarks);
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

  /// These contents with others at the endpoints that `part` names.
  public PlannedContents with(PlannedContents part) {
    SortedTable<DomainName, SequencedSet<RecordType>> left = kept;
    for (DomainName owner : part.endpoints.keySet()) {
      SequencedSet<RecordType> types = part.kept.get(owner);
      left = types == null ? left.minus(owner) : left.plus(owner, types);
    }
    return new PlannedContents(
        endpoints.plusAll(
            List.copyOf(part.endpoints.keySet()), List.copyOf(part.endpoints.values())),
        left,
        pools,
        files,
        included,
        ignored,
        remarks);
  }

  /// These contents without some endpoints, and with plain entries for others.
  PlannedContents replaced(Set<DomainName> removed, SortedMap<DomainName, PlannedEntry> added) {
    SortedTable<DomainName, RecordSets> left = endpoints;
    SortedTable<DomainName, List<PooledRecordSet>> leftPools = pools;
    for (DomainName owner : removed) {
      left = added.containsKey(owner) ? left : left.minus(owner);
      leftPools = leftPools.containsKey(owner) ? leftPools.minus(owner) : leftPools;
    }
    for (PlannedEntry entry : added.values()) {
      List<PooledRecordSet> pooled = entry.pooled();
      leftPools = pooled.isEmpty() ? leftPools : leftPools.plus(entry.owner(), pooled);
    }
    return new PlannedContents(
        left.plusAll(
            List.copyOf(added.keySet()), added.values().stream().map(PlannedEntry::sets).toList()),
        kept,
        leftPools,
        files,
        included,
        ignored,
        remarks);
  }

  PlannedContents withTables(
      SortedTable<DomainName, RecordSets> endpoints,
      SortedTable<DomainName, SequencedSet<RecordType>> kept,
      SortedTable<DomainName, List<PooledRecordSet>> pools) {
    return new PlannedContents(endpoints, kept, pools, files, included, ignored, remarks);
  }

  PlannedContents withFiles(List<String> others) {
    return new PlannedContents(endpoints, kept, pools, others, included, ignored, remarks);
  }

  /// Compares by identity, and so takes no time.
  boolean hasTablesAndFilesOf(PlannedContents other) {
    return endpoints == other.endpoints
        && kept == other.kept
        && pools == other.pools
        && files == other.files;
  }

  PlannedContents withIgnored(List<String> others) {
    return new PlannedContents(endpoints, kept, pools, files, included, others, remarks);
  }

  /// The endpoints of which these contents say something else than `before`.
  public Set<DomainName> changesSince(PlannedContents before) {
    Set<DomainName> changed = new HashSet<>();
    addChanges(before.endpoints, endpoints, changed);
    addChanges(before.kept, kept, changed);
    addChanges(before.pools, pools, changed);
    changed.removeIf(owner -> !endpoints.containsKey(owner));
    return changed;
  }

  private static <V> void addChanges(
      SortedTable<DomainName, V> before, SortedTable<DomainName, V> after, Set<DomainName> all) {
    before.differences(
        after,
        (owner, was, is) -> {
          if (!was.equals(is)) {
            all.add(owner);
          }
        });
  }

  /// These contents with the record sets that stay at the endpoints of `live`, so that they say all
  /// of each of these endpoints, as a plan does.
  ///
  /// @throws InvalidPlanException if what stays cannot stand beside what is new
  public PlannedContents completed(Map<DomainName, RecordSets> live) {
    SortedTable<DomainName, RecordSets> complete = endpoints;
    SortedTable<DomainName, SequencedSet<RecordType>> left = kept;
    for (Map.Entry<DomainName, RecordSets> now : live.entrySet()) {
      DomainName owner = now.getKey();
      SequencedSet<RecordType> types = kept.get(owner);
      RecordSets planned = endpoints.get(owner);
      if (types != null) {
        left = left.minus(owner);
      }
      if (types != null && planned != null) {
        complete = complete.plus(owner, completed(owner, planned, types, now.getValue()));
      }
    }
    return new PlannedContents(complete, left, pools, files, included, ignored, remarks);
  }

  /// These contents with the weights that backends report. They show in `endpoints` after
  /// [#withoutDown].
  public PlannedContents withWeights(Map<HealthCheck, Integer> weights) {
    if (weights.isEmpty() || pools.isEmpty()) {
      return this;
    }
    SortedTable<DomainName, List<PooledRecordSet>> weighted =
        table(
            pools.keySet().stream(),
            owner -> pools.get(owner).stream().map(set -> set.withWeights(weights)).toList());
    return new PlannedContents(endpoints, kept, weighted, files, included, ignored, remarks);
  }

  /// These contents as they are to be published while the backends of these checks are down.
  public PlannedContents withoutDown(Set<HealthCheck> down) {
    if (pools.isEmpty()) {
      return this;
    }
    SortedTable<DomainName, SequencedSet<RecordType>> left = kept;
    List<RecordSets> chosen = new ArrayList<>(pools.size());
    for (Map.Entry<DomainName, List<PooledRecordSet>> pooled : pools.entrySet()) {
      DomainName owner = pooled.getKey();
      RecordSets sets = endpoints.get(owner);
      SequencedSet<RecordType> before = kept.get(owner);
      SequencedSet<RecordType> types = new LinkedHashSet<>(before == null ? NO_TYPES : before);
      for (PooledRecordSet set : pooled.getValue()) {
        RecordType type = set.lastResort().type();
        types.remove(type);
        sets =
            switch (set.select(down).change()) {
              case Change.Publish(RecordSet healthy) -> replaced(sets, healthy);
              case Change.Keep _ -> {
                types.add(type);
                yield sets.without(type);
              }
              case Change.Delete _ -> sets.without(type);
            };
      }
      if (!types.equals(before == null ? NO_TYPES : before)) {
        left = types.isEmpty() ? left.minus(owner) : left.plus(owner, types);
      }
      chosen.add(sets);
    }
    return new PlannedContents(
        endpoints.plusAll(List.copyOf(pools.keySet()), chosen),
        left,
        pools,
        files,
        included,
        ignored,
        remarks);
  }

  private static RecordSets replaced(RecordSets sets, RecordSet by) {
    return sets.find(by.type()).equals(Optional.of(by)) ? sets : sets.with(by);
  }

  /// These contents with others at some endpoints.
  public PlannedContents with(Map<DomainName, RecordSets> others) {
    List<DomainName> owners = others.keySet().stream().sorted().toList();
    return new PlannedContents(
        endpoints.plusAll(owners, owners.stream().map(others::get).toList()),
        kept,
        pools,
        files,
        included,
        ignored,
        remarks);
  }

  /// Whether [#withoutDown] would change nothing.
  public boolean isWithoutDown(Set<HealthCheck> down) {
    return pools.keySet().stream().allMatch(owner -> isWithoutDown(owner, down));
  }

  /// Whether [#withoutDown] would change nothing at this endpoint.
  public boolean isWithoutDown(DomainName owner, Set<HealthCheck> down) {
    return pools.get(owner).stream()
        .allMatch(set -> {
          Optional<RecordSet> now = endpoints.get(owner).find(set.lastResort().type());
          return switch (set.select(down).change()) {
            case Change.Publish(RecordSet healthy) -> now.equals(Optional.of(healthy));
            case Change.Keep _ -> true;
            case Change.Delete _ -> now.isEmpty() && !isKept(set);
          };
        });
  }

  private boolean isKept(PooledRecordSet set) {
    SequencedSet<RecordType> types = kept.get(set.owner());
    return types != null && types.contains(set.lastResort().type());
  }

  /// The record sets that depend on health checks.
  public List<PooledRecordSet> pooled() {
    return pools.values().stream().flatMap(List::stream).toList();
  }

  /// The checks that decide over the addresses in these contents.
  public Set<HealthCheck> checks() {
    return pools.values().stream()
        .flatMap(List::stream)
        .flatMap(set -> set.checks().stream())
        .collect(Collectors.toSet());
  }

  private RecordSets completed(
      DomainName owner, RecordSets planned, Collection<RecordType> types, RecordSets live) {
    RecordSets complete = planned;
    try {
      for (RecordType type : types) {
        Optional<RecordSet> set =
            live.find(type).or(() -> whole(owner, type)).filter(_ -> !planned.has(type));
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

  /// What a pooled record set begins with where it has no live one to keep.
  private Optional<RecordSet> whole(DomainName owner, RecordType type) {
    return Optional.ofNullable(pools.get(owner)).stream()
        .flatMap(List::stream)
        .filter(set -> set.lastResort().type().equals(type))
        .map(PooledRecordSet::whole)
        .findFirst();
  }

  /// The digest of a plan that has been staged with these contents in this order.
  public Digest digest() {
    Digest digest = PlanDigest.EMPTY;
    for (Map.Entry<DomainName, RecordSets> endpoint : endpoints.entrySet()) {
      digest = PlanDigest.extend(digest, endpoint.getKey(), endpoint.getValue());
    }
    return digest;
  }

  /// The contents as they are staged, in canonical order, made one at a time and anew for each
  /// iterator.
  public Iterable<PlannedEndpoint> messages() {
    return () ->
        endpoints.entrySet().stream()
            .map(endpoint -> EndpointMessages.planned(endpoint.getKey(), endpoint.getValue()))
            .iterator();
  }
}
