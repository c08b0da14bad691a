package dev.holdfast.client;

import dev.holdfast.contract.Failure;
import dev.holdfast.contract.Limits;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Continues one watch over any number of connections. `request` holds the position to continue
/// from. It advances only when a revision was received completely; after an interruption within a
/// revision, that revision is received again before any of it is delivered.
final class ResumingWatch<Q, E> implements Watch<E> {

  /// How long a stream may be silent. Nodes send a bookmark in every [Limits#BOOKMARK_INTERVAL],
  /// and a node that misses three is considered lost.
  static final Duration SILENCE = Limits.BOOKMARK_INTERVAL.multipliedBy(3);

  private static final Logger log = LoggerFactory.getLogger(ResumingWatch.class);

  private final Calls calls;
  private final WatchSource<Q, E> source;
  private final Duration silence;
  private Q request;
  private long revision;
  private Optional<Connection<Q, E>> connection = Optional.empty();
  private Optional<E> head = Optional.empty();
  private Optional<E> partial = Optional.empty();
  private int failures;

  /// The failure of a node that no longer keeps the position, and the number of nodes still to be
  /// asked: a restarted node keeps fewer changes than the others.
  private Optional<Failure> gone = Optional.empty();

  private int nodesToAsk;
  private long retryAtNanos = System.nanoTime();
  private String lastError = "no node was asked";
  private volatile boolean closed;

  private ResumingWatch(Calls calls, WatchSource<Q, E> source, Q request, Duration silence) {
    this.calls = calls;
    this.source = source;
    this.silence = silence;
    this.request = request;
  }

  /// Opens a watch, which delivers all changes from this moment on.
  ///
  /// @param silence how long a stream may be silent after its first message, before the watch moves
  ///   to another node
  static <Q, E> Watch<E> open(Calls calls, WatchSource<Q, E> source, Q request, Duration silence) {
    ResumingWatch<Q, E> watch = new ResumingWatch<>(calls, source, request, silence);
    try {
      watch.head = watch.next(calls.options().deadline());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    if (watch.head.isEmpty()) {
      watch.close();
      throw new UnreachableException(
          "The watch could not start; the last attempt: " + watch.lastError);
    }
    return watch;
  }

  @Override
  public Optional<E> next(Duration wait) throws InterruptedException {
    if (head.isPresent()) {
      Optional<E> first = head;
      head = Optional.empty();
      return first;
    }
    long until = System.nanoTime() + wait.toNanos();
    while (!closed && System.nanoTime() < until) {
      Optional<E> event =
          connection.isPresent() ? receive(connection.get(), until) : Optional.empty();
      if (event.isPresent()) {
        return event;
      }
      if (connection.isEmpty()) {
        connect(until);
      }
    }
    return Optional.empty();
  }

  private void connect(long until) throws InterruptedException {
    long pause = Math.min(retryAtNanos, until) - System.nanoTime();
    if (pause > 0) {
      TimeUnit.NANOSECONDS.sleep(pause);
    }
    if (!closed && System.nanoTime() >= retryAtNanos) {
      Node node = calls.nodes().current();
      lastError = node.address() + ": no answer came in time";
      Duration timeout = timeout();
      connection =
          Optional.of(new Connection<>(node, node.stream(source.method(), request), timeout));
    }
  }

  /// How long to wait for the first message of a new connection, which nodes send at once.
  private Duration timeout() {
    Duration grown = calls.options().tryTimeout().multipliedBy(1L << Math.min(failures, 16));
    return grown.compareTo(silence) < 0 ? grown : silence;
  }

  private Optional<E> receive(Connection<Q, E> from, long until) throws InterruptedException {
    long now = System.nanoTime();
    long waitNanos = Math.max(1, Math.min(until, from.silentAtNanos) - now);
    try {
      E message = from.call.read(waitNanos, TimeUnit.NANOSECONDS);
      if (message == null) {
        broken(from, new Failure.Unavailable("the node ended the stream", Duration.ZERO));
        return Optional.empty();
      }
      from.received(silence);
      failures = 0;
      gone = Optional.empty();
      return whole(message);
    } catch (TimeoutException late) {
      if (System.nanoTime() >= from.silentAtNanos) {
        broken(from, new Failure.Unavailable("the node stopped responding", Duration.ZERO));
      }
    } catch (StatusException thrown) {
      broken(from, from.node.failure(thrown));
    }
    return Optional.empty();
  }

  private Optional<E> whole(E message) {
    E event = partial.map(begun -> source.joined(begun, message)).orElse(message);
    if (source.isContinued(event)) {
      partial = Optional.of(event);
      return Optional.empty();
    }
    partial = Optional.empty();
    if (source.completesRevision(event)) {
      revision = source.revision(event);
      request = source.resumed(request, revision);
    }
    return Optional.of(event);
  }

  private void broken(Connection<Q, E> from, Failure failure) {
    from.call.cancel("the watch continues at another node", null);
    connection = Optional.empty();
    partial = Optional.empty();
    if (closed) {
      return;
    }
    if (gone.isPresent() && --nodesToAsk <= 0) {
      giveUp(gone.get());
    }
    switch (failure.kind()) {
      case UNAVAILABLE, TLS_MISMATCH, TOO_LATE, OUTCOME_UNKNOWN -> retry(from.node, failure);
      case HISTORY_GONE, AUDIT_GONE -> askTheOthers(from.node, failure);
      case REFUSED, INVALID_INPUT, NOT_FOUND, NOT_PERMITTED, UNAUTHENTICATED -> giveUp(failure);
      case OVER_LIMIT, THROTTLED, BROKEN, OUTCOME_FORGOTTEN -> giveUp(failure);
    }
  }

  private void retry(Node node, Failure failure) {
    calls.moveOn(node, failure);
    failures++;
    retryAtNanos = System.nanoTime() + Attempts.pause(failures).toNanos();
    lastError = node.address() + ": " + failure.message();
    // An outage would otherwise fill the log with several lines a second.
    log.atLevel(Integer.bitCount(failures) == 1 ? Level.INFO : Level.DEBUG)
        .log(
            "The watch at {} was interrupted and continues after revision {} (attempt {}): {}",
            node.address(),
            revision,
            failures,
            failure.message());
  }

  private void askTheOthers(Node node, Failure failure) {
    if (gone.isEmpty()) {
      gone = Optional.of(failure);
      nodesToAsk = calls.nodes().addresses().size() - 1;
    }
    if (nodesToAsk <= 0) {
      giveUp(failure);
    }
    calls.nodes().leave(node);
    retry(node, failure);
  }

  private void giveUp(Failure failure) {
    close();
    throw HoldfastException.of(failure);
  }

  @Override
  public long revision() {
    return revision;
  }

  @Override
  public boolean isClosed() {
    return closed;
  }

  @Override
  public void close() {
    closed = true;
    connection.ifPresent(open -> open.call.cancel("the watch is closed", null));
  }

  /// One stream, with the time at which it counts as lost unless a message arrives.
  private static final class Connection<Q, E> {
    final Node node;
    final BlockingClientCall<Q, E> call;
    long silentAtNanos;

    Connection(Node node, BlockingClientCall<Q, E> call, Duration timeout) {
      this.node = node;
      this.call = call;
      this.silentAtNanos = System.nanoTime() + timeout.toNanos();
    }

    void received(Duration silence) {
      silentAtNanos = System.nanoTime() + silence.toNanos();
    }
  }
}
