package dev.holdfast.agents.planner;

import dev.holdfast.agents.health.PoolHealth;
import dev.holdfast.agents.health.PoolHealth.Checked;
import dev.holdfast.agents.planfile.contents.DynamicRecord;
import dev.holdfast.agents.planner.PlannerStore.Defined;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.record.DomainName;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.PooledSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides which backends a planner checks: those in the desired state of its zones, in plans that
/// wait there, or in what a rollback could restore. So failover needs neither the planner's memory
/// nor readable files.
///
/// The pools of the files are checked too. That keeps the planner's votes while the store has no
/// routing policies of them, and lets the log name the file of a backend that fails.
final class CheckList {
  private static final Logger log = LoggerFactory.getLogger(CheckList.class);

  private final String planner;
  private final PlannerStore store;
  private final PoolHealth health;

  // The lock of this object guards these fields, and is never held in a call to the store.
  private Map<DomainName, Defined> stored = new HashMap<>();
  private SortedTable<DomainName, List<DynamicRecord>> ofFiles = SortedTable.empty();
  private SortedTable<DomainName, List<Checked>> checked = SortedTable.empty();
  private Set<DomainName> zones = Set.of();
  private boolean hasFiles;
  private boolean hasStored;

  // Only the thread that follows the store writes these fields.
  private List<Defined> incoming = new ArrayList<>();
  private boolean isFromStart;
  private String position = "";
  private volatile boolean hasAsked;
  private volatile OptionalLong revision = OptionalLong.empty();
  private volatile Optional<String> trouble = Optional.empty();

  CheckList(String planner, PlannerStore store, PoolHealth health) {
    this.planner = planner;
    this.store = store;
    this.health = health;
  }

  /// Reads one part of the store's changes. They take effect with the last part, so that a list
  /// that starts again interrupts no check.
  ///
  /// @return whether more parts are waiting
  boolean followStore() {
    PlannerStore.Definitions part;
    try {
      part = store.definitions(planner, position);
    } catch (PlannerStore.NotAcceptedException refusal) {
      String text =
          "This planner cannot read from the store which backends to check. "
              + refusal.getMessage();
      if (trouble.isEmpty()) {
        log.warn("{}", text);
      }
      trouble = Optional.of(text);
      revision = OptionalLong.empty();
      hasAsked = true;
      return false;
    } catch (RuntimeException failure) {
      revision = OptionalLong.empty();
      throw failure;
    }
    if (part.isFromStart()) {
      isFromStart = true;
      incoming.clear();
      assumeZones(part.reportedZones());
    }
    incoming.addAll(part.names());
    position = part.position();
    revision = part.revision();
    trouble = Optional.empty();
    hasAsked = true;
    if (!part.hasMore()) {
      takeIncoming();
    }
    return part.hasMore();
  }

  private synchronized void assumeZones(List<DomainName> reported) {
    if (zones.isEmpty()) {
      zones = Set.copyOf(reported);
    }
  }

  private synchronized void takeIncoming() {
    List<DomainName> changed = new ArrayList<>();
    if (isFromStart) {
      changed.addAll(stored.keySet());
      stored = new HashMap<>();
    }
    for (Defined name : incoming) {
      changed.add(name.owner());
      if (name.definitions().isEmpty()) {
        stored.remove(name.owner());
      } else {
        stored.put(name.owner(), name);
      }
    }
    incoming = new ArrayList<>();
    isFromStart = false;
    hasStored = true;
    update(changed);
  }

  synchronized void takeFiles(FilesInForce files) {
    List<DomainName> changed = new ArrayList<>();
    ofFiles.differences(files.contents().pools(), (owner, _, _) -> changed.add(owner));
    ofFiles = files.contents().pools();
    hasFiles = true;
    Set<DomainName> listed = files.directory().zones().keySet();
    if (!listed.isEmpty() && !zones.equals(listed)) {
      zones = Set.copyOf(listed);
      changed.addAll(stored.keySet());
    }
    update(changed);
  }

  private void update(List<DomainName> owners) {
    SortedTable<DomainName, List<Checked>> before = checked;
    SortedMap<DomainName, List<Checked>> added = new TreeMap<>();
    for (DomainName owner : owners) {
      List<Checked> next = at(owner);
      if (next.isEmpty()) {
        checked = checked.containsKey(owner) ? checked.minus(owner) : checked;
      } else if (!next.equals(checked.get(owner))) {
        added.put(owner, next);
      }
    }
    if (!added.isEmpty()) {
      checked = checked.plusAll(List.copyOf(added.keySet()), List.copyOf(added.values()));
    }
    if (checked != before) {
      health.check(checked);
    }
    if (hasFiles && hasStored && !zones.isEmpty()) {
      health.markComplete();
    }
  }

  /// Lookups come only from the store, which follows the targets in its own zones by itself.
  private List<Checked> at(DomainName owner) {
    List<Checked> all = new ArrayList<>(1);
    List<PooledSet> own = new ArrayList<>(1);
    for (DynamicRecord record : ofFiles.getOrDefault(owner, List.of())) {
      if (!record.isAlias()) {
        all.add(new Checked(record.source(), record.definition()));
        own.addAll(record.definition().pooled());
      }
    }
    Defined name = stored.get(owner);
    if (name != null && isInOwnZone(name)) {
      for (Definition definition : name.definitions()) {
        if (!definition.aliases().isEmpty() || !own.containsAll(definition.pooled())) {
          all.add(new Checked(owner.toString(), definition));
        }
      }
    }
    return all;
  }

  /// A file may be named after a part of the store's zone, but never covers a zone within its own.
  private boolean isInOwnZone(Defined name) {
    DomainName owner = name.owner().plain();
    for (int labels = name.zone().labelCount(); labels <= owner.labelCount(); labels++) {
      if (zones.contains(owner.ancestor(labels))) {
        return true;
      }
    }
    return false;
  }

  /// The zones of the last directory that had any; until then, those of the planner's last report.
  synchronized Set<DomainName> zones() {
    return zones;
  }

  /// Whether the store has answered once, so that a new report may replace the last one.
  boolean hasAsked() {
    return hasAsked;
  }

  /// The store's revision at the latest call; empty if that call has failed.
  OptionalLong revision() {
    return revision;
  }

  Optional<String> trouble() {
    return trouble;
  }
}
