package dev.holdfast.replica.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.replica.Cluster;
import dev.holdfast.replica.membership.Configuration;
import dev.holdfast.replica.membership.Member;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The votes of the real node `d` during changes of the members. The test sends the messages of the
/// other nodes, and writes a set of nodes as a word, such as `abc`.
@Tag("thorough")
class TransitionVotesTest {

  @TempDir Path directory;
  private Cluster cluster;
  private RaftServer.Division node;

  @BeforeEach
  void prepare() {
    cluster = Cluster.unstarted(directory, List.of("a", "b", "c", "d"));
  }

  @AfterEach
  void stop() {
    cluster.close();
    assertThat(cluster.halts).isEmpty();
  }

  /// The node may be a voter that has lost its directory, and still has `join: true`.
  @Test
  void neitherAnEmptyNodeNorALearnerVotes() throws IOException {
    startNewcomer();
    assertThat(votes("b", 2, 9)).isFalse();

    log(entry(members("abc", "d")));
    assertThat(votes("b", 2, 9)).isFalse();
  }

  @Test
  void aNewcomerVotesOnceInATermFromTheFirstStepOfItsPromotion() throws IOException {
    startNewcomer();
    log(entry(members("abc", "d")), entry(members("abc", "d").promoting("d")));

    assertThat(votes("b", 2, 0)).as("for a shorter log").isFalse();
    assertThat(votes("b", 3, 2)).isTrue();
    cluster.close();
    startNewcomer();

    assertThat(votes("c", 3, 2)).as("again in that term").isFalse();
    assertThat(votes("b", 3, 2)).as("for the same candidate").isTrue();
    assertThat(votes("c", 2, 2)).as("in an older term").isFalse();
    assertThat(votes("c", 4, 2)).isTrue();
  }

  @Test
  void aVoterVotesForAnUnknownCandidateUnlessItMayHaveLostItsLog() throws IOException {
    startVoter();
    assertThat(votes("e", 2, 9)).isFalse();

    log(entry(members("abcd", "")));
    assertThat(votes("e", 2, 9)).isTrue();
  }

  @Test
  void theLeavingOneOfFourAcceptsALogThatLacksOnlyItsRemoval() throws IOException {
    startVoter();
    log(change("abd", "abcd"), entry(members("abcd", "")), change("abcd", "abc"));

    assertThat(votes("b", 2, 0)).isFalse();
    assertThat(votes("b", 3, 1)).isTrue();
  }

  @Test
  void theLeavingOneOfThreeAcceptsNoShorterLog() throws IOException {
    startVoter();
    log(entry(members("abd", "")), change("abd", "ab"));

    assertThat(votes("b", 2, 0)).isFalse();
    assertThat(votes("b", 3, 1)).isTrue();
  }

  private void startNewcomer() {
    node =
        cluster
            .start("d", it -> it.with(Cluster.NO_ELECTION).mayInitialise(false).joining(true))
            .division();
  }

  private void startVoter() {
    node = cluster.start("d", it -> it.with(Cluster.NO_ELECTION)).division();
  }

  private Configuration members(String voters, String learners) {
    return new Configuration(1, nodes(voters), nodes(learners), Optional.empty(), new TreeSet<>());
  }

  private SortedMap<String, Member> nodes(String ids) {
    SortedMap<String, Member> nodes = new TreeMap<>(cluster.config("d").members());
    nodes.keySet().removeIf(id -> !ids.contains(id));
    return nodes;
  }

  private static RaftConfigurationProto.Builder entry(Configuration members) {
    return RaftConfigurationProto.newBuilder()
        .addAllPeers(ProtoUtils.toRaftPeerProtos(RaftPeers.voters(members)))
        .addAllListeners(ProtoUtils.toRaftPeerProtos(RaftPeers.learners(members)));
  }

  private RaftConfigurationProto.Builder change(String from, String to) {
    return entry(members(to, "")).addAllOldPeers(entry(members(from, "")).getPeersList());
  }

  /// Sends the first entries of the log, from the leader of term 1.
  private void log(RaftConfigurationProto.Builder... entries) throws IOException {
    var request =
        AppendEntriesRequestProto.newBuilder()
            .setServerRequest(from("a"))
            .setLeaderTerm(1)
            .setLeaderCommit(-1);
    for (int i = 0; i < entries.length; i++) {
      request.addEntries(
          LogEntryProto.newBuilder().setTerm(1).setIndex(i).setConfigurationEntry(entries[i]));
    }
    assertThat(node.getRaftServer().appendEntriesAsync(request.build()).join().getResult())
        .isEqualTo(AppendResult.SUCCESS);
  }

  /// Whether the node votes for a candidate whose log ends with the entry `last` of term 1.
  private boolean votes(String candidate, long term, long last) {
    ManagedChannel channel =
        NettyChannelBuilder.forAddress("127.0.0.1", cluster.config("d").address().getPort())
            .usePlaintext()
            .build();
    try {
      return RaftServerProtocolServiceGrpc.newBlockingStub(channel)
          .requestVote(
              RequestVoteRequestProto.newBuilder()
                  .setServerRequest(from(candidate))
                  .setCandidateTerm(term)
                  .setCandidateLastEntry(TermIndex.valueOf(1, last).toProto())
                  .build())
          .getServerReply()
          .getSuccess();
    } catch (StatusRuntimeException refused) {
      // Ratis refuses with an error at a node that it does not count as a voter.
      assertThat(refused.getStatus().getCode()).isEqualTo(Status.Code.INTERNAL);
      return false;
    } finally {
      channel.shutdownNow();
    }
  }

  private RaftRpcRequestProto.Builder from(String id) {
    return ClientProtoUtils.toRaftRpcRequestProtoBuilder(
        RaftGroupMemberId.valueOf(RaftPeerId.valueOf(id), node.getMemberId().getGroupId()),
        node.getId());
  }
}
