package dev.holdfast.replica;

import dev.holdfast.replica.membership.Configuration;
import dev.holdfast.replica.membership.Member;
import dev.holdfast.replica.trace.TraceOptions;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/// The configuration of a node's part in replication.
///
/// @param cluster name of the cluster; nodes of different names never connect to each other
/// @param node id of this node, one of `members`
/// @param members the members that form a new cluster, this node included. Afterwards the cluster
///   stores its members, and of these only this node's own addresses count
/// @param joining whether this node, if its directory is empty, waits to be added to a cluster that
///   the other members belong to, instead of forming one with them
/// @param dataDirectory where this node keeps its log and its snapshots, alone
/// @param mayInitialise whether an empty data directory may be made into a new member's. A member
///   that lost its data must not come back as if it had never voted, so leave this off once a node
///   has run
/// @param beyondLoopback whether to listen at an address that is not loopback. Without `tls` anyone
///   who reaches the port can change the store
/// @param trace where to record what is applied; absent where nothing is recorded
/// @param tls how the port between nodes is protected; absent where it is not
/// @param listen where the node listens; empty for the address at which the others reach it
public record ReplicaConfig(
    String cluster,
    String node,
    SortedMap<String, Member> members,
    boolean joining,
    Path dataDirectory,
    boolean mayInitialise,
    boolean beyondLoopback,
    Timing timing,
    Retention retention,
    Safeguards safeguards,
    Optional<TraceOptions> trace,
    Optional<PortTls> tls,
    List<InetSocketAddress> listen) {

  public ReplicaConfig {
    members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
    if (!members.containsKey(node)) {
      throw new IllegalArgumentException(
          "node '%s' is not among the members %s".formatted(node, members.keySet()));
    }
  }

  /// A node of `cluster` with every choice at its default: on loopback, and not allowed to
  /// initialise an empty directory.
  public static ReplicaConfig of(
      String cluster, String node, Map<String, InetSocketAddress> peers, Path dataDirectory) {
    return new ReplicaConfig(
        cluster,
        node,
        members(peers),
        false,
        dataDirectory,
        false,
        false,
        Timing.DEFAULT,
        Retention.DEFAULT,
        Safeguards.DEFAULT,
        Optional.empty(),
        Optional.empty(),
        List.of());
  }

  public ReplicaConfig mayInitialise(boolean allowed) {
    return with(members, joining, allowed, beyondLoopback);
  }

  public ReplicaConfig joining(boolean waits) {
    return with(members, waits, mayInitialise, beyondLoopback);
  }

  public ReplicaConfig beyondLoopback(boolean allowed) {
    return with(members, joining, mayInitialise, allowed);
  }

  /// The same configuration with all addresses of the members, instead of those for Raft alone.
  public ReplicaConfig with(Collection<Member> known) {
    SortedMap<String, Member> byId = new TreeMap<>();
    known.forEach(member -> byId.put(member.id(), member));
    return with(byId, joining, mayInitialise, beyondLoopback);
  }

  private ReplicaConfig with(
      SortedMap<String, Member> known, boolean waits, boolean initialises, boolean beyond) {
    return new ReplicaConfig(
        cluster,
        node,
        known,
        waits,
        dataDirectory,
        initialises,
        beyond,
        timing,
        retention,
        safeguards,
        trace,
        tls,
        listen);
  }

  public ReplicaConfig with(Timing changed) {
    return with(changed, retention, safeguards, trace, tls);
  }

  public ReplicaConfig with(Retention changed) {
    return with(timing, changed, safeguards, trace, tls);
  }

  public ReplicaConfig with(Safeguards changed) {
    return with(timing, retention, changed, trace, tls);
  }

  public ReplicaConfig with(TraceOptions recorded) {
    return with(timing, retention, safeguards, Optional.of(recorded), tls);
  }

  public ReplicaConfig with(PortTls changed) {
    return with(timing, retention, safeguards, trace, Optional.of(changed));
  }

  private ReplicaConfig with(
      Timing times,
      Retention kept,
      Safeguards guards,
      Optional<TraceOptions> recorded,
      Optional<PortTls> certificates) {
    return new ReplicaConfig(
        cluster,
        node,
        members,
        joining,
        dataDirectory,
        mayInitialise,
        beyondLoopback,
        times,
        kept,
        guards,
        recorded,
        certificates,
        listen);
  }

  private static SortedMap<String, Member> members(Map<String, InetSocketAddress> peers) {
    SortedMap<String, Member> members = new TreeMap<>();
    peers.forEach((id, address) -> members.put(id, Member.at(id, address)));
    return members;
  }

  public ReplicaConfig listeningAt(List<InetSocketAddress> addresses) {
    return new ReplicaConfig(
        cluster,
        node,
        members,
        joining,
        dataDirectory,
        mayInitialise,
        beyondLoopback,
        timing,
        retention,
        safeguards,
        trace,
        tls,
        List.copyOf(addresses));
  }

  /// The addresses that this node binds, at least one.
  public List<InetSocketAddress> bound() {
    return listen.isEmpty() ? List.of(address()) : listen;
  }

  /// The address at which the other members reach this node.
  public InetSocketAddress address() {
    return members.get(node).raftAddress();
  }

  /// The configuration for a node that has none stored.
  public Configuration first() {
    if (!joining) {
      return Configuration.of(members);
    }
    SortedMap<String, Member> others = new TreeMap<>(members);
    SortedMap<String, Member> learners = new TreeMap<>();
    learners.put(node, others.remove(node));
    return new Configuration(0, others, learners, Optional.empty(), new TreeSet<>());
  }

  /// @param electionMin how long a follower waits, at the least, for a silent leader
  /// @param electionMax how long at the most; each wait is drawn between the two
  /// @param submit how long a request may take before its outcome is called unknown
  public record Timing(Duration electionMin, Duration electionMax, Duration submit) {

    public static final Timing DEFAULT =
        new Timing(Duration.ofMillis(600), Duration.ofMillis(1500), Duration.ofSeconds(5));

    /// How long a new member may take to answer while it catches up, on a machine with more to do.
    public Duration newcomer() {
      return electionMax.multipliedBy(8);
    }

    public Timing {
      if (!submit.isPositive()) {
        throw new IllegalArgumentException(
            "the time a request may take is %s; it must be above 0".formatted(submit));
      }
      if (!electionMin.isPositive() || electionMax.compareTo(electionMin) <= 0) {
        throw new IllegalArgumentException(
            "election timeout %s to %s: the greater must be above the lesser, both above 0"
                .formatted(electionMin, electionMax));
      }
    }
  }

  /// @param snapshotChanges a snapshot is taken after so many requests, which a restart carries out
  ///   again,
  /// @param snapshotBytes or after so many bytes of them
  /// @param snapshots how many snapshots are kept
  /// @param logBytes bytes of the log that are kept for followers that lag, though a snapshot holds
  ///   them
  /// @param segmentBytes bytes of one file of the log
  /// @param freeBytes free space below which a node refuses to start
  public record Retention(
      long snapshotChanges,
      long snapshotBytes,
      int snapshots,
      long logBytes,
      long segmentBytes,
      long freeBytes) {

    public static final Retention DEFAULT =
        new Retention(100_000, 256L << 20, 3, 64L << 20, 8L << 20, 1L << 30);
  }

  /// @param compareEvery how often the replicas of all members are compared, and headroom is
  ///   checked
  /// @param recountEvery how often the checksum of the whole state is computed again
  /// @param freeSpaceAlarm bytes free below which changes that add to the store are refused
  /// @param stateQuota bytes of state above which changes that add to it are refused
  public record Safeguards(
      Duration compareEvery, Duration recountEvery, long freeSpaceAlarm, long stateQuota) {

    public static final Safeguards DEFAULT =
        new Safeguards(Duration.ofSeconds(1), Duration.ofMinutes(10), 2L << 30, 2L << 30);
  }
}
