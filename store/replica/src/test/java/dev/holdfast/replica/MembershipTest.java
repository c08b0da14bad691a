package dev.holdfast.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.replica.membership.Configuration;
import dev.holdfast.replica.membership.MembershipChange;
import dev.holdfast.replica.membership.MembershipRefusedException;
import dev.holdfast.replica.membership.Progress;
import dev.holdfast.replica.storage.StorageException;
import dev.holdfast.testing.TestTimeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.TimeDuration;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Members are added and removed one at a time, learners first. A failure in between leaves a
/// cluster that has a leader and can continue.
@Tag("thorough")
class MembershipTest {

  @TempDir Path directory;
  private Cluster cluster;

  @BeforeEach
  void start() {
    cluster = Cluster.startThree(directory, Cluster.SMALL);
    cluster.submit(Story.createZone(Story.ZONE));
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private Members leading() {
    return cluster.node(cluster.leader()).members();
  }

  private static void assertRefused(String rule, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOf(CompletionException.class)
        .cause()
        .isInstanceOfSatisfying(
            MembershipRefusedException.class,
            refused -> assertThat(refused.rule()).isEqualTo(rule));
  }

  private void put(int from, int to) {
    for (int i = from; i < to; i++) {
      cluster.submit(Story.put(Story.endpoint(i), i));
    }
  }

  @Test
  void aNewMemberReplacesARemovedOne() throws Exception {
    put(0, 60);
    cluster.join("n4");

    Configuration learning = cluster.change(new MembershipChange.Add(cluster.member("n4")));
    assertThat(learning.learners().keySet()).containsExactly("n4");
    assertThat(learning.voters().keySet()).containsExactly("n1", "n2", "n3");
    assertThat(cluster.hashes()).as("the learner holds what the others hold").hasSize(1);
    assertThat(cluster.node("n4").standing().role()).isEqualTo(ReplicaStatus.Role.LEARNER);
    assertThat(cluster.change(new MembershipChange.Add(cluster.member("n4")))).isEqualTo(learning);
    assertRefused(
        "not-a-voter", () -> leading().transfer(Optional.of("n4"), TestTimeouts.WAIT).join());
    assertRefused(
        "configuration-changed",
        () -> leading().change(new MembershipChange.Promote("n4"), Optional.of(1L)).join());

    Configuration voting = cluster.change(new MembershipChange.Promote("n4"), Optional.of(2L));
    assertThat(voting.voters().keySet()).containsExactly("n1", "n2", "n3", "n4");
    assertThat(voting.learners()).isEmpty();
    assertThat(cluster.change(new MembershipChange.Promote("n4"))).isEqualTo(voting);
    put(60, 70);
    assertThat(cluster.hashes()).hasSize(1);

    String old = cluster.leader();
    Configuration without = cluster.change(new MembershipChange.Remove(old));
    assertThat(without.voters().keySet()).hasSize(3).contains("n4").doesNotContain(old);
    assertThat(without.removed()).containsExactly(old);
    await()
        .atMost(TestTimeouts.WAIT)
        .untilAsserted(() ->
            assertThat(cluster.halts)
                .contains(
                    old + ": the cluster has removed this node, which is no member any more"));
    cluster.stop(old);
    assertThatThrownBy(() -> cluster.start(old))
        .isInstanceOf(StorageException.class)
        .hasMessageContaining("node '%s' was removed from cluster 'test'", old);
    assertRefused(
        "member-was-removed",
        () ->
            leading()
                .change(new MembershipChange.Add(cluster.member(old)), Optional.empty())
                .join());
    put(70, 80);

    restartAllWithoutRaftMetaConf();
    put(80, 90);
    assertThat(leading().configuration()).isEqualTo(without);
    assertThat(cluster.hashes()).hasSize(1);
  }

  /// The first snapshot of a new node can be from before it was added.
  @Test
  void aNewNodeStartsAgainIfItOnlyKnowsTheMembersBefore() throws Exception {
    cluster.join("n4");
    cluster.stop("n4");
    Files.copy(
        cluster.directory("n1").resolve("members"),
        cluster.directory("n4").resolve("members"),
        StandardCopyOption.REPLACE_EXISTING);

    cluster.join("n4");

    Configuration learning = cluster.change(new MembershipChange.Add(cluster.member("n4")));
    assertThat(learning.learners().keySet()).containsExactly("n4");
    assertThat(cluster.hashes()).hasSize(1);
  }

  /// Nodes start with the members of their first start in their configuration, and Ratis may have
  /// lost its own file.
  private void restartAllWithoutRaftMetaConf() throws Exception {
    Set<String> members = Set.copyOf(leading().configuration().voters().keySet());
    cluster.close();
    for (String node : members) {
      try (Stream<Path> files = Files.walk(cluster.directory(node))) {
        for (Path file : files.filter(it -> it.endsWith("raft-meta.conf")).toList()) {
          Files.delete(file);
        }
      }
    }
    members.forEach(cluster::start);
  }

  @Test
  void transfersLeadershipInAnIdleCluster() {
    for (int round = 0; round < 3; round++) {
      String before = cluster.leader();
      String wanted = cluster.followers().get(round % 2);

      assertThat(leading().transfer(Optional.of(wanted), TestTimeouts.WAIT).join())
          .isEqualTo(wanted);

      await().atMost(TestTimeouts.WAIT).until(() -> cluster.leader().equals(wanted));
      assertThat(before).isNotEqualTo(wanted);
    }
    put(0, 1);
    assertThat(cluster.halts).isEmpty();
  }

  @Test
  void anInterruptedPromotionCanBeFinishedAtTheNextLeader() {
    cluster.join("n4");
    Configuration learning = cluster.change(new MembershipChange.Add(cluster.member("n4")));
    String first = cluster.leader();
    cluster.node(first).raftMembers().step(learning.promoting("n4")).join();

    assertRefused(
        "change-under-way",
        () ->
            leading()
                .change(
                    new MembershipChange.Remove(cluster.followers().getFirst()), Optional.empty())
                .join());
    cluster.stop(first);
    put(0, 30);
    assertThat(leading().configuration().promoting()).contains(cluster.member("n4"));
    // A client repeats its request with the version from before the first step.
    Configuration voting =
        cluster.change(new MembershipChange.Promote("n4"), Optional.of(learning.version()));

    assertThat(voting.voters().keySet()).containsExactly("n1", "n2", "n3", "n4");
    assertThat(voting.promoting()).isEmpty();
    put(30, 40);
    cluster.start(first);
    assertThat(cluster.hashes()).hasSize(1);
    assertThat(cluster.halts).isEmpty();
  }

  /// Between the two steps of its promotion, a node is neither a learner nor a voter.
  @Test
  void aNodeStartsAgainInTheMiddleOfItsPromotion() throws Exception {
    cluster.join("n4");
    Configuration learning = cluster.change(new MembershipChange.Add(cluster.member("n4")));
    cluster.settle();
    String leader = cluster.leader();
    cluster.node(leader).raftMembers().step(learning.promoting("n4")).join();
    cluster.stop("n4");
    put(0, 3);
    // It learns of the first step when it catches up for the second.
    Files.copy(
        cluster.directory(leader).resolve("members"),
        cluster.directory("n4").resolve("members"),
        StandardCopyOption.REPLACE_EXISTING);

    cluster.start("n4", config -> config.mayInitialise(false).joining(true));

    Configuration voting = cluster.change(new MembershipChange.Promote("n4"));
    assertThat(voting.voters().keySet()).containsExactly("n1", "n2", "n3", "n4");
    put(3, 6);
    assertThat(cluster.hashes()).hasSize(1);
    assertThat(cluster.halts).isEmpty();
  }

  @Test
  void aNodeThatIsLostDuringItsPromotionCanBeRemovedAndOtherLearnersContinue() {
    shortenTheWaitForNewcomers();
    cluster.join("n5");
    cluster.change(new MembershipChange.Add(cluster.member("n5")));
    beginPromotion("n4");
    cluster.stop("n4");
    assertRefused("not-heard-of", () -> cluster.change(new MembershipChange.Promote("n4")));

    cluster.change(new MembershipChange.Remove("n4"));

    assertThat(leading().configuration().promoting()).isEmpty();
    assertThat(leading().configuration().removed()).containsExactly("n4");
    put(0, 3);
    assertThat(cluster.hashes()).hasSize(1);
    assertThat(cluster.change(new MembershipChange.Promote("n5")).voters()).hasSize(4);
  }

  /// The node stands for election if it has a second step that a later leader has taken back.
  @Test
  void aLeaderDoesNotStopACandidateWhosePromotionIsUnfinished() throws IOException {
    beginPromotion("n4");

    assertThat(isAskedToStop("n4", cluster.leader())).isFalse();
    cluster.change(new MembershipChange.Remove("n4"));
    assertThat(isAskedToStop("n4", cluster.leader())).isTrue();
  }

  /// The removed node cannot ask a leader that has joined after it left.
  @Test
  void aFollowerConfirmsACommittedRemoval() throws IOException {
    String follower = cluster.followers().getFirst();
    beginPromotion("n4");
    assertThat(isAskedToStop("n4", follower)).isFalse();

    cluster.change(new MembershipChange.Remove("n4"));
    Cluster.awaitApplied(cluster.node(follower), cluster.node(cluster.leader()).confirm().join());

    assertThat(isAskedToStop("n4", follower)).isTrue();
  }

  /// A leader would wait eight election timeouts. It reads this setting when it takes the lead.
  private void shortenTheWaitForNewcomers() {
    String next = cluster.followers().getFirst();
    RaftServerConfigKeys.setStagingTimeout(
        cluster.node(next).division().getRaftServer().getProperties(),
        TimeDuration.valueOf(TestTimeouts.ELECTION_MAX.toSeconds(), TimeUnit.SECONDS));
    cluster.settle();
    leading().transfer(Optional.of(next), TestTimeouts.WAIT).join();
  }

  private void beginPromotion(String node) {
    cluster.join(node);
    Configuration learning = cluster.change(new MembershipChange.Add(cluster.member(node)));
    cluster.node(cluster.leader()).raftMembers().step(learning.promoting(node)).join();
  }

  private boolean isAskedToStop(String candidate, String voter) throws IOException {
    RaftServer.Division asked = cluster.node(voter).division();
    return cluster
        .node(candidate)
        .division()
        .getRaftServer()
        .getServerRpc()
        .requestVote(new SimulatedLeader(candidate, 1, asked).voteForAnEmptyLog())
        .getShouldShutdown();
  }

  @Test
  void aRepeatedCallDoesNotSucceedBeforeTheChangeIsCommitted() {
    cluster.settle();
    Members leader = leading();
    var removal = new MembershipChange.Remove(cluster.followers().getFirst());

    CompletableFuture<Configuration> first;
    // The remaining follower takes no message while this thread holds its monitor.
    synchronized (cluster.node(cluster.followers().getLast()).division()) {
      first = leader.change(removal, Optional.empty());
      assertThat(leader.configuration().removed()).containsExactly(removal.id());

      assertThat(leader.change(removal, Optional.empty())).failsWithin(TestTimeouts.ELECTION_MAX);
    }

    // The leader may be stepping down after that silence. A call that joined the first one would
    // then share its unknown outcome.
    await().atMost(TestTimeouts.WAIT).until(first::isDone);
    assertThat(cluster.change(removal).voters()).hasSize(2);
  }

  /// Otherwise a node lost long ago would appear to have answered at the leader change.
  @Test
  void aNewLeaderReportsNoContactWithALostNode() {
    String lost = cluster.followers().getFirst();
    cluster.stop(lost);
    put(0, 3);
    String next = cluster.followers().getFirst();
    leading().transfer(Optional.of(next), TestTimeouts.WAIT).join();
    put(3, 6);

    assertThat(cluster.node(next).members().progress())
        .filteredOn(Progress::heard)
        .extracting(Progress::id)
        .doesNotContain(lost)
        .hasSize(1);
  }

  @Test
  void refusesChangesThatLoseTheQuorumOrAddUnreachableNodes() {
    String lost = cluster.followers().getFirst();
    String other = cluster.followers().getLast();
    cluster.stop(lost);
    await()
        .atMost(TestTimeouts.WAIT)
        .until(() ->
            leading().progress().stream()
                .anyMatch(it ->
                    it.id().equals(lost)
                        && it.sinceHeard().compareTo(Cluster.TIMING.electionMax()) > 0));
    assertRefused(
        "would-lose-quorum",
        () -> leading().change(new MembershipChange.Remove(other), Optional.empty()).join());
    cluster.memberNeverStarted("n5");

    ThrowingCallable addition =
        () ->
            leading()
                .change(new MembershipChange.Add(cluster.member("n5")), Optional.empty())
                .join();
    assertRefused("not-heard-of", addition);
    assertThatThrownBy(addition)
        .hasMessageContaining(
            "n5 cannot be reached at its Raft address %s", cluster.member("n5").raft())
        .hasMessageContaining("start it first");

    assertThat(leading().configuration().members().keySet()).containsExactly("n1", "n2", "n3");
    Configuration without = cluster.change(new MembershipChange.Remove(lost));
    assertThat(without.voters()).hasSize(2);
    put(0, 3);
    assertThat(cluster.halts).isEmpty();
  }
}
