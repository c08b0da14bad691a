package dev.holdfast.server.parts;

import dev.holdfast.dns.transfer.ZoneHistory;
import dev.holdfast.replica.Replica;
import dev.holdfast.server.backend.BackendHistory;
import dev.holdfast.server.config.NodeConfig;
import dev.holdfast.server.journal.Journal;
import dev.holdfast.server.metrics.BackendMeter;
import dev.holdfast.server.metrics.PlannerMeter;
import dev.holdfast.server.metrics.ReplicaMeter;
import dev.holdfast.server.metrics.RollOutMeter;
import dev.holdfast.server.metrics.StoreMeter;
import dev.holdfast.server.overview.LostPlanners;
import dev.holdfast.server.watch.AuditSignal;
import dev.holdfast.server.watch.RecentChanges;
import dev.holdfast.server.watch.WatchRegistry;
import java.util.function.Consumer;
import java.util.function.Function;

/// The replica, and the followers that record its steps for watches, the journal and transfers.
public record StoreParts(
    Replica replica,
    RecentChanges changes,
    WatchRegistry watches,
    AuditSignal audit,
    Journal journal,
    ZoneHistory zoneHistory,
    BackendHistory backends,
    LostPlanners lostPlanners) {

  /// The history for incremental zone transfers holds one changed name for this many bytes of heap.
  private static final int HEAP_BYTES_PER_CHANGED_NAME = 1 << 13;

  /// Creates the followers before the replica, because the replica replays its log while it opens.
  ///
  /// @param replication opens the replica with a listener that receives every step
  public static StoreParts open(
      NodeContext node, Function<Consumer<Replica.Step>, Replica> replication) {
    Closer closing = node.closing();
    NodeConfig.Limits limits = node.config().limits();
    RecentChanges changes = new RecentChanges(limits.watchRevisions(), limits.watchEntries());
    ZoneHistory zoneHistory =
        new ZoneHistory(
            Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_CHANGED_NAME,
            apex -> node.running().get().dns().transfers().hasSecondaries(apex));
    BackendHistory backends = new BackendHistory();
    LostPlanners lostPlanners = new LostPlanners();
    Journal journal = closing.add(new Journal(Journal.Options.of(node.config())));
    Replica replica =
        closing.add(
            replication.apply(step -> {
              changes.add(step);
              journal.add(step);
              backends.add(step);
              lostPlanners.add(step.after().planners());
              zoneHistory.add(step.delta().zones());
            }));
    changes.beginAt(replica.applied().state().revision());
    closing.add(changes::end);
    journal.begin(replica.applied().state());
    WatchRegistry watches = closing.add(WatchRegistry.of(changes));
    AuditSignal audit = closing.add(AuditSignal.of(replica));
    ReplicaMeter.bind(replica, node.metrics().registry());
    StoreMeter.bind(replica, node.metrics().registry());
    PlannerMeter.bind(replica, node.metrics());
    BackendMeter.bind(replica, node.metrics());
    RollOutMeter.bind(replica, node.metrics());
    return new StoreParts(
        replica, changes, watches, audit, journal, zoneHistory, backends, lostPlanners);
  }
}
