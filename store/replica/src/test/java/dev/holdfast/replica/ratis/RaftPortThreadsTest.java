package dev.holdfast.replica.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.replica.Cluster;
import dev.holdfast.replica.codec.TermFormat.TermReply;
import dev.holdfast.replica.codec.TermFormat.TermRequest;
import dev.holdfast.replica.read.TermService;
import dev.holdfast.testing.TestTimeouts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Goal: a port closes even while a caller stays connected, and notices callers that are gone.
class RaftPortThreadsTest {

  private final InetSocketAddress address =
      new InetSocketAddress("127.0.0.1", Cluster.freeAddress().getPort());
  private final CountDownLatch called = new CountDownLatch(1);
  private final ManagedChannel caller =
      NettyChannelBuilder.forAddress(address).usePlaintext().build();

  @AfterEach
  void disconnect() {
    caller.shutdownNow();
  }

  /// A server that never answers, and so never ends by itself while a caller waits.
  private Server silent(RaftPortThreads portThreads) throws IOException {
    NettyServerBuilder builder = NettyServerBuilder.forAddress(address);
    portThreads.serve(builder);
    return builder
        .addService(
            ServerServiceDefinition.builder(TermService.ASK.getServiceName())
                .addMethod(
                    TermService.ASK,
                    (call, _) -> {
                      called.countDown();
                      return new ServerCall.Listener<>() {};
                    })
                .build())
        .build()
        .start();
  }

  @Test
  @Timeout(60)
  void closesOpenConnections() throws Exception {
    RaftPortThreads portThreads = new RaftPortThreads("n1");
    Server server = silent(portThreads);
    Future<TermReply> answer = callAndStayConnected();

    portThreads.close(() -> {
      server.shutdown();
      awaitEnd(server);
    });

    assertThat(server.isTerminated()).isTrue();
    await().atMost(TestTimeouts.WAIT).until(answer::isDone);
  }

  /// Ratis closes its log before the port, which can take longer than the grace period. That period
  /// is zero here, so the port would take no call if the period began too early.
  @Test
  @Timeout(60)
  void closesAfterASlowBeginning() throws Exception {
    RaftPortThreads portThreads = new RaftPortThreads("n1", Duration.ZERO);
    Server server = silent(portThreads);

    portThreads.close(() -> {
      callAndStayConnected();
      server.shutdownNow();
      awaitEnd(server);
    });

    assertThat(server.isTerminated()).isTrue();
  }

  /// A thread that is delayed within gRPC's shutdown waits for the acceptor after the grace period.
  @Test
  @Timeout(60)
  void keepsTheAcceptorUntilThePortHasClosed() throws Exception {
    RaftPortThreads portThreads = new RaftPortThreads("delayed", Duration.ZERO);
    Server server = silent(portThreads);
    callAndStayConnected();

    portThreads.close(() -> {
      server.shutdown();
      await().atMost(TestTimeouts.WAIT).until(() -> threadsOf("delayed").size() <= 1);
      assertThat(threadsOf("delayed")).singleElement().asString().contains("acceptor");
    });

    await().atMost(TestTimeouts.WAIT).until(() -> threadsOf("delayed").isEmpty());
  }

  /// Only a probe reveals that the caller has abandoned its connection during a partition.
  @Test
  void theKernelProbesAnIdleConnectionWithinSeconds() throws Exception {
    RaftPortThreads portThreads = new RaftPortThreads("n1", Duration.ZERO);
    Server server = silent(portThreads);
    callAndStayConnected();

    try {
      await()
          .atMost(TestTimeouts.WAIT)
          .untilAsserted(() ->
              assertThat(timesToProbe())
                  .singleElement()
                  .matches(time -> time.toSeconds() <= 10, "at most 10 s"));
    } finally {
      portThreads.close(server::shutdownNow);
    }
  }

  /// The keepalive timers of the port's connections. The kernel lists them as type 2, in hundredths
  /// of a second.
  private List<Duration> timesToProbe() throws IOException {
    List<String> sockets = new ArrayList<>();
    for (Path table : List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"))) {
      if (Files.exists(table)) {
        sockets.addAll(Files.readAllLines(table));
      }
    }
    return sockets.stream()
        .map(line -> line.strip().split(" +"))
        .filter(fields -> fields[1].endsWith(":%04X".formatted(address.getPort())))
        .map(fields -> fields[5])
        .filter(timer -> timer.startsWith("02:"))
        .map(timer -> Duration.ofMillis(10 * Long.parseLong(timer.substring(3), 16)))
        .toList();
  }

  private static List<String> threadsOf(String node) {
    return Thread.getAllStackTraces().keySet().stream()
        .map(Thread::getName)
        .filter(name -> name.startsWith(node + "-port"))
        .toList();
  }

  private Future<TermReply> callAndStayConnected() {
    Future<TermReply> answer =
        ClientCalls.futureUnaryCall(
            caller.newCall(TermService.ASK, CallOptions.DEFAULT), TermRequest.getDefaultInstance());
    await().atMost(TestTimeouts.WAIT).until(() -> called.getCount() == 0 || answer.isDone());
    assertThat(answer).isNotDone();
    return answer;
  }

  private static void awaitEnd(Server server) {
    try {
      server.awaitTermination();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
