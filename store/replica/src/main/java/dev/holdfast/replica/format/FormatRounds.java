package dev.holdfast.replica.format;

import dev.holdfast.contract.RepeatedWork;
import dev.holdfast.protocol.state.Formats;
import dev.holdfast.replica.ReplicaConfig;
import dev.holdfast.replica.codec.SnapshotFormat.KnownFormats;
import dev.holdfast.replica.codec.SnapshotFormat.KnownFormatsRequest;
import dev.holdfast.replica.port.PeerChannels;
import dev.holdfast.replica.port.Timeouts;
import dev.holdfast.replica.snapshot.SnapshotService;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;

/// Requests the other members' format versions, while this node leads and a newer version than the
/// one in use is possible. Stops once the newest is in use.
public final class FormatRounds implements AutoCloseable {

  private static final Duration EVERY = Duration.ofMillis(500);
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private final String cluster;
  private final PeerChannels channels;
  private final Supplier<Set<String>> others;
  private final FormatRaiser raiser;
  private final ScheduledExecutorService rounds;
  private final RepeatedWork round = new RepeatedWork("requesting format versions", this::round);

  /// @param others all members but this one, learners too
  public FormatRounds(
      ReplicaConfig config,
      PeerChannels channels,
      Supplier<Set<String>> others,
      FormatRaiser raiser) {
    this.cluster = config.cluster();
    this.channels = channels;
    this.others = others;
    this.raiser = raiser;
    this.rounds =
        Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("formats-" + config.node()).factory());
    rounds.scheduleWithFixedDelay(round, EVERY.toMillis(), EVERY.toMillis(), TimeUnit.MILLISECONDS);
  }

  /// Sends the requests at once. Completes when all members have answered or timed out and a new
  /// version, if any, is applied here; after `limit` at the latest, because a node that stops sends
  /// no more requests.
  public CompletableFuture<Void> now(Duration limit) {
    CompletableFuture<Void> asked = new CompletableFuture<>();
    Timeouts.unlessDone(asked, limit, () -> asked.complete(null));
    try {
      rounds.execute(() -> {
        round.run();
        asked.complete(null);
      });
    } catch (RejectedExecutionException closing) {
      asked.complete(null);
    }
    return asked;
  }

  private void round() {
    if (raiser.isNeeded()) {
      Set<String> asked = others.get();
      Map<String, Integer> newest = new TreeMap<>();
      asked.forEach(node -> newestOf(node).ifPresent(version -> newest.put(node, version)));
      raiser.heard(asked, newest);
    } else if (raiser.isDone()) {
      rounds.shutdown();
    }
  }

  /// The newest version that a member can read; absent where it does not answer.
  private OptionalInt newestOf(String node) {
    Optional<ManagedChannel> channel = channels.to(node);
    if (channel.isEmpty()) {
      return OptionalInt.empty();
    }
    try {
      KnownFormats known =
          ClientCalls.blockingUnaryCall(
              channel.get(),
              SnapshotService.KNOWN_FORMATS,
              CallOptions.DEFAULT.withDeadlineAfter(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS),
              KnownFormatsRequest.newBuilder().setCluster(cluster).build());
      return OptionalInt.of(known.getNewest());
    } catch (StatusRuntimeException failed) {
      // Releases that can read the first format only do not have this call.
      return failed.getStatus().getCode() == Status.Code.UNIMPLEMENTED
          ? OptionalInt.of(Formats.OLDEST)
          : OptionalInt.empty();
    }
  }

  @Override
  public void close() {
    rounds.shutdownNow();
  }
}
