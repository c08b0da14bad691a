package dev.holdfast.replica.ratis;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Detects that the leader's process has ended, and starts an election at once.
///
/// The defect is that Ratis' `FollowerState` waits for a whole election timeout even if the
/// leader's connection has been closed. When a process ends, its machine closes the call that sent
/// the entries, and refuses connections to its port. This class acts only if both happen. A leader
/// that is paused, busy or cut off causes neither, and is left to the election timeouts.
///
/// The only risk is that a live leader whose port refuses connections, for example behind a
/// firewall, is replaced without need. Raft is safe whenever a node starts an election, and
/// [RaftCallSerializer] ensures that Ratis is safe too.
final class LeaderFailureDetector {

  private static final Logger LOG = LoggerFactory.getLogger(LeaderFailureDetector.class);

  /// How often in a row the port has to refuse.
  private static final int REFUSALS = 3;

  private static final Duration AFTER_REFUSAL = Duration.ofMillis(10);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  /// Far below the system's own connect timeout, which would look like a refusal.
  private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(250);

  /// The least time between two early elections. Without it, a network that keeps cutting and
  /// refusing connections would cause one election after another.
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
          .ifPresent(raft -> Thread.ofVirtual().name("leader-loss").start(() -> poll(raft, call)));
    }
  }

  private boolean isNewest(long call) {
    return newestCall.get() == call;
  }

  private synchronized void poll(RaftServer.Division raft, long call) {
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

  /// Probes the leader's port until it refuses connections, and then returns true. Returns false as
  /// soon as a leader sends entries again, or this node no longer follows `leader`.
  private boolean isGone(RaftServer.Division raft, RaftPeer leader, long call)
      throws InterruptedException {
    int refusals = 0;
    while (isNewest(call) && follows(raft.getInfo(), leader.getId())) {
      refusals = refuses(leader.getAddress()) ? refusals + 1 : 0;
      if (refusals == REFUSALS) {
        return true;
      }
      Thread.sleep(refusals > 0 ? AFTER_REFUSAL : POLL_INTERVAL);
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

  /// Decides which node starts the election when the leader's process has ended.
  ///
  /// All remaining voters notice the failure at the same moment. If they all became candidates, the
  /// votes could split, and a candidate that lacks an entry would be refused. Both cases cost an
  /// election timeout. So only the voter with the longest log becomes a candidate, and among equal
  /// logs the one with the lowest id. If that voter does not act, the election timeouts of the
  /// others apply.
  ///
  /// @param last the end of this node's log
  private record CandidateChoice(RaftServer.Division division, RaftPeerId leader, TermIndex last) {

    /// A voter that takes longer would be of no help in an election.
    private static final Duration TIMEOUT = Duration.ofMillis(500);

    /// A voter and the end of its log.
    private record Voter(String id, TermIndex last) {
      static final Comparator<Voter> ORDER =
          Comparator.comparing(Voter::last).reversed().thenComparing(Voter::id);

      static Voter of(RequestVoteReplyProto reply) {
        return new Voter(
            RaftPeerId.valueOf(reply.getServerReply().getReplyId()).toString(),
            TermIndex.valueOf(reply.getLastEntry()));
      }
    }

    /// Whether this node should stand: a majority of the remaining voters answers, and none of them
    /// precedes it.
    boolean isOurs() throws InterruptedException {
      Voters voters = Voters.of(division.getRaftConf());
      Voter self = new Voter(division.getId().toString(), last);
      Set<String> left = new TreeSet<>(Set.of(self.id()));
      for (Voter other : ask(voters)) {
        if (Voter.ORDER.compare(other, self) < 0) {
          return false;
        }
        left.add(other.id());
      }
      return voters.areMajority(left);
    }

    private List<Voter> ask(Voters voters) throws InterruptedException {
      List<Callable<RequestVoteReplyProto>> questions =
          voters.all().stream()
              .map(RaftPeerId::valueOf)
              .filter(voter -> !voter.equals(division.getId()) && !voter.equals(leader))
              .<Callable<RequestVoteReplyProto>>map(voter -> () -> ask(voter))
              .toList();
      try (ExecutorService each = Executors.newVirtualThreadPerTaskExecutor()) {
        return each.invokeAll(questions, TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).stream()
            .filter(answer -> answer.state() == Future.State.SUCCESS)
            .map(Future::resultNow)
            // A voter with a later term has seen another candidate.
            .filter(reply -> reply.getTerm() <= last.getTerm())
            .map(Voter::of)
            .toList();
      }
    }

    /// Sends Raft's pre-vote request, only because the reply contains the end of the voter's log.
    /// The request changes nothing at the voter, which most likely refuses it because it still has
    /// a leader.
    private RequestVoteReplyProto ask(RaftPeerId voter) throws IOException {
      return division
          .getRaftServer()
          .getServerRpc()
          .requestVote(
              RequestVoteRequestProto.newBuilder()
                  .setServerRequest(
                      ClientProtoUtils.toRaftRpcRequestProtoBuilder(division.getMemberId(), voter))
                  .setCandidateTerm(last.getTerm())
                  .setCandidateLastEntry(last.toProto())
                  .setPreVote(true)
                  .build());
    }

    /// Makes this node a candidate, as if the leader had asked it to take over. Raft refuses if the
    /// node already follows another leader, knows of a later term, has no vote, or has no entry of
    /// that leader's term.
    void stand() throws IOException {
      RaftGroupMemberId asking =
          RaftGroupMemberId.valueOf(leader, division.getMemberId().getGroupId());
      division
          .getRaftServer()
          .startLeaderElection(
              StartLeaderElectionRequestProto.newBuilder()
                  .setServerRequest(
                      ClientProtoUtils.toRaftRpcRequestProtoBuilder(asking, division.getId()))
                  .setLeaderLastEntry(last.toProto())
                  .build());
    }
  }
}
