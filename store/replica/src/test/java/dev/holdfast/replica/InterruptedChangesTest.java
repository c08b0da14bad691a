package dev.holdfast.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.replica.membership.Configuration;
import dev.holdfast.replica.membership.MembershipChange;
import dev.holdfast.replica.membership.MembershipRefusedException;
import dev.holdfast.replica.node.RatisReplica;
import dev.holdfast.replica.ratis.Voters;
import dev.holdfast.replica.storage.StorageException;
import dev.holdfast.testing.TestSize;
import dev.holdfast.testing.TestTimeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/// A fault after any log entry of a change of the members leaves a cluster that elects a leader,
/// and repeating the calls finishes the work.
///
/// Each case replaces one of three real nodes. That takes eight entries: two to add the new node,
/// four to promote it, and two to remove the old one. The first entry of each pair has the old and
/// the new members, and the second one only the new members. The nodes drop all later entries until
/// the fault has happened.
@Tag("long")
class InterruptedChangesTest {

  private static final String ON_APPEND = "RaftServerImpl.appendEntries";
  private static final Pattern VERSION = Pattern.compile("version=(\\d+)");
  private static final int ENTRIES = 8;

  /// These cases are about the elections that the nodes begin by themselves, so they need timeouts
  /// that expire. They accept a change of the leader at any moment.
  private static final ReplicaConfig.Timing TIMING =
      new ReplicaConfig.Timing(
          Duration.ofMillis(1500), Duration.ofSeconds(3), Duration.ofSeconds(10));

  /// Several election timeouts.
  private static final Duration PAUSE = TIMING.electionMax().multipliedBy(3);

  private enum Order {
    PROMOTE_FIRST,
    REMOVE_FIRST
  }

  private enum Old {
    DEAD,
    ALIVE
  }

  /// The nodes that receive the entry from the leader.
  private enum Reach {
    ALL,
    CHANGED_NODE
  }

  private enum Fault {
    /// The leader stops. If the others are a majority, they must elect a leader without it.
    ELECTION,
    /// A follower takes no step of Raft for several election timeouts.
    PAUSE,
    /// All nodes stop, and start again.
    RESTART
  }

  private record Case(Order order, Old old, int entry, Reach reach, Fault fault) {
    boolean interruptsRemoval() {
      return order == Order.PROMOTE_FIRST ? entry > 6 : entry == 3 || entry == 4;
    }

    /// Both orders begin with the same entries. A dead node receives nothing, and a node that
    /// leaves the voters or the learners does not receive the second entry of that pair.
    boolean isDistinct() {
      boolean leavesLearners = entry == (order == Order.PROMOTE_FIRST ? 4 : 6);
      boolean receives = interruptsRemoval() ? old == Old.ALIVE && entry % 2 == 1 : !leavesLearners;
      return (entry > 2 || order == Order.PROMOTE_FIRST) && (reach == Reach.ALL || receives);
    }
  }

  private static final List<Case> DECISIVE =
      List.of(
          // The next leader inherits an appender for the learner.
          new Case(Order.PROMOTE_FIRST, Old.DEAD, 3, Reach.CHANGED_NODE, Fault.PAUSE),
          // The newcomer must vote while Ratis treats it as a learner, and after a restart.
          new Case(Order.PROMOTE_FIRST, Old.DEAD, 5, Reach.CHANGED_NODE, Fault.PAUSE),
          new Case(Order.PROMOTE_FIRST, Old.DEAD, 5, Reach.CHANGED_NODE, Fault.RESTART),
          // The leaving node has the longest log. It must keep running, and break the tie.
          new Case(Order.PROMOTE_FIRST, Old.ALIVE, 7, Reach.CHANGED_NODE, Fault.ELECTION));

  @TempDir Path directory;

  /// The number of the last entry that a node accepts. Node ids are unique across the cases.
  private final Map<String, Integer> limits = new ConcurrentHashMap<>();

  /// The cases mostly wait for timeouts, so several run at once.
  private final ExecutorService runs = Executors.newFixedThreadPool(TestSize.choose(2, 4));

  @BeforeEach
  void dropLaterEntries() {
    CodeInjectionForTesting.put(
        ON_APPEND,
        (node, _, arguments) -> {
          int limit = limits.getOrDefault(node.toString(), ENTRIES);
          if (((AppendEntriesRequestProto) arguments[1])
              .getEntriesList().stream()
                  .anyMatch(entry -> entry.hasConfigurationEntry() && number(entry) > limit)) {
            throw new IllegalStateException("the test drops this message");
          }
          return true;
        });
  }

  @AfterEach
  void stop() {
    runs.close();
    CodeInjectionForTesting.remove(ON_APPEND);
  }

  @TestFactory
  List<DynamicTest> repeatingTheCallsFinishesAnInterruptedReplacement() {
    List<DynamicTest> tests = new ArrayList<>();
    for (Case each : TestSize.choose(DECISIVE, allCases())) {
      String name = "case" + tests.size();
      Future<?> run =
          runs.submit(() -> {
            List<String> nodes = List.of(name + "a", name + "b", name + "c");
            try (Cluster cluster = Cluster.unstarted(directory, nodes)) {
              nodes.forEach(node -> cluster.start(node, config -> config.with(TIMING)));
              new Run(each, cluster, name + "d").run();
            }
          });
      tests.add(DynamicTest.dynamicTest(name + ": " + each, run::get));
    }
    return tests;
  }

  private static List<Case> allCases() {
    List<Case> cases = new ArrayList<>();
    for (Order order : Order.values()) {
      for (Old old : Old.values()) {
        for (int entry = 1; entry <= ENTRIES; entry++) {
          for (Fault fault : Fault.values()) {
            cases.add(new Case(order, old, entry, Reach.ALL, fault));
            cases.add(new Case(order, old, entry, Reach.CHANGED_NODE, fault));
          }
        }
      }
    }
    return cases.stream().filter(Case::isDistinct).toList();
  }

  /// The place of a configuration among the eight entries; 0 for the first members.
  private static int number(LogEntryProto entry) {
    RaftConfigurationProto members = entry.getConfigurationEntry();
    String version =
        VERSION
            .matcher(members.getPeers(0).getAdminAddress())
            .results()
            .findFirst()
            .orElseThrow()
            .group(1);
    return 2 * (Integer.parseInt(version) - 1) - (members.getOldPeersCount() > 0 ? 1 : 0);
  }

  private static int number(RatisReplica node) {
    return number(LogProtoUtils.toLogEntryProto(node.division().getRaftConf(), 0L, 0));
  }

  private static String id(RatisReplica node) {
    return node.division().getId().toString();
  }

  private final class Run {

    private final Case given;
    private final Cluster cluster;
    private final String newcomer;
    private final String old;
    private final String follower;
    private CompletableFuture<Configuration> call;

    Run(Case given, Cluster cluster, String newcomer) {
      this.given = given;
      this.cluster = cluster;
      this.newcomer = newcomer;
      List<String> followers = cluster.followers();
      old = followers.getFirst();
      follower = followers.getLast();
    }

    void run() {
      waitFor("a write", () -> cluster.submit(Story.createZone(Story.ZONE)) != null);
      var written = cluster.hashes();
      cluster.join(newcomer, config -> config.with(TIMING));
      if (given.old() == Old.DEAD) {
        cluster.stop(old);
      }

      advanceToEntry();
      switch (given.fault()) {
        case ELECTION -> stopLeader();
        case PAUSE -> pauseFollower();
        case RESTART -> restartAll();
      }
      changes().forEach(change -> repeat(change, () -> false));

      if (cluster.node(old) != null) {
        waitFor("the stop of the old node", () -> !cluster.halts.isEmpty());
        cluster.stop(old);
      }
      assertThat(cluster.hashes()).isEqualTo(written);
      for (RatisReplica node : cluster.all()) {
        waitFor(
            "the new voters at " + id(node),
            () -> node.members().configuration().voters().keySet().equals(running()));
      }
      waitFor("a write", () -> cluster.submit(Story.put(Story.endpoint(1), 1)) != null);
      assertThat(cluster.halts)
          .isSubsetOf(old + ": the cluster has removed this node, which is no member any more");
    }

    private List<MembershipChange> changes() {
      var add = new MembershipChange.Add(cluster.member(newcomer));
      var promote = new MembershipChange.Promote(newcomer);
      var remove = new MembershipChange.Remove(old);
      return given.order() == Order.PROMOTE_FIRST
          ? List.of(add, promote, remove)
          : List.of(add, remove, promote);
    }

    private void advanceToEntry() {
      String changed = given.interruptsRemoval() ? old : newcomer;
      for (String node : running()) {
        boolean receives = given.reach() == Reach.ALL || node.equals(changed);
        limits.put(node, receives ? given.entry() : given.entry() - 1);
      }
      for (MembershipChange change : changes()) {
        if (!isLogged()) {
          repeat(change, this::isLogged);
        }
      }
      // A slow node can miss the entry, because a message may also contain the next one.
      RatisReplica receiver = cluster.node(given.reach() == Reach.ALL ? follower : changed);
      long end = System.nanoTime() + PAUSE.toNanos();
      waitFor("the entry", () -> number(receiver) >= given.entry() || System.nanoTime() > end);
    }

    private boolean isLogged() {
      return cluster.all().stream().anyMatch(node -> number(node) >= given.entry());
    }

    /// Repeats a call until it succeeds or `enough` holds. A new leader refuses some changes until
    /// the members have answered it.
    private void repeat(MembershipChange change, Callable<Boolean> enough) {
      call = CompletableFuture.failedFuture(new NotLeaderException("not called yet"));
      waitFor(
          change.toString(),
          () -> {
            if (enough.call() || call.state() == Future.State.SUCCESS) {
              return true;
            }
            if (call.isCompletedExceptionally()) {
              assertThat(call.exceptionNow())
                  .isInstanceOfAny(
                      NotLeaderException.class,
                      OutcomeUnknownException.class,
                      MembershipRefusedException.class);
              leader().ifPresent(node -> call = node.members().change(change, Optional.empty()));
            }
            return false;
          });
    }

    private void stopLeader() {
      String stopped = leader().map(InterruptedChangesTest::id).orElse(follower);
      cluster.stop(stopped);
      limits.keySet().removeAll(running());
      waitFor(
          "an election",
          () ->
              !hasMajority()
                  || leader().filter(it -> it.division().getInfo().isLeaderReady()).isPresent());
      start(stopped);
    }

    private boolean hasMajority() {
      return cluster.all().stream()
          .allMatch(node -> Voters.of(node.division().getRaftConf()).areMajority(running()));
    }

    /// Ratis takes this monitor for every message and every timeout.
    private void pauseFollower() {
      synchronized (cluster.node(follower).division()) {
        long end = System.nanoTime() + PAUSE.toNanos();
        waitFor("the end of the pause", () -> System.nanoTime() > end);
        limits.keySet().removeAll(running());
      }
    }

    private void restartAll() {
      Set<String> nodes = running();
      cluster.close();
      nodes.forEach(this::start);
    }

    private void start(String node) {
      limits.remove(node);
      try {
        cluster.start(
            node,
            config -> config.with(TIMING).mayInitialise(false).joining(node.equals(newcomer)));
      } catch (StorageException refused) {
        assertThat(refused).hasMessageContaining("node '%s' was removed", old);
      }
    }

    private Optional<RatisReplica> leader() {
      return cluster.all().stream()
          .filter(node -> node.division().getInfo().isLeader())
          .findFirst();
    }

    private Set<String> running() {
      return cluster.all().stream().map(InterruptedChangesTest::id).collect(Collectors.toSet());
    }

    private void waitFor(String what, Callable<Boolean> condition) {
      await("%s in %s".formatted(what, given))
          .atMost(TestTimeouts.WAIT)
          .pollInterval(Duration.ofMillis(50))
          .dontCatchUncaughtExceptions()
          .ignoreExceptionsMatching(
              failure -> failure.getCause() instanceof OutcomeUnknownException)
          .until(condition);
    }
  }
}
