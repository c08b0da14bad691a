package dev.holdfast.replica.ratis;

import dev.holdfast.replica.ReplicaConfig;
import dev.holdfast.replica.membership.Configuration;
import dev.holdfast.replica.membership.Member;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/// The settings of Ratis, with the reasons for those that differ from the defaults.
public final class RaftSettings {

  /// An entry above this would make the leader step down; requests are capped well below.
  private static final SizeInBytes MAX_ENTRY = SizeInBytes.valueOf("4MB");

  /// [LogCheck] relies on this limit for logs of the last run, which may be of an older release.
  static final int MAX_ENTRIES_PER_SYNC = 128;

  private RaftSettings() {}

  public static UUID groupId(String cluster) {
    return UUID.nameUUIDFromBytes(("holdfast/" + cluster).getBytes(StandardCharsets.UTF_8));
  }

  public static String text(InetSocketAddress address) {
    return Member.text(address);
  }

  /// Ratis starts only a node that is in its group. A node in the middle of its promotion is
  /// neither a voter nor a learner, so it starts as the learner that it was.
  ///
  /// @param members the members until Raft's own log has a newer configuration
  static RaftGroup group(String cluster, String node, Configuration members) {
    List<RaftPeer> peers = new ArrayList<>(RaftPeers.voters(members));
    peers.addAll(RaftPeers.learners(members));
    members
        .promoting()
        .filter(member -> member.id().equals(node))
        .ifPresent(member -> peers.add(RaftPeers.peer(member, members, RaftPeerRole.LISTENER)));
    return RaftGroup.valueOf(RaftGroupId.valueOf(groupId(cluster)), peers);
  }

  static RaftProperties properties(ReplicaConfig config, Path directory) {
    RaftProperties properties = new RaftProperties();
    elections(properties, config.timing());
    log(properties, config.retention());
    snapshots(properties);
    reads(properties);
    network(properties, config);
    RaftServerConfigKeys.setStorageDir(properties, List.of(directory.toFile()));
    RaftServerConfigKeys.setRemovedGroupsDir(properties, directory.resolve("removed").toFile());
    return properties;
  }

  private static void elections(RaftProperties properties, ReplicaConfig.Timing timing) {
    RaftServerConfigKeys.Rpc.setTimeoutMin(properties, time(timing.electionMin()));
    RaftServerConfigKeys.Rpc.setTimeoutMax(properties, time(timing.electionMax()));
    RaftServerConfigKeys.LeaderElection.setPreVote(properties, true);
    RaftServerConfigKeys.setStagingTimeout(properties, time(timing.newcomer()));
    // The default of 10 s keeps a leader that stepped down from standing again.
    RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(
        properties, TimeDuration.valueOf(2, TimeUnit.SECONDS));
    // Ratis would close a server whose process was suspended; terms fence a late leader anyway.
    RaftServerConfigKeys.setCloseThreshold(properties, TimeDuration.valueOf(365, TimeUnit.DAYS));
  }

  private static void log(RaftProperties properties, ReplicaConfig.Retention retention) {
    // The default writes one more entry for each commit. CommitNotifier and Replay replace it.
    RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
    // Safety depends on this: composed appends run in another thread, outside the lock of
    // RaftCallSerializer. They also cost a third of the throughput.
    RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);
    // The other policy drops everything after the damage. LogCheck has removed a torn write.
    RaftServerConfigKeys.Log.setCorruptionPolicy(
        properties, RaftServerConfigKeys.Log.CorruptionPolicy.EXCEPTION);
    RaftServerConfigKeys.Log.setUseMemory(properties, false);
    RaftServerConfigKeys.Log.setUnsafeFlushEnabled(properties, false);
    RaftServerConfigKeys.Log.setAsyncFlushEnabled(properties, false);
    RaftServerConfigKeys.Log.setForceSyncNum(properties, MAX_ENTRIES_PER_SYNC);
    // Ratis then asks for the result of the hook `flush` after the sync, which LogSync relies on.
    RaftServerConfigKeys.Log.StateMachineData.setSync(properties, false);
    SizeInBytes segment = SizeInBytes.valueOf(retention.segmentBytes());
    RaftServerConfigKeys.Log.setSegmentSizeMax(properties, segment);
    if (segment.getSize() < RaftServerConfigKeys.Log.PREALLOCATED_SIZE_DEFAULT.getSize()) {
      RaftServerConfigKeys.Log.setPreallocatedSize(properties, segment);
    }
    // The cache keeps decoded entries on the heap. Besides the open file, two closed files are
    // enough for a follower that lags a little.
    RaftServerConfigKeys.Log.setSegmentCacheNumMax(properties, 2);
    RaftServerConfigKeys.Log.setSegmentCacheSizeMax(properties, SizeInBytes.valueOf("64MB"));
    RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, MAX_ENTRY);
    // This buffer is always resident. It must hold one entry with its length and its checksum, and
    // the default is twice as large.
    RaftServerConfigKeys.Log.setWriteBufferSize(
        properties, SizeInBytes.valueOf(MAX_ENTRY.getSize() + 2 * Integer.BYTES));
    // Ratis holds an entry back until a millisecond has passed since anything was sent, a heartbeat
    // included. LogBatcher gathers requests already, so an entry need not wait.
    RaftServerConfigKeys.Log.Appender.setWaitTimeMin(properties, TimeDuration.ZERO);
    // A leader retries the connection to a lost follower ten times at once, then every 250 ms. With
    // Ratis' default it would wait up to 5 s, and a node that comes back would be useless until
    // then.
    RaftServerConfigKeys.Log.Appender.setRetryPolicy(properties, "10ms,10, 250ms,2000000000");
    RaftServerConfigKeys.Write.setByteLimit(properties, SizeInBytes.valueOf("128MB"));
    RaftServerConfigKeys.setStorageFreeSpaceMin(
        properties, SizeInBytes.valueOf(retention.freeBytes()));
    // EmbeddedRaft decides how far the log is purged, and Ratis must not skip any purge.
    RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
  }

  private static void snapshots(RaftProperties properties) {
    // SnapshotTaker takes snapshots, and SnapshotFetcher copies them from other members.
    RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, false);
    RaftServerConfigKeys.Snapshot.setTriggerWhenStopEnabled(properties, false);
    RaftServerConfigKeys.Log.Appender.setInstallSnapshotEnabled(properties, false);
  }

  private static void reads(RaftProperties properties) {
    // Ratis' linearizable reads can be stale, because ReadIndexHeartbeats never confirms the same
    // commit index twice. ReadConfirmation replaces them.
    RaftServerConfigKeys.Read.setOption(properties, RaftServerConfigKeys.Read.Option.DEFAULT);
    RaftServerConfigKeys.Read.setLeaderLeaseEnabled(properties, false);
    // Repeated requests are known by the replicated request table, not by this cache.
    RaftServerConfigKeys.RetryCache.setExpiryTime(
        properties, TimeDuration.valueOf(15, TimeUnit.SECONDS));
    // A leader sends this index to its followers as the commit index. With the applied index, no
    // follower gets to apply an entry that ends the leader's process, so one of them keeps
    // answering.
    RaftServerConfigKeys.Read.ReadIndex.setType(
        properties, RaftServerConfigKeys.Read.ReadIndex.Type.APPLIED_INDEX);
  }

  private static void network(RaftProperties properties, ReplicaConfig config) {
    RaftConfigKeys.Rpc.setType(properties, new CommitNotifier.Transport());
    GrpcConfigKeys.Server.setHost(properties, config.bound().getFirst().getHostString());
    GrpcConfigKeys.Server.setPort(properties, config.bound().getFirst().getPort());
    GrpcConfigKeys.setMessageSizeMax(properties, SizeInBytes.valueOf("16MB"));
  }

  private static TimeDuration time(Duration duration) {
    return TimeDuration.valueOf(duration.toMillis(), TimeUnit.MILLISECONDS);
  }
}
