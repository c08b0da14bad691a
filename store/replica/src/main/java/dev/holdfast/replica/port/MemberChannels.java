package dev.holdfast.replica.port;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/// Keeps gRPC channels to the current members connected, also while they have no calls, because a
/// new leader needs them at once.
///
/// The Raft port uses Ratis' own copy of gRPC, which shares no type with the gRPC of the API. So
/// this class reaches its channels through a [Library].
///
/// @param <C> the `ManagedChannel` of that library
public final class MemberChannels<C> implements AutoCloseable {

  /// The constants of gRPC's `ConnectivityState`.
  public enum State {
    IDLE,
    CONNECTING,
    READY,
    TRANSIENT_FAILURE,
    SHUTDOWN
  }

  /// The methods of gRPC's `ManagedChannel`.
  public interface Library<C> {
    State state(C channel, boolean connect);

    void notifyWhenStateChanged(C channel, State from, Runnable callback);

    void resetConnectBackoff(C channel);

    void enterIdle(C channel);

    void shutdown(C channel);

    void shutdownNow(C channel);
  }

  /// The delay is short, because a node that returns may become leader at once.
  private static final Executor RETRIES =
      CompletableFuture.delayedExecutor(250, TimeUnit.MILLISECONDS);

  private static final Executor HANDSHAKE_CHECKS =
      CompletableFuture.delayedExecutor(10, TimeUnit.SECONDS);

  private record Member<C>(String address, List<C> channels) {}

  private final Library<C> grpc;
  private final Supplier<Map<String, String>> addresses;
  private final Function<String, List<C>> open;
  private final Map<String, Member<C>> byId = new ConcurrentHashMap<>();
  private boolean closed;

  /// @param addresses returns the current members' addresses by their ids
  /// @param open builds the channels to one address
  public MemberChannels(
      Library<C> grpc, Supplier<Map<String, String>> addresses, Function<String, List<C>> open) {
    this.grpc = grpc;
    this.addresses = addresses;
    this.open = open;
    updateMembers();
  }

  /// The channels to a node, if it is a member.
  public Optional<List<C>> to(String id) {
    if (!byId.containsKey(id)) {
      updateMembers();
    }
    return Optional.ofNullable(byId.get(id)).map(Member::channels);
  }

  /// Replaces the connections to a member that has not answered in time. After a partition, TCP can
  /// wait for a long time before it sends again on an old connection.
  void renew(String id) {
    Member<C> member = byId.get(id);
    if (member != null) {
      member.channels().stream()
          .filter(channel -> grpc.state(channel, false) == State.READY)
          .forEach(grpc::enterIdle);
    }
  }

  /// Connects to new members and closes the channels of removed ones.
  private synchronized void updateMembers() {
    if (closed) {
      return;
    }
    Map<String, String> current = addresses.get();
    byId.forEach((id, member) -> {
      if (!member.address().equals(current.get(id))) {
        byId.remove(id);
        member.channels().forEach(grpc::shutdown);
      }
    });
    current.forEach((id, address) -> byId.computeIfAbsent(id, _ -> connect(address)));
  }

  private Member<C> connect(String address) {
    List<C> channels = open.apply(address);
    channels.forEach(this::keepConnected);
    channels.forEach(this::limitHandshakes);
    return new Member<>(address, channels);
  }

  /// Reconnects at a fixed interval. gRPC's own backoff would grow longer and longer, and fail all
  /// calls in the meantime. Each retry also checks whether the member was removed.
  private void keepConnected(C channel) {
    State state = grpc.state(channel, true);
    switch (state) {
      case TRANSIENT_FAILURE -> {
        grpc.resetConnectBackoff(channel);
        RETRIES.execute(() -> {
          keepConnected(channel);
          updateMembers();
        });
      }
      case IDLE, CONNECTING, READY ->
          grpc.notifyWhenStateChanged(channel, state, () -> keepConnected(channel));
      case SHUTDOWN -> {
        // The member was removed, or this node is stopping.
      }
    }
  }

  /// gRPC waits without a limit for the handshake of a machine that accepted a connection and then
  /// lost power. So a channel that is not ready at a check connects anew.
  private void limitHandshakes(C channel) {
    HANDSHAKE_CHECKS.execute(() -> {
      State state = grpc.state(channel, false);
      if (state != State.SHUTDOWN) {
        if (state != State.READY) {
          grpc.enterIdle(channel);
        }
        limitHandshakes(channel);
      }
    });
  }

  /// Cancels all calls. Later calls fail as `UNAVAILABLE`.
  @Override
  public synchronized void close() {
    closed = true;
    byId.values().forEach(member -> member.channels().forEach(grpc::shutdownNow));
  }
}
