package dev.holdfast.chaos.fault.node;

import dev.holdfast.chaos.cluster.ClusterException;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.cluster.TemporaryDirectory;
import dev.holdfast.chaos.fault.ActiveFault;
import dev.holdfast.chaos.fault.BackgroundTask;
import dev.holdfast.chaos.fault.Fault;
import dev.holdfast.chaos.fault.FaultContext;
import dev.holdfast.chaos.fault.NodeFaults;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.HoldfastException;
import dev.holdfast.v1.AddMemberRequest;
import dev.holdfast.v1.PromoteMemberRequest;
import dev.holdfast.v1.RemoveMemberRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Deletes a node's data, removes the node, and adds a new one.
public record ReplaceNode() implements Fault {

  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final Duration PAUSE = Duration.ofMillis(300);

  private interface Order {
    void give();
  }

  @Override
  public String name() {
    return "replace-node";
  }

  @Override
  public String words() {
    return "a node that loses its disk, and a new member in its place";
  }

  @Override
  public boolean endsNode() {
    return true;
  }

  @Override
  public boolean waitsForCommits() {
    return true;
  }

  @Override
  public Optional<ActiveFault> inject(FaultContext faultContext, RandomGenerator random)
      throws Exception {
    return NodeFaults.one(faultContext, random, lost -> begin(faultContext, lost));
  }

  private static Optional<ActiveFault> begin(FaultContext faultContext, NodeProcess lost)
      throws Exception {
    lost.kill();
    new TemporaryDirectory(lost.dataDirectory()).delete();
    NodeProcess next = faultContext.cluster().join(successor(lost.id()));
    BackgroundTask replacing =
        BackgroundTask.start("replace-node", () -> replace(faultContext, lost, next));
    return Optional.of(
        new ActiveFault("%s by %s".formatted(lost.id(), next.id()), replacing::await));
  }

  /// The id of a removed node is never used again: `a`, `a2`, `a3` ...
  private static String successor(String id) {
    return id.length() == 1 ? id + 2 : id.substring(0, 1) + (Integer.parseInt(id.substring(1)) + 1);
  }

  private static void replace(FaultContext faultContext, NodeProcess lost, NodeProcess next)
      throws InterruptedException {
    try (HoldfastClient operator = faultContext.cluster().client("operator")) {
      AddMemberRequest add =
          AddMemberRequest.newBuilder()
              .setNodeId(next.id())
              .setRaftAddress(next.raftAddress())
              .setGrpcAddress(next.grpcAddress())
              .setDnsAddress(next.dnsAddress().getHostString() + ":" + next.dnsAddress().getPort())
              .setHttpAddress(next.httpAddress())
              .build();
      retryUntilDone(() -> operator.membership().add(add));
      retryUntilDone(() ->
          operator
              .membership()
              .promote(PromoteMemberRequest.newBuilder().setNodeId(next.id()).build()));
      retryUntilDone(() ->
          operator
              .membership()
              .remove(RemoveMemberRequest.newBuilder().setNodeId(lost.id()).build()));
    }
    faultContext.cluster().forget(lost);
    faultContext.addNode(next);
  }

  /// Repeats an order until it succeeds; all of them may be repeated.
  private static void retryUntilDone(Order order) throws InterruptedException {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (true) {
      try {
        order.give();
        return;
      } catch (HoldfastException notYet) {
        if (System.nanoTime() > deadline) {
          throw new ClusterException(
              "a node could not be replaced within %d s: %s"
                  .formatted(TIMEOUT.toSeconds(), notYet.getMessage()));
        }
        Thread.sleep(PAUSE);
      }
    }
  }
}
