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
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/// The retry logic of one call: the timeout of each attempt, the pauses between attempts, and the
/// exception with which the call ends. If any attempt may have made the change, the call never ends
/// with [UnreachableException], but with [OutcomeUnknownException].
final class Attempts {

  private static final Duration FIRST_PAUSE = Duration.ofMillis(50);

  /// A cluster elects a new leader within a second or two. A longer pause would extend the outage
  /// for this client.
  private static final Duration MAX_PAUSE = Duration.ofMillis(250);

  private static final Duration MIN_ATTEMPT = Duration.ofMillis(250);

  private final ClientOptions options;
  private final boolean isChange;
  private final LongSupplier deadlineClock;

  /// The last error of each node, by address.
  private final Map<String, String> lastErrors = new LinkedHashMap<>();

  /// Addresses of nodes at which TLS cannot succeed.
  private final Set<String> mismatched = new HashSet<>();

  private final long beganNanos = System.nanoTime();
  private String requestId = "";
  private long deadlineNanos;
  private int failures;

  /// The reason that a node gave for being late. It is kept for the final exception, because the
  /// last attempt may time out before a node can give one.
  private Optional<String> lateAnswer = Optional.empty();

  /// The limit that has refused the previous attempt, if one has.
  private Optional<HoldfastException> lastOverload = Optional.empty();

  private boolean mayHaveHappened;
  private long sentNanos;

  private Attempts(ClientOptions options, LongSupplier deadlineClock, boolean isChange) {
    this.deadlineClock = deadlineClock;
    this.options = options;
    this.isChange = isChange;
    this.deadlineNanos = deadlineClock.getAsLong() + options.deadline().toNanos();
  }

  /// For a call that changes nothing, or that is harmless to repeat.
  static Attempts ofRead(ClientOptions options, LongSupplier deadlineClock) {
    return new Attempts(options, deadlineClock, false);
  }

  static Attempts ofChange(ClientOptions options, LongSupplier deadlineClock) {
    return new Attempts(options, deadlineClock, true);
  }

  /// Begins the attempts under a new request id. The outcome under any earlier id must be known.
  void begin(String id) {
    requestId = id;
    mayHaveHappened = false;
    sentNanos = System.nanoTime();
  }

  /// Adds the time since the first attempt to `request`, if an earlier attempt may have been
  /// carried out. The store needs it because it remembers outcomes only for a limited time.
  <Q extends Message> Q withAge(Q request) {
    return mayHaveHappened
        ? Headers.triedFor(request, Duration.ofNanos(System.nanoTime() - sentNanos))
        : request;
  }

  /// The timeout of the next attempt. It doubles with each failure, but ends at the deadline.
  Duration timeout() {
    long timeout = options.tryTimeout().toNanos() << Math.min(failures, 16);
    return Duration.ofNanos(Math.max(1, Math.min(timeout, remainingNanos())));
  }

  /// Restarts the deadline, because the call has made progress.
  void progressed() {
    deadlineNanos = deadlineClock.getAsLong() + options.deadline().toNanos();
    failures = 0;
    lastOverload = Optional.empty();
    lastErrors.clear();
  }

  /// Records a failed attempt, and returns when the next one is due.
  ///
  /// @throws HoldfastException if another attempt would not help, or there is no time left for one
  void failed(String address, Failure failure) {
    switch (failure.kind()) {
      case UNAVAILABLE ->
          retry(address, failure.message(), ((Failure.Unavailable) failure).retryAfter());
      case TLS_MISMATCH -> mismatched(address, failure.message());
      case TOO_LATE -> {
        lateAnswer = Optional.of(failure.message());
        retry(address, failure.message(), Duration.ZERO);
      }
      case OUTCOME_UNKNOWN -> {
        mayHaveHappened = isChange;
        retry(address, lateAnswer.orElse(reason(address, failure)), Duration.ZERO);
      }
      case OUTCOME_FORGOTTEN ->
          throw OutcomeUnknownException.forgotten(requestId, failure.message());
      case BROKEN -> throw broken(address, (Failure.Broken) failure);
      case OVER_LIMIT -> backOff(HoldfastException.of(failure));
      case THROTTLED -> {
        // Calls.change repeats a throttled change, under another id.
        if (isChange) {
          throw HoldfastException.of(failure);
        }
        backOff(HoldfastException.of(failure));
      }
      case NOT_PERMITTED, UNAUTHENTICATED ->
          // An earlier attempt may have succeeded before the caller lost its role.
          throw mayHaveHappened
              ? new OutcomeUnknownException(requestId, failure.message() + ".")
              : HoldfastException.of(failure);
      case REFUSED -> throw new RefusedException((Failure.Refused) failure, requestId);
      case INVALID_INPUT, NOT_FOUND, HISTORY_GONE, AUDIT_GONE ->
          throw HoldfastException.of(failure);
    }
  }

  /// The message of `failure`, or the node's previous error if the deadline cut this attempt short.
  private String reason(String address, Failure failure) {
    return remainingNanos() > 0
        ? failure.message()
        : lastErrors.getOrDefault(address, failure.message());
  }

  /// Gives up when TLS has failed at all nodes. Each failure moves the call to the next node, so a
  /// second mismatch at one address means that all were tried. The call continues if a node failed
  /// for another reason, because that node may recover.
  private void mismatched(String address, String message) {
    if (!mismatched.add(address) && mismatched.containsAll(lastErrors.keySet())) {
      throw finalException(lastErrors());
    }
    retry(address, message, Duration.ZERO);
  }

  private HoldfastException broken(String address, Failure.Broken broken) {
    if (!isChange || !failedInside(broken)) {
      return HoldfastException.of(broken);
    }
    mayHaveHappened = true;
    return finalException(
        sentence("The node at %s had an internal error".formatted(address), broken.message()));
  }

  /// Waits for the time that `full` asks for, plus a random part, so that refused clients do not
  /// all return at once.
  ///
  /// @throws HoldfastException if waiting does not help or is not wanted, or there is no time left
  void backOff(HoldfastException full) {
    Optional<Duration> pause =
        full.retryAfter().filter(wait -> options.waitsForRoom()).map(Attempts::withJitter);
    if (pause.isEmpty() || !slept(pause.get())) {
      throw overloadException(full);
    }
    lastOverload = Optional.of(full);
  }

  /// Waits for the call's turn at a node. Returns empty after the timeout of one attempt, so that
  /// the caller can choose the node again.
  ///
  /// @throws HoldfastException if waiting is not wanted, or there is no time left
  Optional<ConcurrencyLimit.Permit> awaitTurn(ConcurrencyLimit limit, String address) {
    long left = remainingNanos() - neededForAttempt();
    if (!options.waitsForRoom() || left <= 0 || Thread.currentThread().isInterrupted()) {
      throw overloadException(HoldfastException.of(limit.full(address)));
    }
    return limit.await(
        beganNanos, Duration.ofNanos(Math.min(left, options.tryTimeout().toNanos())));
  }

  private HoldfastException overloadException(HoldfastException full) {
    return mayHaveHappened ? new OutcomeUnknownException(requestId, full.getMessage() + ".") : full;
  }

  boolean isChange() {
    return isChange;
  }

  /// Whether an earlier attempt may have made the change.
  boolean mayHaveHappened() {
    return mayHaveHappened;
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

  private void retry(String address, String message, Duration atLeast) {
    failures++;
    lastErrors.put(address, message);
    Duration pause = longer(atLeast, pause(failures));
    boolean isCutShort = pause.toNanos() >= remainingNanos();
    if (isCutShort && lastOverload.isPresent()) {
      // The call has spent its time waiting for room, and the node had too little left to answer
      // in.
      throw overloadException(lastOverload.get());
    }
    lastOverload = Optional.empty();
    if (!slept(pause)) {
      throw finalException(
          "No answer within %s. ".formatted(readable(options.deadline())) + lastErrors());
    }
  }

  private String lastErrors() {
    return lastErrors.entrySet().stream()
        .map(error -> sentence("At " + error.getKey(), error.getValue()))
        .collect(Collectors.joining(" "));
  }

  /// Sleeps, and returns false if the pause does not fit into the remaining time or is interrupted.
  private boolean slept(Duration pause) {
    if (pause.toNanos() + neededForAttempt() >= remainingNanos()) {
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

  /// The time that must remain for another attempt to be worth starting. An attempt that the
  /// deadline cuts short leaves the outcome of a change unknown. It is better to give up a little
  /// early, while it is still certain that the change was not made.
  private long neededForAttempt() {
    return isChange && !mayHaveHappened
        ? Math.min(MIN_ATTEMPT.toNanos(), options.deadline().toNanos() / 4)
        : 0;
  }

  private static String sentence(String what, String message) {
    return what + ": " + message + (message.endsWith(".") ? "" : ".");
  }

  private HoldfastException finalException(String circumstances) {
    return mayHaveHappened
        ? new OutcomeUnknownException(requestId, circumstances)
        : new UnreachableException(circumstances);
  }

  private static String readable(Duration duration) {
    return duration.toMillis() % 1000 == 0
        ? duration.toSeconds() + " s"
        : duration.toMillis() + " ms";
  }

  /// The pause before the next attempt. It grows with each failure, and has a random part so that
  /// many clients do not retry at once.
  static Duration pause(int failures) {
    long ceiling =
        Math.min(
            MAX_PAUSE.toNanos(), FIRST_PAUSE.toNanos() << Math.min(Math.max(0, failures - 1), 16));
    return Duration.ofNanos(ThreadLocalRandom.current().nextLong(ceiling / 2, ceiling + 1));
  }

  private static Duration longer(Duration one, Duration other) {
    return one.compareTo(other) >= 0 ? one : other;
  }

  private long remainingNanos() {
    return deadlineNanos - deadlineClock.getAsLong();
  }
}
