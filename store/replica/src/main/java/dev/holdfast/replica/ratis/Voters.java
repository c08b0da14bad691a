package dev.holdfast.replica.ratis;

import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftConfiguration;

/// The voting members, by id; while the members are being changed, those before the change too.
///
/// @param previous empty unless a change is under way
public record Voters(Set<String> current, Set<String> previous) {

  public static Voters of(RaftConfiguration configuration) {
    return new Voters(ids(configuration.getCurrentPeers()), ids(configuration.getPreviousPeers()));
  }

  private static Set<String> ids(Collection<RaftPeer> peers) {
    return peers.stream().map(peer -> peer.getId().toString()).collect(Collectors.toSet());
  }

  public Set<String> all() {
    Set<String> all = new TreeSet<>(current);
    all.addAll(previous);
    return all;
  }

  /// Whether the change that is under way adds or removes the voter `id`.
  boolean joinsOrLeaves(String id) {
    return !previous.isEmpty() && current.contains(id) != previous.contains(id);
  }

  /// Whether `nodes` are enough to elect a leader or to commit an entry. During a change of
  /// members, they must be a majority of both the old and the new voters.
  public boolean areMajority(Set<String> nodes) {
    return isMajority(nodes, current) && (previous.isEmpty() || isMajority(nodes, previous));
  }

  private static boolean isMajority(Set<String> nodes, Set<String> voters) {
    return voters.stream().filter(nodes::contains).count() > voters.size() / 2;
  }
}
