package dev.holdfast.chaos.comparison;

import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.ClusterOptions;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.cli.load.HoldfastTarget;
import dev.holdfast.cli.load.Publisher;
import dev.holdfast.cli.load.Target;
import dev.holdfast.client.ClientOptions;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.Consistency;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.RecordSet;
import dev.holdfast.v1.RecordSetServiceGrpc;
import dev.holdfast.v1.StatusRequest;
import io.grpc.Channel;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// This store, with nodes as the distribution starts them.
final class Holdfast implements ComparedStore {

  private final Cluster cluster;

  Holdfast(Duration electionTimeout) throws InterruptedException {
    this.cluster =
        Cluster.start(
            ClusterOptions.asDistributed("contest")
                .withElectionTimeout(electionTimeout, electionTimeout.multipliedBy(2)));
  }

  @Override
  public String name() {
    return "holdfast";
  }

  @Override
  public Target connect() {
    return new HoldfastTarget(List.of(clientOfLeader()));
  }

  /// Connects a stock gRPC stub to the leader.
  Target connectStub() {
    return new StubTarget(leader());
  }

  private HoldfastClient clientOfLeader() {
    String leader = leader();
    List<String> addresses = new ArrayList<>(cluster.grpcAddresses());
    addresses.remove(leader);
    addresses.addFirst(leader);
    return HoldfastClient.connect(addresses, caller());
  }

  private static ClientOptions caller() {
    return ClientOptions.DEFAULT.withCaller("contest");
  }

  private String leader() {
    try (HoldfastClient client = cluster.client("contest")) {
      return client.cluster().status(StatusRequest.getDefaultInstance()).getLeaderAddress();
    }
  }

  @Override
  public Duration publish(int recordSets, long version) {
    try (HoldfastClient client = clientOfLeader()) {
      client.recordSets().read(HoldfastTarget.readRequest(0, Consistency.CONSISTENCY_LINEARIZABLE));
      long begin = System.nanoTime();
      new Publisher(client).publish(recordSets, version);
      return Duration.ofNanos(System.nanoTime() - begin);
    }
  }

  @Override
  public void cleanUp() {
    try (HoldfastClient client = cluster.client("contest")) {
      new Publisher(client).cleanUp();
    }
  }

  @Override
  public Duration failOver() throws InterruptedException {
    String leading = leader();
    NodeProcess leader =
        cluster.nodes().stream()
            .filter(node -> node.grpcAddress().equals(leading))
            .findFirst()
            .orElseThrow();
    Map<String, ManagedChannel> others = new HashMap<>();
    cluster.grpcAddresses().stream()
        .filter(address -> !address.equals(leading))
        .forEach(address ->
            others.put(
                address,
                Grpc.newChannelBuilder(address, InsecureChannelCredentials.create())
                    .disableRetry()
                    .build()));
    try {
      others.values().forEach(Holdfast::isWritten);
      long killed = System.nanoTime();
      leader.kill();
      return RecoveryProbe.untilAcknowledged(
          List.copyOf(others.keySet()), address -> isWritten(others.get(address)), killed);
    } finally {
      others.values().forEach(ManagedChannel::shutdownNow);
      leader.start();
      cluster.awaitReady();
    }
  }

  /// Writes without the client's retries: their delays would count as time without a leader.
  private static boolean isWritten(Channel channel) {
    RecordSet set =
        RecordSet.newBuilder()
            .setName(HoldfastTarget.name(0))
            .setType("A")
            .setTtlSeconds(60)
            .addValues("192.0.2.1")
            .build();
    try {
      return RecordSetServiceGrpc.newBlockingStub(channel)
              .withDeadlineAfter(RecoveryProbe.TRY.toMillis(), TimeUnit.MILLISECONDS)
              .putRecordSets(PutRecordSetsRequest.newBuilder().addRecordSets(set).build())
              .getEnactedCount()
          == 1;
    } catch (StatusRuntimeException _) {
      return false;
    }
  }

  @Override
  public List<Long> pids() {
    return cluster.nodes().stream().map(NodeProcess::pid).toList();
  }

  @Override
  public void close() {
    cluster.close();
  }
}
