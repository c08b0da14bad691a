package dev.holdfast.replica.ratis;

import dev.holdfast.contract.RepeatedWork;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Replaces Raft's connections to members that were unreachable.
///
/// The defect is that `GrpcServerProtocolClient` uses no keep-alive, and keeps a connection until
/// it fails. TCP doubles its pause each time it repeats a lost packet, so after a partition of one
/// minute the members could stay out of contact for another minute. This class probes the ports of
/// silent members, and replaces the connection as soon as a port can be reached again.
final class ConnectionRenewal implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(ConnectionRenewal.class);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(500);

  /// A follower counts as silent after this time, which spans several heartbeats.
  private static final Duration SILENCE = Duration.ofSeconds(2);

  /// The connection to a member is also replaced if the member accepts new connections but has been
  /// silent for this long. A firewall may have forgotten the old connection, or its handshake may
  /// never end. While this node knows no leader, all members count as silent.
  private static final Duration LOST = Duration.ofSeconds(20);

  private final RaftServer server;
  private final RaftServer.Division division;
  private final Supplier<List<FollowerInfo>> followers;
  private final Set<RaftPeerId> unreachable = new HashSet<>();
  private final Map<RaftPeerId, Long> renewedNanos = new HashMap<>();
  private final Thread thread;
  private long ledNanos = System.nanoTime();
  private long notLeaderNanos = System.nanoTime();
  private volatile boolean closed;

  /// @param followers returns the leader's view of its followers
  ConnectionRenewal(
      RaftServer server, RaftServer.Division division, Supplier<List<FollowerInfo>> followers) {
    this.server = server;
    this.division = division;
    this.followers = followers;
    this.thread =
        RepeatedWork.start("renewing connections of " + server.getId(), () -> !closed, this::poll);
  }

  private void poll() throws InterruptedException {
    Thread.sleep(POLL_INTERVAL);
    Map<RaftPeerId, Long> silent = silentMillis();
    unreachable.retainAll(others().stream().map(RaftPeer::getId).toList());
    for (RaftPeer peer : others()) {
      RaftPeerId id = peer.getId();
      if (silent.containsKey(id) || unreachable.contains(id)) {
        poll(peer, silent.getOrDefault(id, 0L));
      }
    }
  }

  private Collection<RaftPeer> others() {
    return division.getRaftConf().getAllPeers().stream()
        .filter(peer -> !peer.getId().equals(server.getId()))
        .toList();
  }

  /// The silent members, with the time since they last answered or this node last had a leader.
  private Map<RaftPeerId, Long> silentMillis() {
    if (!division.getInfo().isLeader()) {
      notLeaderNanos = System.nanoTime();
    }
    if (division.getInfo().isCandidate() || division.getInfo().getLeaderId() == null) {
      long millis = Duration.ofNanos(System.nanoTime() - ledNanos).toMillis();
      return others().stream().collect(Collectors.toMap(RaftPeer::getId, _ -> millis));
    }
    ledNanos = System.nanoTime();
    if (division.getInfo().isLeader()) {
      // A new leader in Ratis dates each follower's last answer back by one election timeout.
      long leadingMillis = Duration.ofNanos(System.nanoTime() - notLeaderNanos).toMillis();
      Map<RaftPeerId, Long> silent = new HashMap<>();
      for (FollowerInfo follower : followers.get()) {
        long millis = Math.min(leadingMillis, follower.getLastRpcResponseTime().elapsedTimeMs());
        if (millis > SILENCE.toMillis()) {
          silent.put(follower.getId(), millis);
        }
      }
      return silent;
    }
    return Map.of();
  }

  private void poll(RaftPeer peer, long silentMillis) {
    try (Socket probe = new Socket()) {
      probe.connect(address(peer.getAddress()), (int) CONNECT_TIMEOUT.toMillis());
    } catch (ConnectException refused) {
      // The machine answers, so it will also reset the old connection, and Ratis will notice that.
      return;
    } catch (IOException silent) {
      unreachable.add(peer.getId());
      return;
    }
    if (unreachable.remove(peer.getId())) {
      LOG.info("{} can be reached again; Raft gets a new connection to it", peer.getId());
      renew(peer.getId());
    } else if (silentMillis > LOST.toMillis() && !isRenewed(peer.getId())) {
      LOG.info("Raft gets a new connection to {}, because the old one may be lost", peer.getId());
      renew(peer.getId());
    }
  }

  private boolean isRenewed(RaftPeerId peer) {
    Long last = renewedNanos.get(peer);
    return last != null && System.nanoTime() - last < LOST.toNanos();
  }

  /// Ratis waits 3 s for the calls on the old connection to end, and another 3 s for those on the
  /// connection for heartbeats. They cannot end, and nothing is sent meanwhile. In an interrupted
  /// thread, Ratis skips the waits and cancels the calls.
  private void renew(RaftPeerId peer) {
    renewedNanos.put(peer, System.nanoTime());
    Thread.startVirtualThread(() -> {
      Thread.currentThread().interrupt();
      server
          .getServerRpc()
          .handleException(peer, new IOException("the connection was silent"), true);
    });
  }

  private static InetSocketAddress address(String text) {
    int colon = text.lastIndexOf(':');
    return new InetSocketAddress(
        text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)));
  }

  @Override
  public void close() {
    closed = true;
    thread.interrupt();
  }
}
