package dev.holdfast.replica;

import java.time.Duration;
import java.util.Optional;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;

/// A node's role in the cluster, as far as it knows.
///
/// @param leader id of the leader, where one is known
/// @param sinceLeader time since this node last had contact with a leader; at a leader, with a
///   majority, so a leader that is cut off notices
/// @param committedIndex the last log entry known here to be committed; applied entries lag behind
///   it while the node catches up
public record ReplicaStatus(
    String node,
    Role role,
    long term,
    Optional<String> leader,
    Duration sinceLeader,
    long committedIndex) {

  /// The node's role in its term.
  public enum Role {
    /// Leads, and has applied everything its predecessors committed.
    LEADER,
    /// Won the election, but is still catching up with its own log.
    LEADER_ELECT,
    FOLLOWER,
    CANDIDATE,
    /// Follows, and has no vote.
    LEARNER
  }

  public static ReplicaStatus of(String node, RaftServer.Division division, Duration sinceLeader) {
    DivisionInfo info = division.getInfo();
    return new ReplicaStatus(
        node,
        switch (info.getCurrentRole()) {
          case LEADER -> info.isLeaderReady() ? Role.LEADER : Role.LEADER_ELECT;
          case CANDIDATE -> Role.CANDIDATE;
          case LISTENER -> Role.LEARNER;
          case FOLLOWER, UNRECOGNIZED -> Role.FOLLOWER;
        },
        info.getCurrentTerm(),
        Optional.ofNullable(info.getLeaderId()).map(RaftPeerId::toString),
        sinceLeader,
        division.getRaftLog().getLastCommittedIndex());
  }

  /// The reason for callers that need the leader.
  public String whyItDoesNotLead() {
    return role == Role.LEADER_ELECT
        ? "%s was elected just now and is still catching up".formatted(node)
        : leader
            .filter(other -> !other.equals(node))
            .map(other -> "%s does not lead, %s does".formatted(node, other))
            .orElse("%s does not lead, and it knows of no leader".formatted(node));
  }
}
