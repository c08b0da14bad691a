package dev.holdfast.client;

import com.google.protobuf.Message;
import dev.holdfast.contract.Failure;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/// The attempts of one call: their timeouts, the pauses between them, and the final exception. Once
/// an attempt may have made the change, the call can no longer end as merely unreachable.
final class Attempts {

  private static final Duration FIRST_PAUSE = Duration.ofMillis(50);

  /// A cluster elects a new leader within a second or two. A longer pause would extend the outage
  /// for this client.
  private static final Duration LONGEST_PAUSE = Duration.ofMillis(250);

  private static final Duration SHORTEST_ATTEMPT = Duration.ofMillis(250);

  private final ClientOptions options;
  private final boolean change;

  /// The last error of each node, by address.
  private final Map<String, String> troubles = new LinkedHashMap<>();

  /// Addresses of nodes at which TLS cannot succeed.
  private final Set<String> mismatched = new HashSet<>();

  private String requestId = "";
  private long deadlineNanos;
  private int failures;

  /// The reason a node gave for answering late. It is kept, because the last attempt may be too
  /// short to get one.
  private Optional<String> lateness = Optional.empty();

  private boolean mayHaveHappened;
  private long sentNanos;

  private Attempts(ClientOptions options, boolean change) {
    this.options = options;
    this.change = change;
    this.deadlineNanos = System.nanoTime() + options.deadline().toNanos();
  }

  /// The tries of a call that changes nothing, or nothing that matters twice.
  static Attempts ofRead(ClientOptions options) {
    return new Attempts(options, false);
  }

  static Attempts ofChange(ClientOptions options) {
    return new Attempts(options, true);
  }

  /// The tries from here on are of the change with this id. Of an earlier one the outcome is known.
  void under(String id) {
    requestId = id;
    mayHaveHappened = false;
    sentNanos = System.nanoTime();
  }

  /// `request` with the time since its first attempt, if an earlier attempt may have been carried
  /// out: the store remembers outcomes only for a while.
  <Q extends Message> Q withAge(Q request) {
    return mayHaveHappened
        ? Headers.triedFor(request, Duration.ofNanos(System.nanoTime() - sentNanos))
        : request;
  }

  /// How long the try that comes now may take.
  Duration timeout() {
    long timeout = options.tryTimeout().toNanos() << Math.min(failures, 16);
    return Duration.ofNanos(Math.max(1, Math.min(timeout, left())));
  }

  /// Notes that the call has come further: it gets its whole time again.
  void progressed() {
    deadlineNanos = System.nanoTime() + options.deadline().toNanos();
    failures = 0;
    troubles.clear();
  }

  /// Returns when it is time for another try.
  ///
  /// @throws HoldfastException if another try would not help, or there is no time left for one
  void failed(String address, Failure failure) {
    switch (failure.kind()) {
      case UNAVAILABLE ->
          again(address, failure.message(), ((Failure.Unavailable) failure).retryAfter());
      case TLS_MISMATCH -> mismatched(address, failure.message());
      case TOO_LATE -> {
        lateness = Optional.of(failure.message());
        again(address, failure.message(), Duration.ZERO);
      }
      case OUTCOME_UNKNOWN -> {
        mayHaveHappened = change;
        again(address, lateness.orElse(reason(address, failure)), Duration.ZERO);
      }
      case OUTCOME_FORGOTTEN ->
          throw OutcomeUnknownException.forgotten(requestId, failure.message());
      case BROKEN -> throw broken(address, (Failure.Broken) failure);
      case OVER_LIMIT -> awaitRoom(HoldfastException.of(failure));
      case THROTTLED -> {
        // Calls.change repeats a throttled change, under another id.
        if (change) {
          throw HoldfastException.of(failure);
        }
        awaitRoom(HoldfastException.of(failure));
      }
      case NOT_PERMITTED, UNAUTHENTICATED ->
          // An earlier try may have been let through, and its right taken away since.
          throw mayHaveHappened
              ? new OutcomeUnknownException(requestId, failure.message() + ".")
              : HoldfastException.of(failure);
      case REFUSED, INVALID_INPUT, NOT_FOUND, HISTORY_GONE, AUDIT_GONE ->
          throw HoldfastException.of(failure);
    }
  }

  /// What the node said before, if the deadline cut this attempt short.
  private String reason(String address, Failure failure) {
    return left() > 0 ? failure.message() : troubles.getOrDefault(address, failure.message());
  }

  /// Each failure moves the call to the next node, so at the second one here all have been tried.
  /// Nodes that failed for other reasons may recover.
  private void mismatched(String address, String message) {
    if (!mismatched.add(address) && mismatched.containsAll(troubles.keySet())) {
      throw givenUp(troubles());
    }
    again(address, message, Duration.ZERO);
  }

  private HoldfastException broken(String address, Failure.Broken broken) {
    if (!change || !failedInside(broken)) {
      return HoldfastException.of(broken);
    }
    mayHaveHappened = true;
    return givenUp(sentence("The node at %s failed inside".formatted(address), broken.message()));
  }

  /// Waits until the time that `full` names, plus a random part, so that refused clients do not all
  /// return at once.
  ///
  /// @throws HoldfastException if waiting does not help or is not wanted, or there is no time left
  void awaitRoom(HoldfastException full) {
    Optional<Duration> pause =
        full.retryAfter().filter(wait -> options.waitsForRoom()).map(Attempts::withJitter);
    if (pause.isEmpty() || !slept(pause.get())) {
      throw mayHaveHappened
          ? new OutcomeUnknownException(requestId, full.getMessage() + ".")
          : full;
    }
  }

  private static Duration withJitter(Duration atLeast) {
    return atLeast.plus(
        Duration.ofNanos(ThreadLocalRandom.current().nextLong(atLeast.toNanos() / 2 + 1)));
  }

  private static boolean failedInside(Failure.Broken broken) {
    return switch (broken.code()) {
      case INTERNAL, DATA_LOSS -> true;
      case OK, ALREADY_EXISTS, PERMISSION_DENIED, UNAUTHENTICATED, UNIMPLEMENTED -> false;
      case CANCELLED, UNKNOWN, INVALID_ARGUMENT, DEADLINE_EXCEEDED, NOT_FOUND -> false;
      case RESOURCE_EXHAUSTED, FAILED_PRECONDITION, ABORTED, OUT_OF_RANGE, UNAVAILABLE -> false;
    };
  }

  private void again(String address, String message, Duration atLeast) {
    failures++;
    troubles.put(address, message);
    Duration pause = longer(atLeast, pause(failures));
    if (!slept(pause)) {
      throw givenUp("No answer within %s. ".formatted(readable(options.deadline())) + troubles());
    }
  }

  private String troubles() {
    return troubles.entrySet().stream()
        .map(trouble -> sentence("At " + trouble.getKey(), trouble.getValue()))
        .collect(Collectors.joining(" "));
  }

  /// @return whether the pause fitted into the time left and nobody interrupted it
  private boolean slept(Duration pause) {
    if (pause.toNanos() + neededForAttempt() >= left()) {
      return false;
    }
    try {
      TimeUnit.NANOSECONDS.sleep(pause.toNanos());
      return true;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /// An attempt that the deadline cuts short leaves the outcome of a change unknown. So a change
  /// that was certainly not made ends a little early, and its caller learns that.
  private long neededForAttempt() {
    return change && !mayHaveHappened
        ? Math.min(SHORTEST_ATTEMPT.toNanos(), options.deadline().toNanos() / 4)
        : 0;
  }

  private static String sentence(String what, String message) {
    return what + ": " + message + (message.endsWith(".") ? "" : ".");
  }

  private HoldfastException givenUp(String circumstances) {
    return mayHaveHappened
        ? new OutcomeUnknownException(requestId, circumstances)
        : new UnreachableException(circumstances);
  }

  private static String readable(Duration duration) {
    return duration.toMillis() % 1000 == 0
        ? duration.toSeconds() + " s"
        : duration.toMillis() + " ms";
  }

  /// Grows with each failure, with a random part so that many clients do not retry at once.
  static Duration pause(int failures) {
    long ceiling =
        Math.min(
            LONGEST_PAUSE.toNanos(),
            FIRST_PAUSE.toNanos() << Math.min(Math.max(0, failures - 1), 16));
    return Duration.ofNanos(ThreadLocalRandom.current().nextLong(ceiling / 2, ceiling + 1));
  }

  private static Duration longer(Duration one, Duration other) {
    return one.compareTo(other) >= 0 ? one : other;
  }

  private long left() {
    return deadlineNanos - System.nanoTime();
  }
}
