package dev.holdfast.chaos.seeded;

import static org.awaitility.Awaitility.await;

import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.HoldfastException;
import dev.holdfast.v1.AddMemberRequest;
import java.time.Duration;

/// Scenarios that show in the nodes' records of their consensus.
final class ConsensusScenarios {

  private static final String LEARNER = "learner";

  /// Longer than a leader leads without a majority.
  private static final Duration WRITE = Duration.ofSeconds(5);

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private ConsensusScenarios() {}

  static void read(RecordedCluster stage, String zone) throws Exception {
    stage.leader();
    Caller caller = stage.caller("reader");
    caller.createZone(zone);
    caller.read("a." + zone);
  }

  /// Ends a voter, so that only a learner can acknowledge what the leader of two then writes.
  static void writeWithLearnerAlone(RecordedCluster stage, String zone) throws Exception {
    NodeProcess leader = stage.leader();
    stage.caller("writer").createZone(zone);
    NodeProcess learner = stage.cluster().join(LEARNER);
    AddMemberRequest add =
        AddMemberRequest.newBuilder()
            .setNodeId(LEARNER)
            .setRaftAddress(learner.raftAddress())
            .setGrpcAddress(learner.grpcAddress())
            .setDnsAddress(
                learner.dnsAddress().getHostString() + ":" + learner.dnsAddress().getPort())
            .setHttpAddress(learner.httpAddress())
            .build();
    // Refused until the new node has started.
    try (HoldfastClient operator = stage.cluster().client("operator")) {
      await()
          .atMost(TIMEOUT)
          .ignoreExceptionsInstanceOf(HoldfastException.class)
          .until(() -> operator.membership().add(add) != null);
    }
    Caller writer = stage.callerOf(leader, "late-writer", WRITE);
    writer.put("a." + zone, "192.0.2.1");
    for (NodeProcess node : stage.cluster().nodes()) {
      if (node != leader && node != learner) {
        node.kill();
      }
    }
    writer.put("a." + zone, "192.0.2.2");
  }
}
