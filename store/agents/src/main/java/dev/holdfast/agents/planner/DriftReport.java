package dev.holdfast.agents.planner;

import dev.holdfast.agents.directory.DirectoryContents;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.drift.Drift;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/// Keeps the store's copy of a planner's zones and drift current, by sending what has changed. Any
/// thread may add drift; one thread sends.
final class DriftReport {

  /// The most names that a report lists. It counts the others.
  static final int MAX_NAMES = 100_000;

  /// So many names, and as many zones, fit into one request even with the longest texts.
  private static final int PART = 150;

  /// A quarter of the time after which a planner counts as silent.
  private static final Duration RENEW_EVERY = PlannerStatus.SILENT_AFTER.dividedBy(4);

  private final String planner;
  private final PlannerStore store;
  private final InstantSource clock;

  private final Map<DomainName, Drift> listed = new HashMap<>();
  private final Map<DomainName, Drift> unlisted = new HashMap<>();
  private SortedTable<DomainName, DirectoryContents.Zone> zones = SortedTable.empty();
  private SortedTable<DomainName, String> unpublished = SortedTable.empty();
  private long missed;

  /// The names and zones of which the store has an outdated entry.
  private final NavigableSet<DomainName> unsentNames = new TreeSet<>();

  private final NavigableSet<DomainName> unsentZones = new TreeSet<>();

  /// The report as the store has it; empty if the next report has to replace whatever it has.
  private Optional<PlannerStatus.Summary> sent = Optional.empty();

  private Instant renewAt = Instant.MIN;

  DriftReport(String planner, PlannerStore store, InstantSource clock) {
    this.planner = planner;
    this.store = store;
    this.clock = clock;
  }

  /// @param drift empty if the name no longer drifts
  synchronized void put(DomainName owner, Optional<Drift> drift) {
    unlisted.remove(owner);
    if (listed.remove(owner) != null) {
      unsentNames.add(owner);
    }
    if (drift.isPresent() && listed.size() < MAX_NAMES) {
      listed.put(owner, drift.get());
      unsentNames.add(owner);
    } else {
      drift.ifPresent(beyond -> unlisted.put(owner, beyond));
    }
  }

  /// @param problems why files that have no problem of their own are not published
  synchronized void zones(
      SortedTable<DomainName, DirectoryContents.Zone> present,
      SortedTable<DomainName, String> problems) {
    unpublished.differences(problems, (zone, _, _) -> unsentZones.add(zone));
    unpublished = problems;
    zones.differences(
        present,
        (zone, was, is) -> {
          if (!was.map(DirectoryContents.Zone::problem)
              .equals(is.map(DirectoryContents.Zone::problem))) {
            unsentZones.add(zone);
          }
        });
    zones = present;
  }

  /// Counts differences that only the full comparison has found.
  synchronized void countMissed(int names) {
    missed += names;
  }

  /// Sends one part, if anything has changed or the report has to be renewed.
  ///
  /// @param trouble of the whole planner; empty if there is none
  /// @return whether it has sent one
  boolean send(PlannerStatus.Clone clone, String trouble) {
    Optional<Command.ReportPlanner> part = nextPart(clone, trouble);
    if (part.isEmpty()) {
      return false;
    }
    boolean isStored;
    try {
      isStored = store.report(part.get());
    } catch (RuntimeException failure) {
      sendAgain(part.get());
      throw failure;
    }
    sent = isStored ? Optional.of(part.get().summary()) : Optional.empty();
    renewAt = clock.instant().plus(RENEW_EVERY);
    return true;
  }

  private synchronized Optional<Command.ReportPlanner> nextPart(
      PlannerStatus.Clone clone, String trouble) {
    listWhatFits();
    var summary =
        new PlannerStatus.Summary(trouble, unlisted.size(), missed, true, Optional.of(clone));
    if (sent.isEmpty()) {
      unsentNames.addAll(listed.keySet());
      unsentZones.addAll(zones.keySet());
    } else if (sent.get().equals(summary)
        && unsentNames.isEmpty()
        && unsentZones.isEmpty()
        && clock.instant().isBefore(renewAt)) {
      return Optional.empty();
    }
    List<Command.ReportedZone> present = new ArrayList<>();
    List<DomainName> gone = new ArrayList<>();
    for (DomainName zone : take(unsentZones)) {
      Optional.ofNullable(zones.get(zone))
          .ifPresentOrElse(
              files ->
                  present.add(
                      new Command.ReportedZone(
                          zone,
                          files.problem().orElseGet(() -> unpublished.getOrDefault(zone, "")))),
              () -> gone.add(zone));
    }
    List<Command.ReportedDrift> drifts = new ArrayList<>();
    List<DomainName> resolved = new ArrayList<>();
    for (DomainName owner : take(unsentNames)) {
      Optional.ofNullable(listed.get(owner))
          .ifPresentOrElse(
              drift -> drifts.add(new Command.ReportedDrift(owner, drift)),
              () -> resolved.add(owner));
    }
    return Optional.of(
        new Command.ReportPlanner(
            planner, summary, sent.isPresent(), present, gone, drifts, resolved));
  }

  private void listWhatFits() {
    List<DomainName> fitting = unlisted.keySet().stream().limit(MAX_NAMES - listed.size()).toList();
    fitting.forEach(owner -> put(owner, Optional.of(unlisted.get(owner))));
  }

  private static List<DomainName> take(NavigableSet<DomainName> names) {
    List<DomainName> first = names.stream().limit(PART).toList();
    first.forEach(names::remove);
    return first;
  }

  private synchronized void sendAgain(Command.ReportPlanner part) {
    part.zones().forEach(zone -> unsentZones.add(zone.zone()));
    unsentZones.addAll(part.zonesGone());
    part.drifts().forEach(drift -> unsentNames.add(drift.owner()));
    unsentNames.addAll(part.resolved());
  }
}
