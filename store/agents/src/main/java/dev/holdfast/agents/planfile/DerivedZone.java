package dev.holdfast.agents.planfile;

import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planfile.layout.AutoPtr;
import dev.holdfast.agents.planfile.layout.RecordFilter;
import dev.holdfast.agents.planfile.problem.PlanProblem;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/// One reverse zone with derived PTR records. It merges the hosts that have its addresses with the
/// contents of its own files, and the files win. Only the names that have changed are merged again.
final class DerivedZone {

  /// A PTR record set must fit into a DNS message, in which each record has twelve more bytes.
  private static final int MAX_SET_BYTES = 60_000;

  private static final int RECORD_OVERHEAD_BYTES = 12;

  /// As in octoDNS, the first hosts in this order get the PTR records if there are too many.
  private static final Comparator<Host> ORDER =
      Comparator.comparingInt(Host::priority)
          .thenComparingInt(Host::ttlSeconds)
          .thenComparing(Host::target, DerivedZone::compareAsText)
          .thenComparing(Host::owner)
          .thenComparing(Host::zone);

  /// A name that has some address in the files of a forward zone.
  ///
  /// @param target the value of the PTR record, which differs from `owner` for a wildcard
  record Host(int priority, int ttlSeconds, DomainName target, DomainName owner, DomainName zone) {}

  private final DomainName zone;
  private final int maxNames;
  private final List<RecordFilter> filters;
  private final List<RecordType> keptTypes;
  private final Consumer<PlanProblem> remarks;
  private final Map<DomainName, SortedSet<Host>> hosts = new HashMap<>();

  /// The names at which `merged` may be outdated.
  private final SortedSet<DomainName> dirty = new TreeSet<>();

  private PlannedContents stated = PlannedContents.NONE;
  private PlannedContents merged = PlannedContents.NONE;

  DerivedZone(
      DomainName zone, int maxNames, List<RecordFilter> filters, Consumer<PlanProblem> remarks) {
    this.filters = filters;
    this.keptTypes = RecordFilter.keptTypes(filters);
    this.zone = zone;
    this.maxNames = maxNames;
    this.remarks = remarks;
  }

  private static int compareAsText(DomainName one, DomainName other) {
    return one.equals(other) ? 0 : one.toString().compareTo(other.toString());
  }

  void add(DomainName owner, Host host) {
    hosts.computeIfAbsent(owner, _ -> new TreeSet<>(ORDER)).add(host);
    dirty.add(owner);
  }

  void remove(DomainName owner, Host host) {
    SortedSet<Host> others = hosts.get(owner);
    others.remove(host);
    if (others.isEmpty()) {
      hosts.remove(owner);
    }
    dirty.add(owner);
  }

  /// Returns the same object as before if nothing has changed.
  ///
  /// @param own the contents of the zone's files, or [PlannedContents#NONE] if it has none
  /// @throws InvalidPlanException if a filter exceeds its time limit. The next call then merges the
  ///   same names again
  PlannedContents merge(PlannedContents own) {

    markChanges(own);
    stated = own;
    var endpoints = new TableChanges<>(merged.endpoints(), Object::equals);
    var kept = new TableChanges<>(merged.kept(), Object::equals);
    List<DomainName> pointing = new ArrayList<>();
    for (DomainName owner : dirty) {
      Optional<RecordSets> sets = Optional.ofNullable(own.endpoints().get(owner));
      sets.flatMap(it -> it.find(RecordType.PTR)).ifPresent(set -> remarkConflict(owner, set));
      if (hosts.containsKey(owner) && !isDecided(owner, sets)) {
        sets = Optional.of(sets.orElse(RecordSets.NONE).with(pointers(owner)));
        pointing.add(owner);
      }
      endpoints.set(owner, sets);
      kept.set(owner, Optional.ofNullable(own.kept().get(owner)));
    }
    dirty.clear();
    PlannedContents next =
        own.withTables(endpoints.result(), kept.result(), own.pools())
            .withFiles(merged.zones().isEmpty() ? Set.of(zone) : merged.zones(), own.files())
            .keeping(keptTypes, pointing);
    merged = next.hasTablesAndFilesOf(merged) ? merged : next;
    return merged;
  }

  private void markChanges(PlannedContents own) {
    Set<DomainName> changed = new TreeSet<>();
    stated.endpoints().differences(own.endpoints(), (owner, _, _) -> changed.add(owner));
    stated.kept().differences(own.kept(), (owner, _, _) -> changed.add(owner));
    dirty.addAll(changed);
    if (changed.stream().anyMatch(owner -> isCut(stated, owner) != isCut(own, owner))) {
      dirty.addAll(hosts.keySet());
    }
  }

  /// Whether the files or the filters of the zone leave no room for a derived record.
  private boolean isDecided(DomainName owner, Optional<RecordSets> own) {
    return own.filter(RecordSets::isEmpty).isPresent()
        || mayHave(stated, owner, RecordType.PTR)
        || mayHave(stated, owner, RecordType.CNAME)
        || isAtOrBelowCut(owner)
        || filters.stream()
            .anyMatch(it -> it.leavesOutType("PTR") || it.leavesOutName(relative(owner), owner));
  }

  private String relative(DomainName owner) {
    String name = owner.toString();
    return name.substring(0, name.length() - zone.toString().length() - 1);
  }

  private RecordSet pointers(DomainName owner) {
    Set<Rdata> values = new LinkedHashSet<>();
    int bytes = 0;
    for (Host host : hosts.get(owner)) {
      Rdata value = Rdata.of(host.target().toWire());
      if (values.contains(value)) {
        continue;
      }
      bytes += value.length() + RECORD_OVERHEAD_BYTES;
      if (values.size() == maxNames || bytes > MAX_SET_BYTES) {
        if (values.size() < maxNames || maxNames == AutoPtr.MAX_NAMES) {
          remark(
              "too many names",
              "%s gets only the first %d of the names that have its address; write its PTR record in the reverse zone"
                  .formatted(owner, values.size()));
        }
        break;
      }
      values.add(value);
    }
    return new RecordSet(
        RecordType.PTR, hosts.get(owner).first().ttlSeconds(), new ArrayList<>(values));
  }

  /// A record that chooses among the names of its address is no conflict.
  private void remarkConflict(DomainName owner, RecordSet explicit) {
    List<DomainName> targets =
        explicit.rdata().stream().map(value -> DomainName.fromWire(value.toBytes())).toList();
    if (hosts.containsKey(owner)
        && hosts.get(owner).stream().noneMatch(host -> targets.contains(host.target()))) {
      remark(
          "explicit PTR",
          "the PTR record of %s points to %s, but the files give this address to %s; the explicit record wins, so remove it if it is outdated"
              .formatted(owner, targets.getFirst(), hosts.get(owner).first().owner()));
    }
  }

  private void remark(String group, String reason) {
    String file = stated.files().size() == 1 ? stated.files().getFirst() : "zone " + zone;
    remarks.accept(new PlanProblem(file, 0, "", reason, group));
  }

  private boolean isAtOrBelowCut(DomainName owner) {
    for (int labels = owner.labelCount(); labels >= zone.labelCount(); labels--) {
      if (isCut(stated, owner.ancestor(labels))) {
        return true;
      }
    }
    return false;
  }

  private boolean isCut(PlannedContents files, DomainName owner) {
    return owner.equals(zone)
        ? files.endpoints().getOrDefault(owner, RecordSets.NONE).has(RecordType.DNAME)
        : mayHave(files, owner, RecordType.NS) || mayHave(files, owner, RecordType.DNAME);
  }

  /// An entry that is skipped as a whole lists no kept types, and may have any.
  private static boolean mayHave(PlannedContents files, DomainName owner, RecordType type) {
    Set<RecordType> kept = files.kept().get(owner);
    return files.endpoints().getOrDefault(owner, RecordSets.NONE).has(type)
        || (kept != null && (kept.isEmpty() || kept.contains(type)));
  }
}
