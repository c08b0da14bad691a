package dev.holdfast.replica.ratis;

import dev.holdfast.replica.storage.LogPosition;
import dev.holdfast.replica.trace.ConsensusRecorder;
import dev.holdfast.replica.trace.LogEnds;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.util.ProtoUtils;

/// Reads from Ratis' messages and state the events that [ConsensusRecorder] records for the check
/// against the specification. Ratis has no hooks for most of them. This class only observes, and
/// changes nothing.
final class ConsensusObserver {

  private final String node;
  private final ConsensusRecorder recorder;
  private final Supplier<List<FollowerInfo>> followers;
  private volatile Optional<RaftServer.Division> division = Optional.empty();

  /// @param followers the leader's last view of each, also if it has stopped sending to it
  ConsensusObserver(
      String node, ConsensusRecorder recorder, Supplier<List<FollowerInfo>> followers) {
    this.node = node;
    this.recorder = recorder;
    this.followers = followers;
    recorder.observe(() -> division.flatMap(ConsensusObserver::ends));
  }

  /// Called before `raft` starts.
  void watch(RaftServer.Division raft) {
    division = Optional.of(raft);
  }

  /// The end of the log is read first: what was committed or synced by then is within it.
  private static Optional<LogEnds> ends(RaftServer.Division raft) {
    try {
      RaftLog log = raft.getRaftLog();
      TermIndex last = log.getLastEntryTermIndex();
      return last == null
          ? Optional.empty()
          : Optional.of(
              new LogEnds(
                  new LogPosition(last.getTerm(), last.getIndex()),
                  log.getFlushIndex(),
                  log.getLastCommittedIndex()));
    } catch (IllegalStateException closed) {
      return Optional.empty();
    }
  }

  /// Follows a call over which a leader sends entries. Ratis has appended them when it has
  /// processed a message, and no other message of a leader or a candidate is processed meanwhile.
  <Q> ServerCall.Listener<Q> follow(ServerCall.Listener<Q> entries) {
    if (!recorder.isOn()) {
      return entries;
    }
    return new SimpleForwardingServerCallListener<>(entries) {
      @Override
      public void onMessage(Q message) {
        super.onMessage(message);
        if (message instanceof AppendEntriesRequestProto sent) {
          processed(sent);
        }
      }
    };
  }

  private void processed(AppendEntriesRequestProto sent) {
    String leader = sent.getServerRequest().getRequestorId().toStringUtf8();
    for (LogEntryProto entry : sent.getEntriesList()) {
      if (entry.hasConfigurationEntry()) {
        logged(entry.getTerm(), entry.getIndex(), entry.getConfigurationEntry());
      }
    }
    if (division.filter(it -> it.getInfo().getCurrentTerm() > sent.getLeaderTerm()).isPresent()) {
      recorder.refused(sent.getLeaderTerm(), leader);
    } else {
      recorder.follows(sent.getLeaderTerm(), leader);
    }
  }

  /// Records that the log has a configuration of members at this position.
  void logged(long term, long index, RaftConfigurationProto members) {
    if (recorder.isOn()) {
      recorder.logged(
          new ConsensusRecorder.LoggedMembers(
              new LogPosition(term, index),
              ids(members.getPeersList()),
              ids(members.getOldPeersList()),
              ids(members.getListenersList()),
              RaftPeers.configuration(
                      ProtoUtils.toRaftPeers(members.getPeersList()),
                      ProtoUtils.toRaftPeers(members.getListenersList()))
                  .promoting()
                  .map(it -> it.id())));
    }
  }

  private static SortedSet<String> ids(List<RaftPeerProto> peers) {
    SortedSet<String> ids = new TreeSet<>();
    peers.forEach(peer -> ids.add(peer.getId().toStringUtf8()));
    return ids;
  }

  /// Records a term and a vote that have been synced.
  void voted(RaftStorageMetadata vote) {
    recorder.voted(vote.getTerm(), vote.getVotedFor().toString());
  }

  /// Called when this node learns of a new leader, which may be itself. The caller holds Ratis'
  /// lock.
  void elected(RaftPeerId leader) {
    if (leader.toString().equals(node)) {
      division.ifPresent(raft -> recorder.leads(raft.getInfo().getCurrentTerm()));
    }
  }

  void installed(LogPosition snapshot) {
    recorder.installed(snapshot);
  }

  /// At the leader, records which members hold the applied entry at `index`. Entries of earlier
  /// terms are left out, because a leader does not commit them by counting their copies.
  void applied(long index) {
    if (recorder.isOn()) {
      division
          .filter(raft -> raft.getInfo().isLeader())
          .filter(raft -> isOfOwnTerm(raft, index))
          .ifPresent(raft -> recorder.committed(index, holders(raft.getRaftLog(), index)));
    }
  }

  private static boolean isOfOwnTerm(RaftServer.Division raft, long index) {
    TermIndex entry = raft.getRaftLog().getTermIndex(index);
    return entry != null && entry.getTerm() == raft.getInfo().getCurrentTerm();
  }

  private Set<String> holders(RaftLog log, long index) {
    Set<String> holders = new TreeSet<>();
    if (log.getFlushIndex() >= index) {
      holders.add(node);
    }
    for (FollowerInfo follower : followers.get()) {
      if (follower.getMatchIndex() >= index) {
        holders.add(follower.getId().toString());
      }
    }
    return holders;
  }
}
