package dev.holdfast.replica.ratis;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Detects that the leader's process has ended, long before an election timeout, and starts an
/// election at once.
///
/// When a process ends, its machine closes the call that sent entries and refuses connections to
/// its port. A leader that is paused, busy or cut off does neither, and is left to Raft's timeouts.
/// A leader that is alive but whose port refuses connections, for example behind a firewall, may
/// lose leadership to a node that a majority votes for. That is the only risk: Raft is safe
/// whenever a node stands for election, and [dev.holdfast.replica.ratis.RaftCallSerializer] ensures
/// that Ratis is too.
final class LeaderFailureDetector {

  private static final Logger LOG = LoggerFactory.getLogger(LeaderFailureDetector.class);

  /// How often in a row the port has to refuse.
  private static final int REFUSALS = 3;

  private static final Duration AFTER_REFUSAL = Duration.ofMillis(10);
  private static final Duration LOOK_EVERY = Duration.ofMillis(50);

  /// Far below the system's own connect timeout, which would look like a refusal.
  private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(250);

  /// So that a network which cuts and refuses without end does not cost one election after another.
  private static final Duration REST = Duration.ofSeconds(10);

  private final Supplier<Optional<RaftServer.Division>> division;
  private final AtomicLong newestCall = new AtomicLong();
  private long restsUntilNanos = System.nanoTime();

  LeaderFailureDetector(Supplier<Optional<RaftServer.Division>> division) {
    this.division = division;
  }

  /// Follows a call over which a leader begins to send entries.
  <Q> ServerCall.Listener<Q> follow(ServerCall.Listener<Q> entries) {
    long call = newestCall.incrementAndGet();
    return new SimpleForwardingServerCallListener<>(entries) {
      @Override
      public void onCancel() {
        super.onCancel();
        ended(call);
      }

      @Override
      public void onComplete() {
        super.onComplete();
        ended(call);
      }
    };
  }

  private void ended(long call) {
    if (isNewest(call)) {
      division
          .get()
          .ifPresent(raft -> Thread.ofVirtual().name("leader-loss").start(() -> look(raft, call)));
    }
  }

  private boolean isNewest(long call) {
    return newestCall.get() == call;
  }

  private synchronized void look(RaftServer.Division raft, long call) {
    Optional<RaftPeer> leader =
        Optional.ofNullable(raft.getInfo().getLeaderId()).map(id -> raft.getRaftConf().getPeer(id));
    try {
      if (leader.isPresent()
          && isGone(raft, leader.get(), call)
          && System.nanoTime() - restsUntilNanos >= 0) {
        succeed(raft, leader.get().getId());
      }
    } catch (IOException | RuntimeException failure) {
      LOG.warn(
          "This node could not stand for election early; the election timeouts decide", failure);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void succeed(RaftServer.Division raft, RaftPeerId leader)
      throws IOException, InterruptedException {
    TermIndex last = raft.getRaftLog().getLastEntryTermIndex();
    if (last != null) {
      CandidateChoice succession = new CandidateChoice(raft, leader, last);
      if (succession.isOurs()) {
        restsUntilNanos = System.nanoTime() + REST.toNanos();
        LOG.info("The leader's process, {}, has ended; this node stands for election", leader);
        succession.stand();
      }
    }
  }

  /// Whether the leader's port refuses connections. Checks until it does, or a leader answers
  /// again, or Raft has given this one up.
  private boolean isGone(RaftServer.Division raft, RaftPeer leader, long call)
      throws InterruptedException {
    int refusals = 0;
    while (isNewest(call) && follows(raft.getInfo(), leader.getId())) {
      refusals = refuses(leader.getAddress()) ? refusals + 1 : 0;
      if (refusals == REFUSALS) {
        return true;
      }
      Thread.sleep(refusals > 0 ? AFTER_REFUSAL : LOOK_EVERY);
    }
    return false;
  }

  private static boolean follows(DivisionInfo node, RaftPeerId leader) {
    return node.isAlive() && node.isFollower() && leader.equals(node.getLeaderId());
  }

  /// Whether the machine at `address` refuses the connection. No answer, or no route to it, is no
  /// refusal.
  static boolean refuses(String address) {
    int colon = address.lastIndexOf(':');
    InetSocketAddress port =
        new InetSocketAddress(
            address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
    try (Socket socket = new Socket()) {
      socket.connect(port, (int) CONNECT_TIMEOUT.toMillis());
      return false;
    } catch (ConnectException refused) {
      return true;
    } catch (IOException silent) {
      return false;
    }
  }
}
