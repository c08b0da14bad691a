package dev.holdfast.replica.status;

import dev.holdfast.contract.LogLimit;
import dev.holdfast.replica.ReplicaConfig;
import dev.holdfast.replica.clock.MemberClocks;
import dev.holdfast.replica.clock.WallTime;
import dev.holdfast.replica.codec.VitalsFormat.Vitals;
import dev.holdfast.replica.codec.VitalsFormat.VitalsRequest;
import dev.holdfast.replica.port.NodeChannels;
import dev.holdfast.replica.storage.DirectoryState;
import dev.holdfast.replica.storage.KnownNodeIds;
import dev.holdfast.replica.storage.SeenDirectoryStates;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.ratis.thirdparty.com.google.common.util.concurrent.ListenableFuture;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ConnectivityState;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Asks other nodes how they are, and keeps in mind that they run. For one thread at a time.
public final class MemberStatusClient implements AutoCloseable {

  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  /// Calls in a row without an answer, after which the next one gets a new connection.
  private static final int UNANSWERED = 5;

  private static final Logger LOG = LoggerFactory.getLogger(MemberStatusClient.class);

  private final ReplicaConfig config;
  private final KnownNodeIds knownPeers;
  private final MemberClocks clocks;
  private final NodeChannels channels;
  private final SeenDirectoryStates seen;
  private final Map<String, ManagedChannel> byAddress = new HashMap<>();
  private final Map<String, Integer> unanswered = new ConcurrentHashMap<>();
  private final LogLimit refusalLog = LogLimit.oncePerMinute();
  private volatile boolean lockedOut;
  private volatile Optional<Supplier<DirectoryState>> directory = Optional.empty();
  private volatile Consumer<Map<String, Vitals>> answered = _ -> {};

  /// @param clocks receives the time of each node's clock
  public MemberStatusClient(
      ReplicaConfig config,
      KnownNodeIds knownPeers,
      SeenDirectoryStates seen,
      MemberClocks clocks) {
    this.config = config;
    this.clocks = clocks;
    this.knownPeers = knownPeers;
    this.seen = seen;
    this.channels = new NodeChannels(config.tls());
  }

  /// Sends `state`, how far this node's directory has come, with all further requests.
  public void sendDirectoryState(Supplier<DirectoryState> state) {
    directory = Optional.of(state);
  }

  /// From here on shows all answers to `listener`.
  public void listen(Consumer<Map<String, Vitals>> listener) {
    answered = listener;
  }

  /// Requests the status of `nodes`, each with its sum at `index`; nodes that do not answer are
  /// left out.
  ///
  /// @param nodes ids and addresses
  public Map<String, Vitals> ask(Map<String, String> nodes, long index) {
    forget(nodes);
    VitalsRequest.Builder request =
        VitalsRequest.newBuilder()
            .setCluster(config.cluster())
            .setIndex(index)
            .setCaller(config.node());
    directory.map(Supplier::get).map(StaleDirectoryCheck::encode).ifPresent(request::setDirectory);
    Map<String, Future<Vitals>> calls = new TreeMap<>();
    nodes.forEach((node, address) -> calls.put(node, call(node, address, request.build())));
    Map<String, Vitals> answers = new TreeMap<>();
    calls.forEach((node, call) ->
        answer(node, call)
            .filter(memberStatus -> memberStatus.getNode().equals(node))
            .ifPresent(memberStatus -> answers.put(node, memberStatus)));
    remember(answers.keySet());
    seen.keep();
    answered.accept(answers);
    return answers;
  }

  /// Whether a member has refused this node's certificate, because the cluster has removed its id.
  boolean isLockedOut() {
    return lockedOut;
  }

  private void remember(Set<String> running) {
    try {
      knownPeers.add(running);
    } catch (IOException e) {
      LOG.warn("The ids of running members ({}) could not be stored; trying again", running, e);
    }
  }

  private void forget(Map<String, String> nodes) {
    byAddress
        .entrySet()
        .removeIf(known -> {
          boolean gone = !nodes.containsValue(known.getKey());
          if (gone) {
            known.getValue().shutdownNow();
          }
          return gone;
        });
  }

  private Future<Vitals> call(String node, String address, VitalsRequest request) {
    ManagedChannel channel = byAddress.computeIfAbsent(address, this::open);
    if (channel.getState(true) == ConnectivityState.TRANSIENT_FAILURE) {
      // gRPC by itself would wait for longer and longer.
      channel.resetConnectBackoff();
    }
    long sent = System.nanoTime();
    ListenableFuture<Vitals> call =
        ClientCalls.futureUnaryCall(
            channel.newCall(
                MemberStatusService.STATUS,
                CallOptions.DEFAULT.withDeadlineAfter(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)),
            request);
    call.addListener(
        () -> {
          renewIfSilent(address, channel, call.state() == Future.State.SUCCESS);
          readClock(node, call, sent, System.nanoTime());
        },
        Runnable::run);
    return call;
  }

  /// After a partition TCP may be silent for long on a connection that is otherwise sound, and gRPC
  /// waits without a limit for the handshake of a new one.
  private void renewIfSilent(String address, ManagedChannel channel, boolean answered) {
    if (answered) {
      unanswered.remove(address);
    } else if (unanswered.merge(address, 1, Integer::sum) % UNANSWERED == 0) {
      channel.enterIdle();
    }
  }

  private ManagedChannel open(String address) {
    return channels
        .to(address)
        .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) TIMEOUT.toMillis())
        .build();
  }

  private void readClock(String node, Future<Vitals> call, long sentNanos, long receivedNanos) {
    if (call.state() == Future.State.SUCCESS && call.resultNow().getNode().equals(node)) {
      long millis = call.resultNow().getUnixMillis();
      Duration jump = Duration.ofMillis(call.resultNow().getJumpMillis());
      clocks.read(
          node,
          millis == 0
              ? Optional.empty()
              : Optional.of(new WallTime(Instant.ofEpochMilli(millis), jump)),
          sentNanos,
          receivedNanos);
    }
  }

  private Optional<Vitals> answer(String node, Future<Vitals> call) {
    try {
      return Optional.of(call.get(2 * TIMEOUT.toMillis(), TimeUnit.MILLISECONDS));
    } catch (ExecutionException | TimeoutException silent) {
      Status status = Status.fromThrowable(silent);
      if (status.getCode() == Status.Code.UNAUTHENTICATED) {
        lockedOut = true;
        refusalLog.log(_ -> LOG.warn("{} refuses this node: {}", node, status.getDescription()));
      }
      return Optional.empty();
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  @Override
  public void close() {
    byAddress.values().forEach(ManagedChannel::shutdownNow);
  }
}
