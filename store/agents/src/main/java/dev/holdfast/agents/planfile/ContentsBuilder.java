package dev.holdfast.agents.planfile;

import dev.holdfast.agents.health.PooledRecordSet;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// Collects the contents of several files. Each endpoint belongs in one file. The exception is a
/// zone in octoDNS's split layout, where several files may add record sets to the same endpoint.
final class ContentsBuilder {

  /// Where an endpoint was read.
  ///
  /// @param file the file's path, for messages
  /// @param unit only files with the same unit may share an endpoint
  /// @param zone the zone that the file describes
  record Source(String file, String unit, DomainName zone) {}

  private final SortedMap<DomainName, RecordSets> endpoints = new TreeMap<>();
  private final SortedMap<DomainName, SequencedSet<RecordType>> kept = new TreeMap<>();
  private final SortedMap<DomainName, List<PooledRecordSet>> pools = new TreeMap<>();
  private final Map<DomainName, Source> sources = new HashMap<>();
  private final Set<DomainName> apexes = new HashSet<>();
  private final Set<DomainName> shared = new HashSet<>();

  /// Adds the contents of an endpoint.
  ///
  /// @throws InvalidRecordException if they conflict with the contents of another file
  void add(DomainName owner, RecordSets contents, Source source) {
    Source other = sources.putIfAbsent(owner, source);
    if (other == null) {
      endpoints.put(owner, contents);
    } else if (source.zone().isBelow(other.zone())
        && Delegation.hasOnlyDelegationTypes(endpoints.get(owner))) {
      sources.put(owner, source);
      RecordSets side = endpoints.put(owner, contents);
      add(owner.in(other.zone()), side, other);
    } else if (other.zone().isBelow(source.zone()) && Delegation.hasOnlyDelegationTypes(contents)) {
      add(owner.in(source.zone()), contents, source);
    } else {
      endpoints.put(owner, together(owner, contents, source, other));
      shared.add(owner);
    }
  }

  /// The endpoints that appear in several files of one zone.
  Set<DomainName> shared() {
    return shared;
  }

  /// Notes that health checks choose the addresses of this record set. The set must also be among
  /// the contents that are passed to [#add].
  void addPooled(PooledRecordSet set) {
    pools.computeIfAbsent(set.owner(), _ -> new ArrayList<>(1)).add(set);
  }

  /// Notes that the live record set of this type must stay. If the files have no other record set
  /// at `owner`, the endpoint is left out of the plan, and so stays as a whole.
  void keep(DomainName owner, RecordType type) {
    kept.computeIfAbsent(owner, _ -> new LinkedHashSet<>()).add(type);
  }

  /// Moves glue to the side of the delegating zone, even if the inner zone's file lacks that name.
  private void separateGlue() {
    for (DomainName cut : endpoints.keySet().stream().filter(DomainName::isOuterSide).toList()) {
      DomainName zone = cut.outerZone();
      List<DomainName> glue =
          endpoints.tailMap(cut.plain()).keySet().stream()
              .takeWhile(owner -> owner.isWithin(cut.plain()))
              .filter(owner -> !owner.isOuterSide() && sources.get(owner).zone().equals(zone))
              .toList();
      if (endpoints.get(cut).has(RecordType.NS)) {
        glue.forEach(owner -> endpoints.put(owner.in(zone), endpoints.remove(owner)));
      }
    }
  }

  /// Returns a problem for each name that the files of two zones contain, unless it is at or below
  /// a delegation of the outer zone.
  List<PlanProblem> strays() {
    return endpoints.keySet().stream()
        .filter(side -> side.isOuterSide() && !isDelegated(side, side.outerZone()))
        .map(side ->
            new PlanProblem(
                sources.get(side).file(),
                0,
                "",
                "%s is also in %s; put each endpoint in one file"
                    .formatted(side.plain(), sources.get(side.plain()).file())))
        .toList();
  }

  private boolean isDelegated(DomainName owner, DomainName zone) {
    for (int labels = owner.labelCount(); labels > zone.labelCount(); labels--) {
      DomainName cut = owner.ancestor(labels);
      boolean isOfZone = sources.containsKey(cut) && sources.get(cut).zone().equals(zone);
      RecordSets contents = endpoints.get(isOfZone ? cut : cut.in(zone));
      if (contents != null && contents.has(RecordType.NS)) {
        return true;
      }
    }
    return false;
  }

  private RecordSets together(DomainName owner, RecordSets contents, Source source, Source other) {
    if (other.file().equals(source.file())) {
      throw new InvalidRecordException("%s is in the file twice".formatted(owner));
    }
    if (!other.unit().equals(source.unit())) {
      throw new InvalidRecordException(
          "%s is also in %s; put each endpoint in one file".formatted(owner, other.file()));
    }
    List<RecordSet> all = new ArrayList<>(endpoints.get(owner).asList());
    all.addAll(contents.asList());
    try {
      return RecordSets.of(all);
    } catch (InvalidRecordException clash) {
      throw new InvalidRecordException(
          "%s is also in %s: %s".formatted(owner, other.file(), clash.getMessage()));
    }
  }

  /// Keeps the live name servers of `zone` if no file states them, as octoDNS does.
  void keepNameServers(DomainName zone) {
    apexes.add(zone);
  }

  PlannedContents build(
      List<String> files, List<Path> included, List<String> ignored, List<PlanProblem> remarks) {
    for (DomainName apex : apexes) {
      RecordSets contents = endpoints.getOrDefault(apex, RecordSets.NONE);
      if (!contents.isEmpty() && !contents.has(RecordType.NS)) {
        keep(apex, RecordType.NS);
      }
    }
    separateGlue();
    kept.keySet().removeIf(owner -> endpoints.getOrDefault(owner, RecordSets.NONE).isEmpty());
    return new PlannedContents(
        SortedTable.copyOf(endpoints),
        SortedTable.copyOf(kept),
        SortedTable.copyOf(pools),
        files,
        included,
        ignored,
        remarks);
  }
}
