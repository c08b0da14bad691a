package dev.holdfast.protocol;

import dev.holdfast.backend.BackendReports;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.drift.Planners;
import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Live;
import dev.holdfast.guard.GuardOverride;
import dev.holdfast.guard.Guards;
import dev.holdfast.outside.ExternalProvider;
import dev.holdfast.outside.Targets;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.Plans;
import dev.holdfast.protocol.sources.SourceTransitions;
import dev.holdfast.protocol.state.AuditEntry;
import dev.holdfast.protocol.state.AuditLog;
import dev.holdfast.protocol.state.Counters;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.Sources;
import dev.holdfast.zone.FloorsBelow;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.pcollections.TreePMap;

/// Converts a saved state into the first state of a new cluster.
///
/// After the save, the old cluster went on and returned revisions, generations, ids and serials
/// that the saved state does not contain. So every growing number jumps far ahead, and no number is
/// used twice with different meanings.
///
/// As in a rollback, everything live gets one new generation above all that the old cluster drew,
/// so the fence refuses every earlier plan, including those that a late enactor still holds. Plans
/// are therefore cleaned, and planners plan again. Overrides are dropped too, because they may have
/// been used since.
public final class Restoration {

  /// The default jump: more than a store with 1 500 changes a second counts in a week.
  public static final long USUAL_LEAP = 1_000_000_000;

  /// Serials are compared on a circle of 32 bits, and further than half of it is back.
  public static final long MAX_LEAP = Integer.MAX_VALUE;

  private final State saved;
  private final long leap;
  private final Change by;

  private Restoration(State saved, long leap, Change by) {
    this.saved = saved;
    this.leap = leap;
    this.by = by;
  }

  /// The state to begin with. Equal arguments give equal states, so each node of a new cluster can
  /// make it for itself.
  ///
  /// @param leap how far numbers jump, 1 to [#MAX_LEAP]
  /// @param author who restores, for the record
  /// @param reason from what, for the record
  public static State of(State saved, long leap, String author, String reason) {
    if (leap < 1 || leap > MAX_LEAP) {
      throw new IllegalArgumentException(
          "numbers cannot jump by %d; it must be 1 to %d".formatted(leap, MAX_LEAP));
    }
    Change by = new Change(author, reason, saved.clock(), saved.revision() + leap);
    return new Restoration(saved, leap, by).state();
  }

  /// The constructor takes every component, so a new one does not compile until it is restored.
  private State state() {
    return new State(
        saved.rules(),
        counters(),
        zones(),
        plans(),
        targets(),
        reports(),
        saved.freezes(),
        permissionsToFailClosed(),
        saved.access(),
        saved.requests(),
        audit(),
        Planners.NONE,
        saved.drains(),
        sources(),
        saved.verdicts(),
        saved.rejections());
  }

  /// The one generation that everything live has from now on.
  private long generation() {
    return saved.lastGeneration() + leap;
  }

  /// These overrides are never used up, and a name without one would keep a dead backend.
  private TreePMap<Long, GuardOverride> permissionsToFailClosed() {
    return saved
        .overrides()
        .minusAll(
            saved.overrides().values().stream()
                .filter(it -> !it.rules().equals(List.of(Guards.FAIL_CLOSED)))
                .map(GuardOverride::id)
                .toList());
  }

  /// A backup of an earlier release has no verdicts. The new cluster makes them from these reports
  /// when its format rises.
  private BackendReports reports() {
    return saved.verdicts().byCheck().isEmpty() ? saved.backends() : BackendReports.NONE;
  }

  /// The new cluster has no backup yet: the schedule of the old one may not reach it.
  private Counters counters() {
    return new Counters(
        saved.revision() + leap,
        saved.clock(),
        generation(),
        generation(),
        saved.lastOverride() + leap,
        Optional.empty(),
        saved.counters().keepsParentRecordsHidden());
  }

  /// Every head counts as moved, and the heads from after the save are lost.
  private Sources sources() {
    Sources sources =
        saved
            .sources()
            .revised(it -> it.with(it.head().moved(by.revision(), 0), by).markedDirty(by));
    for (String source : saved.sources().byName().keySet()) {
      sources = SourceTransitions.afterLossOfHeads(saved, sources, source, by);
    }
    return sources;
  }

  private Zones zones() {
    TreeMap<DomainName, Zone> restored = new TreeMap<>();
    saved.zones().all().forEach(zone -> restored.put(zone.name(), restored(zone)));
    return Zones.of(SortedTable.copyOf(restored)).with(saved.zones().deleted().ahead(leap));
  }

  private Zone restored(Zone zone) {
    TreeMap<DomainName, Endpoint> endpoints = new TreeMap<>();
    zone.endpoints()
        .forEach((owner, endpoint) -> {
          Live live = endpoint.live();
          endpoints.put(
              owner,
              new Endpoint(
                  new Live(generation(), live.contents(), live.change(), live.basis().withFence(0)),
                  endpoint.history(),
                  endpoint.removals(),
                  endpoint.provenance(),
                  endpoint.pools(),
                  endpoint.charges()));
        });
    return Zone.of(
            zone.name(),
            zone.soa(),
            zone.serial().ahead(leap),
            generation(),
            FloorsBelow.NONE,
            zone.settings(),
            SortedTable.copyOf(endpoints))
        .with(zone.spent())
        .with(zone.rollOut());
  }

  private Plans plans() {
    TreeMap<Long, Plan> cleaned = new TreeMap<>();
    for (Plan plan : saved.plans().all()) {
      cleaned.put(plan.generation(), plan instanceof Plan.Cleaned ? plan : plan.cleanedBy(by));
    }
    return Plans.of(TreePMap.fromSortedMap(cleaned)).forgettingOldCleaned();
  }

  private Targets targets() {
    Targets unclaimed = saved.targets();
    for (ExternalProvider target : saved.targets().all()) {
      unclaimed =
          unclaimed.with(
              new ExternalProvider(
                  target.name(), TreePMap.empty(), target.holds(), target.heldAt()));
    }
    return unclaimed;
  }

  private AuditLog audit() {
    long sequence = saved.audit().last() + leap;
    AuditEntry entry =
        new AuditEntry(
            sequence,
            by.at(),
            by.revision(),
            by.author(),
            by.reason(),
            "Restore",
            List.of(),
            true,
            "live as generation %d".formatted(generation()),
            List.of(),
            Optional.empty());
    return new AuditLog(saved.audit().entries().plus(sequence, entry), sequence);
  }
}
