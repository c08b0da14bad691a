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

  /// Reserves nodes that have joined the cluster; empty if another fault has reserved one of them.
  List<NodeProcess> reserve(NodeSelection victims, RandomGenerator random);

  /// Like [#reserve], but may also choose a node that is still joining. That one may have neither a
  /// data directory nor a log yet.
  List<NodeProcess> reserveEvenIfJoining(NodeSelection victims, RandomGenerator random);

  /// Releases reserved nodes.
  void letGo(List<NodeProcess> nodes);

  /// Adds a node that has joined to the targets of all clients and faults.
  void addNode(NodeProcess node);
}
