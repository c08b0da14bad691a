package dev.holdfast.replica.queue;

import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.replica.Committed;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/// Answers repeated requests at the leader without a log entry.
///
/// Clients repeat their requests when the cluster is slow. If each repeat went through the log, the
/// repeats alone could keep the cluster slow. So a repeat waits for its first attempt while that is
/// queued or in flight, and gets the remembered reply afterwards. The reply is that of a committed
/// entry, so it is right even at a leader that has been deposed meanwhile.
///
/// This class only saves work. A repeat that gets past it, as after a change of the leader, is
/// recognized by the state machine.
public final class Repeats {

  private final Map<Request.Key, PendingRequest> underWay = new ConcurrentHashMap<>();
  private final Supplier<State> applied;

  public Repeats(Supplier<State> applied) {
    this.applied = applied;
  }

  /// The outcome of `request`, if it repeats one that is under way or remembered.
  ///
  /// @param wantedFor how long the caller waits
  public Optional<CompletableFuture<Committed>> outcomeOf(Request request, Duration wantedFor) {
    // A request is in the applied state before it leaves the map, so this order misses none.
    return request
        .key()
        .flatMap(key ->
            Optional.ofNullable(underWay.get(key))
                .map(first -> first.repeated(wantedFor))
                .or(() -> remembered(key).map(CompletableFuture::completedFuture)));
  }

  private Optional<Committed> remembered(Request.Key key) {
    return applied
        .get()
        .requests()
        .find(key.id())
        .filter(first -> first.body().equals(key.body()))
        .map(first -> Committed.repeatOf(first.reply()));
  }

  /// Lets the repeats of `request` wait for `pending`.
  public void add(Request request, PendingRequest pending) {
    request
        .key()
        .ifPresent(key -> {
          underWay.put(key, pending);
          pending.whenSettled(() -> underWay.remove(key, pending));
        });
  }
}
