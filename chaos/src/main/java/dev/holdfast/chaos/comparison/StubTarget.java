package dev.holdfast.chaos.comparison;

import dev.holdfast.cli.load.HoldfastTarget;
import dev.holdfast.cli.load.Result;
import dev.holdfast.cli.load.Target;
import dev.holdfast.cli.load.Values;
import dev.holdfast.cli.load.Work;
import dev.holdfast.v1.Consistency;
import dev.holdfast.v1.RecordSetServiceGrpc;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/// Holdfast through the stub that gRPC generates, with one call for each request. Programs in other
/// languages call a node like this, and the comparison calls etcd in the same way.
final class StubTarget implements Target {

  private static final Duration DEADLINE = Duration.ofSeconds(30);

  private final ManagedChannel channel;

  /// @param address of the node to call; the leader saves a hop
  StubTarget(String address) {
    channel =
        Grpc.newChannelBuilder(address, InsecureChannelCredentials.create()).disableRetry().build();
  }

  @Override
  public String name() {
    return "holdfast with a stock stub";
  }

  /// The zone must exist. [HoldfastTarget#prepare] creates it, and is faster for many keys.
  @Override
  public void prepare(Values values, int keys) {
    for (int key = 0; key < keys; key++) {
      stub().putRecordSets(HoldfastTarget.writeRequest(key, values.of(key)));
    }
  }

  @Override
  public Result call(Work work, int key, String value) {
    try {
      long names =
          switch (work) {
            case WRITE ->
                stub().putRecordSets(HoldfastTarget.writeRequest(key, value)).getEnactedCount();
            case READ -> read(key, Consistency.CONSISTENCY_LINEARIZABLE);
            case LOCAL_READ -> read(key, Consistency.CONSISTENCY_LOCAL);
          };
      return names == 1 ? Result.DONE : Result.FAILED;
    } catch (StatusRuntimeException failed) {
      return failed.getStatus().getCode() == Status.Code.RESOURCE_EXHAUSTED
          ? Result.REFUSED
          : Result.FAILED;
    }
  }

  private int read(int key, Consistency consistency) {
    return stub().getRecordSets(HoldfastTarget.readRequest(key, consistency)).getEndpointsCount();
  }

  private RecordSetServiceGrpc.RecordSetServiceBlockingStub stub() {
    return RecordSetServiceGrpc.newBlockingStub(channel)
        .withDeadlineAfter(DEADLINE.toMillis(), TimeUnit.MILLISECONDS);
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
