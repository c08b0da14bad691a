package dev.holdfast.agents.planfile;

import dev.holdfast.agents.planfile.contents.DynamicRecord;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planfile.contents.PlannedEntry;
import dev.holdfast.agents.planfile.contents.PlannedRecord;
import dev.holdfast.agents.planfile.layout.PlanLayout;
import dev.holdfast.agents.planfile.problem.PlanProblem;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.source.FileSoa;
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

/// Collects the contents of the files of one zone. Each endpoint belongs in one file. The exception
/// is a zone in octoDNS's split layout, or with several sources, where several files may add record
/// sets to the same endpoint.
final class ContentsBuilder {

  private final DomainName zone;
  private final SortedMap<DomainName, RecordSets> endpoints = new TreeMap<>();
  private final SortedMap<DomainName, SequencedSet<RecordType>> kept = new TreeMap<>();
  private final SortedMap<DomainName, List<DynamicRecord>> pools = new TreeMap<>();
  private final Map<DomainName, PlanLayout.Input> sources = new HashMap<>();
  private final Set<DomainName> shared = new HashSet<>();
  private final Set<DomainName> skipped = new HashSet<>();
  private final SortedMap<DomainName, Map<RecordType, Integer>> ptrPriorities = new TreeMap<>();
  private SortedTable<DomainName, FileSoa> soas = SortedTable.empty();
  private boolean keepsNameServers;

  ContentsBuilder(DomainName zone) {
    this.zone = zone;
  }

  /// Adds the contents of an endpoint.
  ///
  /// @throws InvalidRecordException if they conflict with the contents of another file
  void add(DomainName owner, RecordSets contents, PlanLayout.Input source) {
    PlanLayout.Input other = sources.putIfAbsent(owner, source);
    if (other == null) {
      endpoints.put(owner, contents);
    } else {
      endpoints.put(owner, together(owner, contents, source, other));
      shared.add(owner);
    }
  }

  void add(PlannedEntry entry, PlanLayout.Input source) {
    DomainName owner = entry.owner();
    RecordSets sets = entry.sets();
    if (source.options().replaces()) {
      sets.forEach(set -> remove(owner, set.type()));
      for (PlannedRecord record : entry.records()) {
        if (record instanceof PlannedRecord.Kept(var types)) {
          types.forEach(kept -> remove(owner, kept));
        }
      }
    }
    for (PlannedRecord record : entry.records()) {
      switch (record) {
        case PlannedRecord.Stated _ -> {
          // It is in `sets`.
        }
        case PlannedRecord.Pooled(var set) -> addPooled(set);
        case PlannedRecord.Kept(var types) -> types.forEach(kept -> keep(owner, kept));
        case PlannedRecord.KeptName _ -> skip(owner);
      }
    }
    if (!entry.ptrPriorities().isEmpty()) {
      ptrPriorities.computeIfAbsent(owner, _ -> new HashMap<>()).putAll(entry.ptrPriorities());
    }
    if (entry.records().isEmpty() || !sets.isEmpty()) {
      add(owner, sets, source);
    }
  }

  /// Removes the record set that an earlier file has, so that a later file can replace it.
  void remove(DomainName owner, RecordType type) {
    if (endpoints.containsKey(owner)) {
      shared.add(owner);
      RecordSets rest = endpoints.get(owner).without(type);
      if (rest.isEmpty()) {
        endpoints.remove(owner);
        sources.remove(owner);
      } else {
        endpoints.put(owner, rest);
      }
    }
    if (ptrPriorities.containsKey(owner)) {
      ptrPriorities.get(owner).remove(type);
    }
    if (pools.containsKey(owner)) {
      pools.get(owner).removeIf(set -> set.stated().type().equals(type));
      pools.remove(owner, List.of());
    }
  }

  /// Leaves the endpoint out, also if other files have record sets for it. A plan with only those
  /// sets would delete the others.
  void skip(DomainName owner) {
    skipped.add(owner);
    shared.add(owner);
  }

  /// The endpoints whose contents do not follow from one entry alone, because they appear in
  /// several files of one zone, or keep live record sets.
  Set<DomainName> shared() {
    return shared;
  }

  /// Notes that health checks choose the addresses of this record set. The set must also be among
  /// the contents that are passed to [#add].
  void addPooled(DynamicRecord set) {
    pools.computeIfAbsent(set.owner(), _ -> new ArrayList<>(1)).add(set);
  }

  /// Notes that the live record set of this type must stay. If the files have no other record set
  /// at `owner`, the endpoint is left out of the plan, and so stays as a whole.
  void keep(DomainName owner, RecordType type) {
    kept.computeIfAbsent(owner, _ -> new LinkedHashSet<>()).add(type);
    shared.add(owner);
  }

  private RecordSets together(
      DomainName owner, RecordSets contents, PlanLayout.Input source, PlanLayout.Input other) {
    if (other.file().equals(source.file())) {
      throw new InvalidRecordException("%s is in the file twice".formatted(owner));
    }
    if (!other.isPart() || !source.isPart()) {
      throw new InvalidRecordException(
          "%s is also in %s; put each name in one file".formatted(owner, other.file()));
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

  /// Sets the SOA. A second zone file is an error anyway, because each has the apex.
  void state(FileSoa soa) {
    soas = soas.plus(zone, soa);
  }

  /// Notes a YAML file of the zone. As in octoDNS, the live name servers then stay if no file
  /// states them.
  void keepNameServers() {
    keepsNameServers = true;
  }

  PlannedContents build(List<String> files, List<PlanProblem> remarks) {
    skipped.forEach(endpoints::remove);
    skipped.forEach(pools::remove);
    RecordSets apex = endpoints.getOrDefault(zone, RecordSets.NONE);
    if (keepsNameServers && !apex.has(RecordType.NS)) {
      keep(zone, RecordType.NS);
    }
    skipped.forEach(owner -> kept.putIfAbsent(owner, new LinkedHashSet<>()));
    kept.keySet()
        .removeIf(owner ->
            endpoints.containsKey(owner) ? endpoints.get(owner).isEmpty() : owner.equals(zone));
    // A configuration of octoDNS among the plan files is named like a zone, but is none.
    boolean isZone = keepsNameServers || !endpoints.isEmpty();
    return new PlannedContents(
        SortedTable.copyOf(endpoints),
        SortedTable.copyOf(kept),
        SortedTable.copyOf(pools),
        isZone ? Set.of(zone) : Set.of(),
        files,
        List.of(),
        List.of(),
        remarks,
        SortedTable.copyOf(ptrPriorities),
        soas);
  }
}
