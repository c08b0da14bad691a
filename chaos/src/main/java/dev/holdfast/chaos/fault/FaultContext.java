package dev.holdfast.chaos.fault;

import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.net.Network;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// The cluster and its clients, as faults see them.
public interface FaultContext {

  Cluster cluster();

  /// The network between nodes and clients, if it can be cut.
  Network network();

  /// The clocks of the nodes, if they can be set.
  Clocks clocks();

  Agents agents();

  GitPlanners planners();

  /// The DNS server beside the cluster, if the run has one.
  ProviderDns provider();

  Optional<NodeProcess> leader();

  /// Waits until every node without a fault is ready, for a limited time.
  void awaitCalm() throws InterruptedException;

  /// Waits until a node answers DNS with all that the others answered with before the call.
  ///
  /// @throws IllegalStateException if it takes longer than a node may after a partition
  void awaitCurrent(NodeProcess node) throws InterruptedException;

  /// Reserves nodes for a fault; empty if another fault has reserved one of them.
  List<NodeProcess> reserve(NodeSelection victims, RandomGenerator random);

  /// Releases reserved nodes.
  void letGo(List<NodeProcess> nodes);

  /// Adds a node that joined to the targets of all clients.
  void addNode(NodeProcess node);
}
