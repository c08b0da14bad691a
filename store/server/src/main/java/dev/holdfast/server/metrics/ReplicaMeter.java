package dev.holdfast.server.metrics;

import dev.holdfast.replica.FailedEntry;
import dev.holdfast.replica.Replica;
import dev.holdfast.replica.ReplicaStatus;
import dev.holdfast.replica.consistency.Alarm;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/// Measures the node's role, its position in the log and its members' health.
public final class ReplicaMeter {

  private ReplicaMeter() {}

  public static void bind(Replica replica, MeterRegistry registry) {
    for (ReplicaStatus.Role role : ReplicaStatus.Role.values()) {
      Gauge.builder("holdfast.role", replica, r -> r.standing().role() == role ? 1 : 0)
          .description("1 for the role that the node has in the cluster, and 0 for the other roles")
          .tag("role", role.name().toLowerCase(Locale.ROOT))
          .register(registry);
    }
    FunctionCounter.builder(
            "holdfast.removed.node.refusals", replica, r -> r.members().removed().refusals())
        .description(
            "Requests that were refused at any port, because they came with the certificate of a"
                + " removed node")
        .register(registry);
    gauge(
        "holdfast.leader.known",
        "1 if the node has a leader, otherwise 0",
        replica,
        r -> r.standing().leader().isPresent() ? 1 : 0,
        registry);
    gauge(
        "holdfast.leader.contact.age.seconds",
        "Time since the node last had contact with a leader. Its DNS answers and local"
            + " reads may be out of date by this much",
        replica,
        r -> r.standing().sinceLeader().toNanos() / 1e9,
        registry);
    gauge(
        "holdfast.term",
        "Raft's election term, which rises with each election",
        replica,
        r -> r.standing().term(),
        registry);
    gauge(
        "holdfast.applied.index",
        "Index of the last log entry that the node has applied",
        replica,
        r -> r.applied().index(),
        registry);
    gauge(
        "holdfast.committed.index",
        "Index of the last log entry that the node knows to be committed",
        replica,
        r -> r.standing().committedIndex(),
        registry);
    gauge(
        "holdfast.revision",
        "Number of changes that the store has accepted. It is equal on all nodes that"
            + " are up to date",
        replica,
        r -> r.applied().state().revision(),
        registry);
    gauge(
        "holdfast.dns.revision",
        "Revision from which the node answers DNS. It follows `holdfast_revision`"
            + " within milliseconds, unless the disk is slow",
        replica,
        r -> r.durable().state().revision(),
        registry);
    gauge(
        "holdfast.snapshot.index",
        "Index of the last log entry that the node's newest snapshot includes",
        replica,
        r -> r.snapshots().lastIndex(),
        registry);
    gauge(
        "holdfast.snapshot.seconds",
        "Time that the node took to write its last snapshot",
        replica,
        r -> r.snapshots().lastTook().toNanos() / 1e9,
        registry);
    gauge(
        "holdfast.log.sync.seconds",
        "p99 latency of syncing the log to disk, over the last few minutes",
        replica,
        r -> seconds(r.logSync()),
        registry);
    count("taken", r -> r.snapshots().taken(), replica, registry);
    count("failed", r -> r.snapshots().failed(), replica, registry);
    gauge(
        "holdfast.zones",
        "Zones in the store",
        replica,
        r -> r.applied().state().zones().byName().size(),
        registry);
    gauge(
        "holdfast.plans",
        "Plans in the store, including old ones whose contents cleanup has deleted",
        replica,
        r -> r.applied().state().plans().byGeneration().size(),
        registry);
    bindBounds(replica, registry);
    bindConsistencyCheck(replica, registry);
    bindClock(replica, registry);
    bindProgress(replica, registry);
  }

  private static void bindProgress(Replica replica, MeterRegistry registry) {
    gauge(
        "holdfast.failed.entry.index",
        "Index of the log entry that the node cannot apply, or 0 if there is none. The node"
            + " answers DNS from the state before that entry",
        replica,
        r -> r.failedEntry().map(FailedEntry::index).orElse(0L),
        registry);
    gauge(
        "holdfast.stalled.members",
        "At the leader, the members that have been behind for 15 s without applying any log"
            + " entry. It is 0 at the other nodes",
        replica,
        r -> r.stalledMembers().size(),
        registry);
  }

  private static void bindClock(Replica replica, MeterRegistry registry) {
    gauge(
        "holdfast.clock.offset.seconds",
        "The node's clock minus the median of the members' clocks, or NaN if too few"
            + " members answer",
        replica,
        r -> r.clock().offset().map(ReplicaMeter::seconds).orElse(Double.NaN),
        registry);
    gauge(
        "holdfast.store.clock.ahead.seconds",
        "The store's time minus the time of day. It is above 0 after the clock of a"
            + " leader was ahead",
        replica,
        r -> seconds(r.clock().storeAhead()),
        registry);
    gauge(
        "holdfast.clock.jump.seconds",
        "How far the node's clock has jumped ahead without the store's time",
        replica,
        r -> seconds(r.clock().jump()),
        registry);
  }

  private static double seconds(Duration duration) {
    return duration.toNanos() / 1e9;
  }

  /// The comparison of copies, and the free space.
  private static void bindConsistencyCheck(Replica replica, MeterRegistry registry) {
    for (Alarm.Kind kind : Alarm.Kind.values()) {
      Gauge.builder("holdfast.alarm", replica, r -> raised(r, kind))
          .description(
              "Members that have raised this alarm. The alarm of a voter refuses"
                  + " changes that add data, but failover continues")
          .tag("rule", kind.rule())
          .register(registry);
    }
    gauge(
        "holdfast.disk.free.octets",
        "Free space on the disk of the data directory, in bytes",
        replica,
        r -> r.checkup().freeOctets(),
        registry);
    gauge(
        "holdfast.state.octets",
        "Size of the store in bytes, which the setting `replication.state_quota`"
            + " limits. After a start it is 0 until the node has measured it",
        replica,
        r -> r.checkup().stateBytes(),
        registry);
    gauge(
        "holdfast.compared.index",
        "Index of the last log entry at which the node's replica of the store equalled"
            + " that of a majority. It follows `holdfast_applied_index` within a few seconds",
        replica,
        r -> r.checkup().comparedIndex(),
        registry);
    gauge(
        "holdfast.differing.members",
        "Members whose replica had diverged in the last consistency check",
        replica,
        r -> r.checkup().differing().size(),
        registry);
    FunctionCounter.builder("holdfast.miscounts", replica, r -> r.checkup().miscounts())
        .description(
            "Times that the checksum of the whole store, computed anew, differed from the"
                + " one that the node updates with each change. The cause is faulty memory or a"
                + " bug")
        .register(registry);
  }

  private static double raised(Replica replica, Alarm.Kind kind) {
    return replica.checkup().alarms().stream().filter(alarm -> alarm.kind() == kind).count();
  }

  /// The store's size against its limits, and the end of the audit log.
  private static void bindBounds(Replica replica, MeterRegistry registry) {
    gauge(
        "holdfast.open.plans",
        "Plans that are still being written, by all clients",
        replica,
        r -> r.applied().state().plans().open().size(),
        registry);
    gauge(
        "holdfast.staged.octets",
        "Total size of all open and sealed plans, in bytes",
        replica,
        r -> r.applied().state().plans().totals().octets(),
        registry);
    gauge(
        "holdfast.targets",
        "External providers, which are external DNS servers to which enactors write",
        replica,
        r -> r.applied().state().targets().all().size(),
        registry);
    gauge(
        "holdfast.claims",
        "Claims that enactors for external providers have on plans. An expired claim"
            + " counts until the next cleanup",
        replica,
        r -> r.applied().state().targets().claims(),
        registry);
    gauge(
        "holdfast.audit.sequence",
        "Sequence number of the last entry in the audit log. A program that copies the"
            + " audit log should have reached this number",
        replica,
        r -> r.applied().state().audit().last(),
        registry);
  }

  private static void count(
      String outcome, ToDoubleFunction<Replica> value, Replica replica, MeterRegistry registry) {
    FunctionCounter.builder("holdfast.snapshots", replica, value)
        .description("Snapshots that the node has written or failed to write since its start")
        .tag("outcome", outcome)
        .register(registry);
  }

  private static void gauge(
      String name,
      String description,
      Replica replica,
      ToDoubleFunction<Replica> value,
      MeterRegistry registry) {
    Gauge.builder(name, replica, value).description(description).register(registry);
  }
}
