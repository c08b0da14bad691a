package dev.holdfast.chaos.etcd;

import com.google.protobuf.ByteString;
import dev.holdfast.chaos.etcd.api.KVGrpc;
import dev.holdfast.chaos.etcd.api.PutRequest;
import dev.holdfast.chaos.etcd.api.RangeRequest;
import dev.holdfast.chaos.etcd.api.RequestOp;
import dev.holdfast.chaos.etcd.api.TxnRequest;
import dev.holdfast.cli.load.Result;
import dev.holdfast.cli.load.Target;
import dev.holdfast.cli.load.Values;
import dev.holdfast.cli.load.Work;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// etcd through gRPC's Java stubs, at one of its members.
public final class EtcdTarget implements Target {

  /// etcd's default limit for one transaction.
  public static final int OPERATIONS_PER_TRANSACTION = 128;

  private static final Duration DEADLINE = Duration.ofSeconds(30);

  private final List<ManagedChannel> channels = new ArrayList<>();
  private final Duration deadline;

  /// @param address of the member to call; the leader saves a hop
  /// @param clients each with a connection of its own
  public EtcdTarget(String address, int clients) {
    this(address, clients, DEADLINE);
  }

  /// @param deadline of each operation
  public EtcdTarget(String address, int clients, Duration deadline) {
    this.deadline = deadline;
    for (int client = 0; client < clients; client++) {
      channels.add(
          Grpc.newChannelBuilder(address, InsecureChannelCredentials.create())
              .disableRetry()
              .build());
    }
  }

  @Override
  public String name() {
    return "etcd";
  }

  @Override
  public void prepare(Values values, int keys) {
    transact(values, keys);
  }

  /// Puts every key, in transactions of the largest size etcd accepts.
  public void transact(Values values, int keys) {
    transact(IntStream.range(0, keys).mapToObj(key -> put(key, values.of(key))));
  }

  /// Puts these keys with their values, in transactions of the largest size etcd accepts.
  void transact(Map<String, String> values) {
    transact(values.entrySet().stream().map(it -> put(bytes(it.getKey()), it.getValue())));
  }

  private void transact(Stream<PutRequest> puts) {
    puts.map(put -> RequestOp.newBuilder().setRequestPut(put).build())
        .gather(Gatherers.windowFixed(OPERATIONS_PER_TRANSACTION))
        .forEach(window -> stub(0).txn(TxnRequest.newBuilder().addAllSuccess(window).build()));
  }

  @Override
  public Result call(Work work, int key, String value) {
    try {
      return switch (work) {
        case WRITE -> {
          stub(key).put(put(key, value));
          yield Result.DONE;
        }
        case READ -> read(key, false);
        case LOCAL_READ -> read(key, true);
      };
    } catch (StatusRuntimeException failed) {
      return failed.getStatus().getCode() == Status.Code.RESOURCE_EXHAUSTED
              || String.valueOf(failed.getStatus().getDescription()).contains("too many requests")
          ? Result.REFUSED
          : Result.FAILED;
    }
  }

  private Result read(int key, boolean local) {
    RangeRequest request =
        RangeRequest.newBuilder().setKey(key(key)).setSerializable(local).build();
    return stub(key).range(request).getKvsCount() == 1 ? Result.DONE : Result.FAILED;
  }

  private KVGrpc.KVBlockingStub stub(int key) {
    return KVGrpc.newBlockingStub(channels.get(key % channels.size()))
        .withDeadlineAfter(deadline.toMillis(), TimeUnit.MILLISECONDS);
  }

  private static PutRequest put(int key, String value) {
    return put(key(key), value);
  }

  private static PutRequest put(ByteString key, String value) {
    return PutRequest.newBuilder().setKey(key).setValue(bytes(value)).build();
  }

  private static ByteString key(int key) {
    return bytes("k%07d.load.example.".formatted(key));
  }

  private static ByteString bytes(String text) {
    return ByteString.copyFrom(text, StandardCharsets.US_ASCII);
  }

  @Override
  public void close() {
    channels.forEach(ManagedChannel::shutdownNow);
  }
}
