package dev.holdfast.replica.apply;

import dev.holdfast.protocol.state.Request;
import dev.holdfast.replica.FailedEntry;
import dev.holdfast.replica.storage.AttemptFile;
import dev.holdfast.replica.storage.AttemptFile.Attempt;
import dev.holdfast.replica.storage.LogPosition;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides when this node gives up on a log entry. It never skips one, because it cannot know that
/// the other members have failed too.
///
/// | what happens during the entry | what the node does |
/// |---|---|
/// | an exception | It gives up. The next start tries the entry again. |
/// | the process ends | The next start tries the entry again, because the cause may have been a signal or a power cut. |
/// | the process ends a second time | The next start gives up without trying. After a regular stop, the start that follows tries once more. |
public final class EntryAttempts implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(EntryAttempts.class);

  /// How often the process may end during one entry before the node gives up.
  private static final int CRASHES = 2;

  /// An entry that takes longer may be exhausting the heap.
  private static final Duration SLOW = Duration.ofMillis(500);

  private final AttemptFile file;
  private final long appliedBefore;
  private final Optional<Attempt> unfinished;

  /// The entry that is being applied, and its current request. Only the apply thread uses them.
  private Optional<Attempt> current = Optional.empty();

  private Optional<Request> request = Optional.empty();

  private volatile OptionalLong begunNanos = OptionalLong.empty();
  private volatile boolean retried;
  private volatile Optional<Attempt> abandoned = Optional.empty();
  private volatile Optional<FailedEntry> failure = Optional.empty();

  /// @param appliedBefore the last index that the node had applied before this start
  /// @param logEnd the last index of its log
  public EntryAttempts(AttemptFile file, long appliedBefore, long logEnd) {
    this.file = file;
    this.appliedBefore = appliedBefore;
    this.unfinished =
        file.before().filter(it -> it.at().index() > appliedBefore && it.at().index() <= logEnd);
  }

  /// The committed entry that the node had begun and not finished before this start.
  public Optional<LogPosition> unfinished() {
    return unfinished.map(Attempt::at);
  }

  /// The entry on which the node has given up.
  public Optional<FailedEntry> failure() {
    return failure;
  }

  /// Called when the node has tried the [#unfinished] entry again.
  public void retried() {
    retried = true;
  }

  /// Whether this node may vote. It may not while an entry threatens to end its process, because
  /// the new leader would apply that entry too, and might be the last node that answers DNS.
  boolean mayVote() {
    OptionalLong begun = begunNanos;
    boolean slow = begun.isPresent() && System.nanoTime() - begun.getAsLong() > SLOW.toNanos();
    return !slow && failure.isEmpty() && (retried || unfinished.isEmpty());
  }

  /// Called before an entry is decoded.
  ///
  /// @throws FailedEntryException if the entry has ended the process too often
  void begin(LogPosition at) throws IOException {
    request = Optional.empty();
    Optional<Attempt> earlier = unfinished.filter(it -> it.at().equals(at));
    int crashes = earlier.map(Attempt::crashes).orElse(0);
    if (crashes >= CRASHES) {
      throw giveUp(
          earlier.orElseThrow(),
          "the process ended twice during this entry, probably because the heap was exhausted",
          Optional.empty());
    }
    if (earlier.isPresent()) {
      LOG.info("The log entry at {} was not finished before this start; trying it again", at);
    }
    current = Optional.of(new Attempt(at, crashes + 1, "", ""));
    if (at.index() > appliedBefore && unfinished.stream().allMatch(it -> isUpTo(it, at))) {
      file.write(current.orElseThrow());
    }
    begunNanos = OptionalLong.of(System.nanoTime());
  }

  /// Called when all requests of the entry have been computed.
  void succeeded() throws IOException {
    if (current.orElseThrow().crashes() >= CRASHES) {
      // Otherwise a power cut that takes the applied mark back would look like the second crash.
      file.write(current.orElseThrow().withCrashes(0));
    }
    begunNanos = OptionalLong.empty();
    request = Optional.empty();
  }

  private static boolean isUpTo(Attempt attempt, LogPosition at) {
    return attempt.at().index() <= at.index();
  }

  /// Called before each request of the entry. Only an attempt that may be the last one records the
  /// request, because an entry can have thousands of them.
  void next(Request next) throws IOException {
    request = Optional.of(next);
    if (current.orElseThrow().crashes() >= CRASHES) {
      file.write(described());
    }
  }

  private Attempt described() {
    Attempt attempt = current.orElseThrow();
    return new Attempt(
        attempt.at(),
        attempt.crashes(),
        request.map(it -> it.command().getClass().getSimpleName()).orElse(""),
        request.map(Request::caller).orElse(""));
  }

  /// Returns the exception for an entry that has thrown `cause`. It is a [FailedEntryException]
  /// unless this node has applied the entry before: the state before the entry would then be older
  /// than answers that the node has given, so the node must not continue with it.
  RuntimeException failed(Throwable cause) throws IOException {
    Attempt attempt = described().withCrashes(0);
    if (attempt.at().index() <= appliedBefore) {
      return new IllegalStateException("this node has applied the entry before", cause);
    }
    file.write(attempt);
    return giveUp(attempt, cause.toString(), Optional.of(cause));
  }

  private FailedEntryException giveUp(Attempt attempt, String why, Optional<Throwable> cause) {
    FailedEntry entry =
        new FailedEntry(attempt.at().index(), attempt.command(), attempt.caller(), why);
    abandoned = Optional.of(attempt);
    failure = Optional.of(entry);
    LOG.error(
        "This node stops applying changes, because {}. It keeps answering DNS and local reads from"
            + " its last state. See 'A log entry cannot be applied' in the runbook",
        entry,
        cause.orElse(null));
    return new FailedEntryException(entry);
  }

  /// Lets the next start try the failed entry once more, because an operator may have installed
  /// another release or raised the heap by then.
  public void allowRetry() {
    try {
      if (abandoned.isPresent()) {
        Attempt attempt = abandoned.orElseThrow();
        file.write(attempt.withCrashes(Math.min(attempt.crashes(), CRASHES - 1)));
      }
    } catch (IOException e) {
      LOG.error("The next start will not try the failed log entry again; check the disk", e);
    }
  }

  @Override
  public void close() throws IOException {
    allowRetry();
    file.close();
  }
}
