package dev.holdfast.server.config;

import dev.holdfast.tls.TlsFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The configuration of a node.
///
/// @param cluster name of the cluster; nodes of different names never connect to each other
/// @param node id of this node, one of `members`
/// @param dataDirectory where it keeps its log and its snapshots, alone
/// @param mayInitialise whether an empty data directory may be made into a new member's
/// @param join whether a node with an empty data directory waits to be added to an existing cluster
/// @param members the nodes that form a new cluster, in order of id; afterwards only this node's
///   own addresses count, and the cluster stores the others
/// @param trace where it records what it applies; absent where it does not
/// @param tracing where it sends spans of calls; absent where there are none
/// @param tls its certificate and key, and the authority of the certificates it accepts; absent
///   where its ports are not protected
/// @param backupMaxAge when the last backup is overdue; absent if never
public record NodeConfig(
    String cluster,
    String node,
    Path dataDirectory,
    boolean mayInitialise,
    boolean join,
    List<MemberConfig> members,
    Replication replication,
    Dns dns,
    Limits limits,
    Optional<Trace> trace,
    LogConfig log,
    Optional<TracingConfig> tracing,
    Optional<TlsFiles> tls,
    KeyConfig keys,
    Listen listen,
    Journal journal,
    Optional<Duration> backupMaxAge,
    TrafficConfig traffic,
    boolean hasPowerDnsApi) {

  public NodeConfig {
    members = List.copyOf(members);
  }

  /// The configuration in `file` alone, without environment variables.
  ///
  /// @throws InvalidConfigException with all errors, if there are any
  public static NodeConfig load(Path file) {
    return EffectiveConfig.load(ConfigSources.of(file)).config();
  }

  /// This node among the members.
  public MemberConfig self() {
    return members.stream().filter(member -> member.id().equals(node)).findFirst().orElseThrow();
  }

  /// Where the node listens. An empty list stands for the address that the node has among the
  /// members, which is the one that others are given.
  public record Listen(
      List<HostPort> raft, List<HostPort> grpc, List<HostPort> dns, List<HostPort> http) {}

  /// @param electionTimeoutMin how long a follower waits, at least, for a silent leader
  /// @param electionTimeoutMax how long at most
  /// @param snapshotChanges changes between snapshots; those after the last one are applied again
  ///   at a restart
  /// @param logKept bytes of the log that are kept although a snapshot holds them
  /// @param logSegment bytes of one file of the log
  /// @param freeSpaceMin bytes of disk space below which the node does not start
  /// @param freeSpaceAlarm bytes of disk space below which changes that add to the store are
  ///   refused
  /// @param stateQuota bytes that the store may hold
  public record Replication(
      Duration electionTimeoutMin,
      Duration electionTimeoutMax,
      long snapshotChanges,
      long logKept,
      long logSegment,
      long freeSpaceMin,
      long freeSpaceAlarm,
      long stateQuota) {}

  /// @param maxAge how long the node answers without contact to a leader; absent for ever
  /// @param startWait how long a node that has just started waits for a leader to bring it up to
  ///   date before it answers from its disk
  /// @param threads that answer
  /// @param tls where DNS over TLS is answered
  /// @param localUpdates whether this machine may send updates without a key
  /// @param places a MaxMind DB file
  public record Dns(
      Optional<Duration> maxAge,
      Duration startWait,
      int threads,
      Optional<HostPort> tls,
      DnsLimits limits,
      TransferConfig transfers,
      boolean localUpdates,
      Optional<Path> places,
      DnsClients clients,
      IdentityConfig identity) {

    /// With the standard limits, and without secondaries.
    public Dns(Optional<Duration> maxAge, Duration startWait, int threads, Optional<HostPort> tls) {
      this(
          maxAge,
          startWait,
          threads,
          tls,
          DnsLimits.STANDARD,
          TransferConfig.NONE,
          false,
          Optional.empty(),
          DnsClients.UNRESTRICTED,
          IdentityConfig.HIDDEN);
    }
  }

  /// @param calls calls under way at a time
  /// @param streams streams open at a time, mostly watches
  /// @param requestOctets bytes that the requests under way may hold together
  /// @param callsPerConnection calls and streams of one connection at a time
  /// @param watchRevisions changes kept for watches that resume
  /// @param watchEntries endpoints and plans these may touch together
  /// @param ratePerCaller calls a second of one caller; absent where there is no limit
  /// @param connections connections open at a time
  public record Limits(
      int calls,
      int streams,
      int requestOctets,
      int callsPerConnection,
      int watchRevisions,
      int watchEntries,
      Optional<Integer> ratePerCaller,
      int connections) {}

  /// @param file where each applied command is recorded
  /// @param maxOctets the file's largest size
  public record Trace(Path file, long maxOctets) {}

  /// @param maxBytes 0 if the node writes no journal
  public record Journal(Duration maxAge, long maxBytes) {}
}
