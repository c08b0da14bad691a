package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.client.ClientOptions;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.contract.Failure;
import dev.holdfast.server.TestNodeFile.Member;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.Consistency;
import dev.holdfast.v1.GetRecordSetsRequest;
import dev.holdfast.v1.ReadOptions;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: a node that has not received the store yet never reports that a name is missing.
@Tag("thorough")
class NodeWithoutDataTest {

  private static final GetRecordSetsRequest LOCAL_READ =
      GetRecordSetsRequest.newBuilder()
          .addNames("api.joined.")
          .setRead(ReadOptions.newBuilder().setConsistency(Consistency.CONSISTENCY_LOCAL))
          .build();

  private final TestNodeFile founder = TestNodeFile.single();
  private final TestCluster cluster = TestCluster.start(founder);

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void aMemberOfANewClusterReadsTheEmptyStoreLocally() {
    assertThat(cluster.leader().recordSets().getRecordSets(LOCAL_READ).getHeader().getRevision())
        .isZero();
  }

  @Test
  void aJoiningNodeSendsLocalReadsToAnotherNode(@TempDir Path directory) {
    new Planner(cluster.leader(), "joined.").importZone(address("api.joined.", "192.0.2.1"));
    Member joining = Member.onFreePorts("n2", "127.0.0.1");
    TestNodeFile file =
        TestNodeFile.of(joining.id(), List.of(founder.members().getFirst(), joining))
            .with("initialise", false)
            .with("join", true);
    List<String> servers =
        List.of(joining.host() + ":" + joining.grpc(), cluster.grpcAddresses().getFirst());
    ClientOptions options =
        new ClientOptions("reader", TestTimeouts.WAIT, TestTimeouts.ELECTION_MAX);

    try (RunningNode node = RunningNode.start(file.load(directory));
        HoldfastClient client = HoldfastClient.connect(servers, options)) {
      Failure failure = Failures.of(() -> node.recordSets().getRecordSets(LOCAL_READ));

      assertThat(failure).isInstanceOf(Failure.Unavailable.class);
      assertThat(failure.message()).startsWith("Node n2 has no data");
      assertThat(
              client.recordSets().read(LOCAL_READ).getEndpoints(0).getRecordSets(0).getValuesList())
          .containsExactly("192.0.2.1");
    }
  }
}
