package dev.holdfast.chaos.bench.floor;

import dev.holdfast.chaos.etcd.api.KVGrpc;
import dev.holdfast.chaos.etcd.api.PutRequest;
import dev.holdfast.chaos.etcd.api.PutResponse;
import io.grpc.InsecureServerCredentials;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/// A Ratis server that replicates puts and applies nothing. It offers etcd's call, so that one
/// client measures both.
public final class EmptyNode extends KVGrpc.KVImplBase {

  private static final RaftGroupId GROUP = RaftGroupId.valueOf(new UUID(0, 1));
  private static final int ENTRIES_IN_FLIGHT = 2;

  private record Put(PutRequest request, StreamObserver<PutResponse> response) {}

  private final BlockingQueue<Put> waiting = new LinkedBlockingQueue<>();
  private final Semaphore entries = new Semaphore(ENTRIES_IN_FLIGHT);
  private final ClientId client = ClientId.randomId();
  private final RaftServer server;

  private EmptyNode(RaftServer server) {
    this.server = server;
  }

  /// @param arguments its number from 0, its directory, its port for puts, and the Raft ports of
  ///   all
  public static void main(String... arguments) throws IOException, InterruptedException {
    List<Integer> ports =
        List.of(arguments).subList(3, arguments.length).stream().map(Integer::valueOf).toList();
    EmptyNode node = new EmptyNode(start(Integer.parseInt(arguments[0]), arguments[1], ports));
    NettyServerBuilder.forAddress(
            new InetSocketAddress("127.0.0.1", Integer.parseInt(arguments[2])),
            InsecureServerCredentials.create())
        .directExecutor()
        .addService(node)
        .build()
        .start();
    for (long call = 1; ; call++) {
      node.proposeWaiting(call);
    }
  }

  private static RaftServer start(int number, String directory, List<Integer> ports)
      throws IOException {
    List<RaftPeer> peers =
        IntStream.range(0, ports.size())
            .mapToObj(i ->
                RaftPeer.newBuilder()
                    .setId("n" + i)
                    .setAddress("127.0.0.1:" + ports.get(i))
                    .build())
            .toList();
    RaftServer server =
        RaftServer.newBuilder()
            .setServerId(RaftPeerId.valueOf("n" + number))
            .setGroup(RaftGroup.valueOf(GROUP, peers))
            .setProperties(properties(directory, ports.get(number)))
            .setStateMachine(
                new BaseStateMachine() {
                  @Override
                  public CompletableFuture<Message> applyTransaction(TransactionContext entry) {
                    updateLastAppliedTermIndex(
                        entry.getLogEntry().getTerm(), entry.getLogEntry().getIndex());
                    return CompletableFuture.completedFuture(Message.EMPTY);
                  }
                })
            .build();
    server.start();
    return server;
  }

  /// Those of Holdfast's settings that change speed or memory.
  private static RaftProperties properties(String directory, int port) {
    RaftProperties properties = new RaftProperties();
    RaftServerConfigKeys.setStorageDir(properties, List.of(new File(directory)));
    GrpcConfigKeys.Server.setHost(properties, "127.0.0.1");
    GrpcConfigKeys.Server.setPort(properties, port);
    RaftServerConfigKeys.Rpc.setTimeoutMin(properties, TimeDuration.valueOf(1, TimeUnit.SECONDS));
    RaftServerConfigKeys.Rpc.setTimeoutMax(properties, TimeDuration.valueOf(2, TimeUnit.SECONDS));
    RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
    RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);
    RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf("8MB"));
    RaftServerConfigKeys.Log.setSegmentCacheNumMax(properties, 2);
    RaftServerConfigKeys.Log.Appender.setWaitTimeMin(properties, TimeDuration.ZERO);
    RaftServerConfigKeys.RetryCache.setExpiryTime(
        properties, TimeDuration.valueOf(15, TimeUnit.SECONDS));
    return properties;
  }

  @Override
  public void put(PutRequest request, StreamObserver<PutResponse> response) {
    waiting.add(new Put(request, response));
  }

  /// All puts that wait become one log entry.
  private void proposeWaiting(long call) throws IOException, InterruptedException {
    entries.acquire();
    List<Put> puts = new ArrayList<>(List.of(waiting.take()));
    waiting.drainTo(puts);
    ByteString.Output entry = ByteString.newOutput();
    for (Put put : puts) {
      put.request().writeDelimitedTo(entry);
    }
    RaftClientRequest request =
        RaftClientRequest.newBuilder()
            .setClientId(client)
            .setServerId(server.getId())
            .setGroupId(GROUP)
            .setCallId(call)
            .setMessage(Message.valueOf(entry.toByteString()))
            .setType(RaftClientRequest.writeRequestType())
            .build();
    var _ =
        server
            .submitClientRequestAsync(request)
            .whenComplete((reply, failure) -> {
              entries.release();
              puts.forEach(put -> answer(put.response(), failure == null && reply.isSuccess()));
            });
  }

  private static void answer(StreamObserver<PutResponse> response, boolean committed) {
    if (committed) {
      response.onNext(PutResponse.getDefaultInstance());
      response.onCompleted();
    } else {
      response.onError(Status.UNAVAILABLE.asException());
    }
  }
}
