package dev.holdfast.server.read;

import dev.holdfast.contract.Failure;
import dev.holdfast.mapping.Field;
import dev.holdfast.replica.Applied;
import dev.holdfast.replica.NotLeaderException;
import dev.holdfast.replica.Replica;
import dev.holdfast.replica.ReplicaStatus;
import dev.holdfast.replica.read.SharedRounds;
import dev.holdfast.server.call.Lane;
import dev.holdfast.server.call.Peers;
import dev.holdfast.server.call.SerialExecutor;
import dev.holdfast.server.call.WaitLimit;
import dev.holdfast.server.watch.RecentChanges;
import dev.holdfast.v1.ClusterServiceGrpc;
import dev.holdfast.v1.ConfirmRequest;
import dev.holdfast.v1.ConfirmResponse;
import dev.holdfast.v1.Consistency;
import dev.holdfast.v1.ReadOptions;
import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/// Finds the state from which a read may be answered. For a linearizable read, the leader first
/// confirms that the state is up to date. A local read only waits for the revision that it asks
/// for, unless the node has no data and has never been up to date. A node that has just joined
/// would otherwise report that no name exists.
public final class Reads {

  /// How often a read that waits for a revision checks the state again. Installing a snapshot
  /// advances the state without a change event.
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  private static final Duration RETRY_AFTER = Duration.ofMillis(200);

  private final Replica replica;
  private final SharedRounds<Long> confirmations;
  private final RecentChanges changes;
  private volatile boolean hasBeenUpToDate;

  public Reads(Replica replica, Peers peers, RecentChanges changes) {
    this.replica = replica;
    this.confirmations =
        new SharedRounds<>(
            new LeaderConfirmation(replica, peers), Executors.newVirtualThreadPerTaskExecutor());
    this.changes = changes;
  }

  public ReadState at(ReadOptions options) {
    WaitLimit timeout = WaitLimit.ofThisCall();
    return switch (options.getConsistency()) {
      case CONSISTENCY_UNSPECIFIED, CONSISTENCY_LINEARIZABLE -> {
        Applied confirmed = confirmed(upToDate(), timeout);
        yield ReadState.confirmed(
            confirmed.state().revision() >= options.getMinRevision()
                ? confirmed
                : awaitRevision(options.getMinRevision(), timeout),
            replica.clock().now());
      }
      case CONSISTENCY_LOCAL -> {
        boolean mayBeEmpty = hasBeenUpToDate;
        ReadState found = local(options, timeout);
        if (mayBeEmpty || found.state().revision() > 0) {
          yield found;
        }
        if (!isConfirmedSoon(timeout)) {
          throw withoutData();
        }
        yield local(options, timeout);
      }
      case UNRECOGNIZED ->
          throw Field.of("read.consistency")
              .invalid("is not a consistency level that this node supports");
    };
  }

  /// Like [#at], for a call that reports on this node itself, and so is also of use while the node
  /// has no data.
  public ReadState evenWithoutData(ReadOptions options) {
    return options.getConsistency() == Consistency.CONSISTENCY_LOCAL
        ? local(options, WaitLimit.ofThisCall())
        : at(options);
  }

  /// Like [#evenWithoutData], but a request that names no consistency gets a local read if no
  /// leader confirms the state soon.
  public ReadState confirmedIfPossible(ReadOptions options) {
    if (options.getConsistency() != Consistency.CONSISTENCY_UNSPECIFIED) {
      return evenWithoutData(options);
    }
    WaitLimit timeout = WaitLimit.ofThisCall();
    return isConfirmedSoon(timeout)
        ? ReadState.confirmed(
            awaitRevision(options.getMinRevision(), timeout), replica.clock().now())
        : local(options, WaitLimit.ofThisCall());
  }

  private ReadState local(ReadOptions options, WaitLimit timeout) {
    // Read before the state, so the state is at least as new.
    Duration age = replica.standing().sinceLeader();
    return ReadState.local(
        awaitRevision(options.getMinRevision(), timeout), replica.clock().now(), age);
  }

  private boolean isConfirmedSoon(WaitLimit timeout) {
    Duration wait = shorter(LeaderConfirmation.TIMEOUT, timeout.left().dividedBy(2));
    try {
      new WaitLimit(Deadline.after(wait.toNanos(), TimeUnit.NANOSECONDS), false).await(upToDate());
      return true;
    } catch (TimeoutException | ExecutionException _) {
      return false;
    }
  }

  private StatusRuntimeException withoutData() {
    return new Failure.Unavailable(
            "Node %s has no data, and cannot confirm that the store is empty; ask another node, or try again when it has caught up"
                .formatted(replica.standing().node()),
            RETRY_AFTER)
        .toException();
  }

  /// Confirms a linearizable read for another node, and returns the log index that it must have
  /// applied. This node asks no other node in turn, which could form a cycle.
  public long confirmHere() {
    return confirmed(replica.confirm(), WaitLimit.ofThisCall());
  }

  /// The state as soon as it holds everything that was acknowledged before the call.
  public CompletableFuture<Applied> upToDate() {
    CompletableFuture<Applied> applied = confirmations.join().thenCompose(replica::awaitApplied);
    return hasBeenUpToDate
        ? applied
        : applied.thenApply(it -> {
          hasBeenUpToDate = true;
          return it;
        });
  }

  private <T> T confirmed(CompletableFuture<T> confirmation, WaitLimit timeout) {
    try {
      return timeout.await(confirmation);
    } catch (TimeoutException _) {
      throw new Failure.TooLate(
              "Node %s could not confirm in time that its state is up to date; try again, or"
                      .formatted(replica.standing().node())
                  + " read locally")
          .toException();
    } catch (ExecutionException failed) {
      throw unconfirmed(failed.getCause());
    }
  }

  private StatusRuntimeException unconfirmed(Throwable cause) {
    return new Failure.Unavailable(
            "Node %s cannot confirm that this read is up to date (%s); try again, or read locally"
                .formatted(replica.standing().node(), cause.getMessage()),
            RETRY_AFTER)
        .toException();
  }

  private Applied awaitRevision(long revision, WaitLimit timeout) {
    Applied applied = replica.applied();
    // The last tenth of the caller's time is kept for the response. After its deadline, the caller
    // would not receive the reason for the failure.
    Duration forResponse = timeout.left().dividedBy(10);
    while (applied.state().revision() < revision) {
      Duration left = timeout.left().minus(forResponse);
      if (!left.isPositive()) {
        throw new Failure.TooLate(
                "Node %s has only reached revision %d, and the read asks for %d"
                    .formatted(replica.standing().node(), applied.state().revision(), revision))
            .toException();
      }
      SerialExecutor.pass();
      changes.awaitAfter(applied.state().revision(), shorter(POLL_INTERVAL, left));
      applied = replica.applied();
    }
    return applied;
  }

  private static Duration shorter(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }

  /// Asks the leader, which may be this node, for the log index that this node must have applied
  /// before it answers a linearizable read.
  private static final class LeaderConfirmation implements Supplier<CompletableFuture<Long>> {

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final Replica replica;
    private final Peers peers;

    LeaderConfirmation(Replica replica, Peers peers) {
      this.replica = replica;
      this.peers = peers;
    }

    @Override
    public CompletableFuture<Long> get() {
      ReplicaStatus now = replica.standing();
      if (now.leader().isEmpty()) {
        return CompletableFuture.failedFuture(new NotLeaderException("no leader is known"));
      }
      String leader = now.leader().get();
      if (leader.equals(now.node())) {
        return replica.confirm();
      }
      Optional<Channel> channel = peers.channelTo(leader, Lane.FAST);
      return channel.isPresent()
          ? ask(channel.get(), now.node())
          : CompletableFuture.failedFuture(
              new NotLeaderException(
                  "the leader, %s, has no known gRPC address".formatted(leader)));
    }

    private static CompletableFuture<Long> ask(Channel channel, String node) {
      CompletableFuture<Long> answer = new CompletableFuture<>();
      // Many reads share this call: it must not end with the context of the first of them.
      Context.ROOT.run(() ->
          ClusterServiceGrpc.newStub(channel)
              .withDeadlineAfter(TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)
              .confirm(ConfirmRequest.newBuilder().setNodeId(node).build(), new Answer(answer)));
      return answer;
    }

    private record Answer(CompletableFuture<Long> future)
        implements StreamObserver<ConfirmResponse> {

      @Override
      public void onNext(ConfirmResponse response) {
        future.complete(response.getReadIndex());
      }

      @Override
      public void onError(Throwable failure) {
        future.completeExceptionally(failure);
      }

      @Override
      public void onCompleted() {
        if (!future.isDone()) {
          future.completeExceptionally(new NotLeaderException("the leader answered with nothing"));
        }
      }
    }
  }
}
