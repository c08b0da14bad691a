package dev.holdfast.replica.ratis;

import dev.holdfast.replica.Members;
import dev.holdfast.replica.NotLeaderException;
import dev.holdfast.replica.OutcomeUnknownException;
import dev.holdfast.replica.ReplicaConfig;
import dev.holdfast.replica.membership.Configuration;
import dev.holdfast.replica.membership.Member;
import dev.holdfast.replica.membership.MemberHealth;
import dev.holdfast.replica.membership.MembershipChange;
import dev.holdfast.replica.membership.MembershipRefusedException;
import dev.holdfast.replica.membership.MembershipRules;
import dev.holdfast.replica.membership.Progress;
import dev.holdfast.replica.membership.RemovedNodes;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.protocol.exceptions.ReconfigurationInProgressException;
import org.apache.ratis.protocol.exceptions.ReconfigurationTimeoutException;
import org.apache.ratis.protocol.exceptions.TransferLeadershipException;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Changes the members through the Raft server of this process. Only one change runs at a time, and
/// each of its steps succeeds only if no other change has come in between.
public final class RatisMembers implements Members {

  private static final Logger LOG = LoggerFactory.getLogger(RatisMembers.class);

  private final ReplicaConfig config;
  private final RaftServer server;
  private final RaftServer.Division division;
  private final CommitNotifier commits;
  private final RatisInternals internals;
  private final RemovedNodes removed;
  private final ClientId client;
  private final Executor completions;
  private final AtomicLong calls = new AtomicLong();
  private final AtomicReference<Optional<UnderWay>> underWay =
      new AtomicReference<>(Optional.empty());

  private record UnderWay(MembershipChange change, CompletableFuture<Configuration> made) {}

  /// @param completions runs what follows a reply: Ratis replies while it holds a lock that the
  ///   next request needs
  RatisMembers(
      ReplicaConfig config,
      RaftServer server,
      RaftServer.Division division,
      CommitNotifier commits,
      RatisInternals internals,
      RemovedNodes removed,
      ClientId client,
      Executor completions) {
    this.config = config;
    this.server = server;
    this.division = division;
    this.commits = commits;
    this.internals = internals;
    this.removed = removed;
    this.client = client;
    this.completions = completions;
  }

  @Override
  public Configuration configuration() {
    return RaftPeers.configuration(division.getRaftConf());
  }

  @Override
  public RemovedNodes removed() {
    return removed;
  }

  @Override
  public List<Progress> progress() {
    if (!division.getInfo().isLeader()) {
      return List.of();
    }
    long last = division.getRaftLog().getNextIndex() - 1;
    return commits.followers().stream().map(follower -> progress(follower, last)).toList();
  }

  private static Progress progress(FollowerInfo follower, long last) {
    long match = follower.getMatchIndex();
    // FollowerInfo has no flag for a follower that has never answered. Ratis initialises these two
    // times with the same value, and they differ after the first answer.
    boolean heard =
        !follower.getLastRpcResponseTime().equals(follower.getLastRespondedAppendEntriesSendTime());
    return new Progress(
        follower.getId().toString(),
        heard,
        match,
        Math.max(0, last - match),
        Duration.ofMillis(follower.getLastRpcResponseTime().elapsedTimeMs()));
  }

  private MemberHealth health() {
    return new MemberHealth(config.node(), config.timing().electionMax(), progress());
  }

  @Override
  public CompletableFuture<Configuration> change(
      MembershipChange change, Optional<Long> expectedVersion) {
    try {
      requireLead();
      Optional<UnderWay> same = underWay.get().filter(it -> it.change().equals(change));
      if (same.isPresent()) {
        return same.get().made();
      }
      Configuration now = filledIn(committed());
      if (MembershipRules.isMade(change, now)) {
        return CompletableFuture.completedFuture(now);
      }
      List<Configuration> steps = new MembershipRules(now, health()).steps(change, expectedVersion);
      return change instanceof MembershipChange.Remove remove && remove.id().equals(config.node())
          ? leadElsewhere()
          : alone(change, () -> present(change).thenCompose(_ -> walk(steps)));
    } catch (RuntimeException refused) {
      return CompletableFuture.failedFuture(refused);
    }
  }

  private void requireLead() {
    if (!division.getInfo().isLeaderReady()) {
      throw new NotLeaderException("%s does not lead".formatted(config.node()));
    }
  }

  /// The newest members, if they are committed. A later leader can take back any others, so they do
  /// not show that a change has been made.
  private Configuration committed() {
    RaftConfiguration newest = division.getRaftConf();
    if (!newest.getPreviousPeers().isEmpty()
        || newest.getLogEntryIndex() > division.getRaftLog().getLastCommittedIndex()) {
      throw new NotLeaderException("the previous change of the members is not committed yet");
    }
    return RaftPeers.configuration(newest);
  }

  /// Completes when the new member can be reached.
  private CompletableFuture<Void> present(MembershipChange change) {
    return change instanceof MembershipChange.Add add
        ? CompletableFuture.runAsync(() -> ReachabilityCheck.at(add.member()), completions)
        : CompletableFuture.completedFuture(null);
  }

  /// A cluster that was formed by an older version stores only the Raft addresses; the others are
  /// in each node's configuration file.
  private Configuration filledIn(Configuration known) {
    return known.filledIn(config.members());
  }

  /// A leader does not remove itself: Ratis would close it before its followers have the change.
  private CompletableFuture<Configuration> leadElsewhere() {
    return transfer(Optional.empty(), config.timing().submit())
        .thenApply(successor -> {
          throw new NotLeaderException(
              "%s was the leader, and has transferred leadership to %s, which can remove it"
                  .formatted(config.node(), successor));
        });
  }

  /// Runs the `steps` of `change`, unless another change is under way. A second call for the same
  /// change waits for the first one.
  private CompletableFuture<Configuration> alone(
      MembershipChange change, Supplier<CompletableFuture<Configuration>> steps) {
    CompletableFuture<Configuration> made = new CompletableFuture<>();
    Optional<UnderWay> other =
        underWay.getAndUpdate(
            now -> now.isPresent() ? now : Optional.of(new UnderWay(change, made)));
    if (other.isPresent()) {
      return other
          .filter(it -> it.change().equals(change))
          .map(UnderWay::made)
          .orElseGet(() -> CompletableFuture.failedFuture(changeUnderWay()));
    }
    try {
      steps
          .get()
          .whenComplete((configuration, failure) -> {
            underWay.set(Optional.empty());
            if (failure == null) {
              made.complete(configuration);
            } else {
              made.completeExceptionally(unwrapped(failure));
            }
          });
    } catch (RuntimeException failure) {
      underWay.set(Optional.empty());
      made.completeExceptionally(failure);
    }
    return made;
  }

  private static Throwable unwrapped(Throwable failure) {
    return failure instanceof CompletionException wrapped && wrapped.getCause() != null
        ? wrapped.getCause()
        : failure;
  }

  private static MembershipRefusedException changeUnderWay() {
    return new MembershipRefusedException(
        "change-under-way",
        "cluster",
        "1 change at a time",
        "1, and 1 more",
        "another membership change is in progress; see 'cluster status', and try again when it is"
            + " done");
  }

  private CompletableFuture<Configuration> walk(List<Configuration> steps) {
    CompletableFuture<Configuration> walked = step(steps.getFirst());
    for (Configuration next : steps.subList(1, steps.size())) {
      walked = walked.thenCompose(_ -> step(next));
    }
    return walked;
  }

  /// Changes the members from the current configuration to `next`.
  public CompletableFuture<Configuration> step(Configuration next) {
    RaftConfiguration now = division.getRaftConf();
    keepAppenders(now);
    SetConfigurationRequest request =
        new SetConfigurationRequest(
            client,
            server.getId(),
            division.getGroup().getGroupId(),
            calls.incrementAndGet(),
            SetConfigurationRequest.Arguments.newBuilder()
                .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
                .setServersInCurrentConf(List.copyOf(now.getAllPeers(RaftPeerRole.FOLLOWER)))
                .setListenersInCurrentConf(List.copyOf(now.getAllPeers(RaftPeerRole.LISTENER)))
                .setServersInNewConf(voters(next, now))
                .setListenersInNewConf(RaftPeers.learners(next))
                .build());
    LOG.info("Changing the members to configuration {}: {}", next.version(), next);
    try {
      return server
          .setConfigurationAsync(request)
          .handleAsync(
              (reply, failure) -> {
                if (failure == null && reply.isSuccess()) {
                  return next;
                }
                throw explained(
                    failure == null ? reply.getException() : failure, newcomers(next, now));
              },
              completions);
    } catch (IOException e) {
      return CompletableFuture.failedFuture(explained(e, newcomers(next, now)));
    }
  }

  /// Ratis treats a learner as a newcomer for as long as the leader that added it leads. If another
  /// newcomer then fails to catch up, Ratis would stop sending entries to both.
  private void keepAppenders(RaftConfiguration now) {
    commits.followers().stream()
        .filter(it -> now.getPeer(it.getId(), RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER) != null)
        .forEach(internals::markCaughtUp);
  }

  /// The voters of `next`, all with the same priority.
  ///
  /// Ratis reports success without logging a configuration whose ids and priorities are unchanged.
  /// The removal of a node in the middle of its promotion changes no id, so it raises the priority.
  private static List<RaftPeer> voters(Configuration next, RaftConfiguration now) {
    boolean endsPromotion =
        RaftPeers.configuration(now)
            .promoting()
            .filter(it -> next.removed().contains(it.id()))
            .isPresent();
    int priority = now.getCurrentPeers().iterator().next().getPriority() + (endsPromotion ? 1 : 0);
    return RaftPeers.voters(next).stream()
        .map(voter -> RaftPeer.newBuilder(voter).setPriority(priority).build())
        .toList();
  }

  /// The members that Raft does not send anything to yet.
  private static String newcomers(Configuration next, RaftConfiguration now) {
    Configuration before = RaftPeers.configuration(now);
    return next.members().keySet().stream()
        .filter(id -> !before.isVoter(id) && !before.learners().containsKey(id))
        .collect(Collectors.joining(", "));
  }

  private RuntimeException explained(Throwable failure, String newcomers) {
    return switch (failure) {
      case CompletionException wrapped when wrapped.getCause() != null ->
          explained(wrapped.getCause(), newcomers);
      case ReconfigurationInProgressException _ -> changeUnderWay();
      case ReconfigurationTimeoutException _ ->
          new MembershipRefusedException(
              "not-heard-of",
              newcomers,
              "an answer within %d ms".formatted(config.timing().newcomer().toMillis()),
              "none",
              ("%s did not answer at its Raft address for %d ms, and nothing was changed; check that it runs with 'join: true', belongs to this cluster, and can be reached")
                  .formatted(newcomers, config.timing().newcomer().toMillis()));
      default ->
          new OutcomeUnknownException(
              "the change of the members may have happened or not: %s; see 'cluster status'"
                  .formatted(RaftFailures.sentence(failure)));
    };
  }

  @Override
  public CompletableFuture<String> transfer(Optional<String> successor, Duration timeout) {
    try {
      requireLead();
      Configuration now = configuration();
      if (successor.filter(config.node()::equals).isPresent()) {
        return CompletableFuture.completedFuture(config.node());
      }
      String next = new MembershipRules(now, health()).successor(successor);
      LOG.info("Transferring leadership to {}", next);
      return server
          .transferLeadershipAsync(
              new TransferLeadershipRequest(
                  client,
                  server.getId(),
                  division.getGroup().getGroupId(),
                  calls.incrementAndGet(),
                  RaftPeerId.valueOf(next),
                  timeout.toMillis()))
          .thenApplyAsync(reply -> took(next, timeout, reply), completions);
    } catch (IOException e) {
      return CompletableFuture.failedFuture(
          new NotLeaderException("leadership was not transferred: " + RaftFailures.sentence(e)));
    } catch (RuntimeException refused) {
      return CompletableFuture.failedFuture(refused);
    }
  }

  private String took(String next, Duration timeout, RaftClientReply reply) {
    if (reply.isSuccess()) {
      return next;
    }
    if (reply.getException() instanceof TransferLeadershipException) {
      throw new MembershipRefusedException(
          "not-taken-over",
          next,
          "%d ms".formatted(timeout.toMillis()),
          "no election won",
          "%s did not become leader within %d ms; the leader is unchanged, or another member was elected"
              .formatted(next, timeout.toMillis()));
    }
    throw new NotLeaderException(
        "leadership was not transferred: " + RaftFailures.sentence(reply.getException()));
  }

  /// Checks that a new member's port answers, before the members change. Raft would wait for the
  /// member longer than most callers do, and they would not learn the outcome.
  private static final class ReachabilityCheck {

    /// Enough for a node that was started a moment ago, and less than callers wait.
    private static final Duration TIMEOUT = Duration.ofSeconds(4);

    private static final Duration PAUSE = Duration.ofMillis(100);

    private ReachabilityCheck() {}

    /// Returns when the member's Raft address accepts a connection.
    ///
    /// @throws MembershipRefusedException if it does not
    static void at(Member member) {
      long deadline = System.nanoTime() + TIMEOUT.toNanos();
      while (true) {
        long left = deadline - System.nanoTime();
        try (Socket socket = new Socket()) {
          InetSocketAddress address = member.raftAddress();
          socket.connect(
              new InetSocketAddress(address.getHostString(), address.getPort()),
              Math.max(1, (int) Duration.ofNanos(left).toMillis()));
          return;
        } catch (IOException silent) {
          if (left <= PAUSE.toNanos() || !slept()) {
            throw nobody(member, silent);
          }
        }
      }
    }

    private static boolean slept() {
      try {
        Thread.sleep(PAUSE);
        return true;
      } catch (InterruptedException closing) {
        Thread.currentThread().interrupt();
        return false;
      }
    }

    private static MembershipRefusedException nobody(Member member, IOException silent) {
      return new MembershipRefusedException(
          "not-heard-of",
          member.id(),
          "an answer within %d ms".formatted(TIMEOUT.toMillis()),
          "none",
          "%s cannot be reached at its Raft address %s (%s), and nothing was changed; start it first, with 'join: true'"
              .formatted(member.id(), member.raft(), silent.getMessage()));
    }
  }
}
