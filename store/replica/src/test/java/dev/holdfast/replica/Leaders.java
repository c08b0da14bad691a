package dev.holdfast.replica;

import static org.awaitility.Awaitility.await;

import dev.holdfast.replica.node.RatisReplica;
import dev.holdfast.testing.Elections;
import dev.holdfast.testing.TestTimeouts;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.server.RaftServer;

/// Gives replicas a leader without a wait for the election timeout.
public final class Leaders {

  private final List<RatisReplica> nodes;
  private int elections;

  private Leaders(Collection<RatisReplica> nodes) {
    this.nodes = List.copyOf(nodes);
  }

  /// The leader among `nodes`, which is elected if there is none.
  public static RatisReplica among(Collection<RatisReplica> nodes) {
    Leaders search = new Leaders(nodes);
    return search
        .findOrElect()
        .or(() ->
            await("a leader")
                .atMost(TestTimeouts.WAIT)
                .pollInterval(Duration.ofMillis(20))
                .until(search::findOrElect, Optional::isPresent))
        .orElseThrow();
  }

  /// The nodes stand in turn, because a node that lacks entries cannot win. Only one stands at a
  /// time, because a second candidate could depose the winner after the test has begun to use it.
  private Optional<RatisReplica> findOrElect() {
    if (nodes.stream().noneMatch(Leaders::standsOrLeads)) {
      RatisReplica next = nodes.get(elections++ % nodes.size());
      if (mayStand(next)) {
        Elections.expireTimeout(next.division());
      }
    }
    return nodes.stream()
        .filter(it -> it.standing().role() == ReplicaStatus.Role.LEADER)
        .findFirst();
  }

  private static boolean standsOrLeads(RatisReplica node) {
    var info = node.division().getInfo();
    return info.isAlive() && (info.isCandidate() || info.isLeader());
  }

  /// A node with timeouts of its own is left to them, because its test depends on them.
  private static boolean mayStand(RatisReplica node) {
    RaftServer.Division raft = node.division();
    return raft.getInfo().isAlive()
        && raft.properties().minRpcTimeoutMs() == TestTimeouts.ELECTION_MIN.toMillis()
        && node.members().configuration().isVoter(raft.getId().toString());
  }
}
