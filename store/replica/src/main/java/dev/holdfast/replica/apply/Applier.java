package dev.holdfast.replica.apply;

import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.state.Reply;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.replica.Applied;
import dev.holdfast.replica.Replica;
import dev.holdfast.replica.codec.LogEntry;
import dev.holdfast.replica.consistency.AppliedEntry;
import dev.holdfast.replica.consistency.StateSums;
import dev.holdfast.replica.format.FormatGate;
import dev.holdfast.replica.heap.HeapForecast;
import dev.holdfast.replica.storage.AppliedMark;
import dev.holdfast.replica.storage.LogPosition;
import dev.holdfast.replica.storage.SnapshotDirectory;
import dev.holdfast.replica.trace.Recorder;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/// Applies log entries in their order, on one thread. This is the only place where the state of a
/// node changes.
public final class Applier {

  private final AppliedStates publication;
  private final AppliedMark mark;
  private final DurableIndex durable;
  private final Recorder recorder;
  private final StateSums sums;
  private final FormatGate formats;
  private final HeapForecast heap;
  private final EntryAttempts attempts;

  /// @param recorder receives each command and its outcome
  /// @param sums receives what each entry did to the state
  /// @param formats receives the version of each entry
  /// @param heap receives each command before it is applied
  /// @param attempts decides when to give up on an entry
  public Applier(
      AppliedStates publication,
      AppliedMark mark,
      DurableIndex durable,
      Recorder recorder,
      StateSums sums,
      FormatGate formats,
      HeapForecast heap,
      EntryAttempts attempts) {
    this.publication = publication;
    this.mark = mark;
    this.durable = durable;
    this.recorder = recorder;
    this.sums = sums;
    this.formats = formats;
    this.heap = heap;
    this.attempts = attempts;
  }

  public State state() {
    return applied().state();
  }

  public Applied applied() {
    return publication.applied();
  }

  /// Whether this node has given up on an entry.
  public boolean hasFailed() {
    return attempts.failure().isPresent();
  }

  /// See [EntryAttempts#mayVote].
  public boolean mayVote() {
    return attempts.mayVote();
  }

  /// Decodes the bytes of a log entry.
  public LogEntry read(ByteString bytes) {
    return LogEntry.decode(bytes.asReadOnlyByteBuffer(), formats.newest());
  }

  /// Applies the entry at `at` and returns the outcomes of its requests.
  ///
  /// @param decoding returns the entry; its failure counts as a failure of the entry
  /// @throws FailedEntryException if this node has given up on the entry. It must then apply no
  ///   further entry. After any other exception it must stop.
  public EntryOutcomes apply(LogPosition at, Supplier<LogEntry> decoding) throws IOException {
    State before = publication.applied().state();
    Effect effect;
    try {
      effect = attempt(at, decoding, before);
    } catch (FailedEntryException failed) {
      publication.close(failed);
      throw failed;
    }
    publish(at, effect.state(), effect.steps());
    sums.applied(new AppliedEntry(at.index(), effect.requests(), before, effect.state()));
    return new EntryOutcomes(
        at.index(), effect.replies(), Duration.ofNanos(System.nanoTime() - effect.begunNanos()));
  }

  private record Effect(
      List<Request> requests,
      State state,
      List<Replica.Step> steps,
      List<Reply> replies,
      long begunNanos) {}

  /// Computes what the entry does. This changes no state, so a failure leaves `before` intact.
  private Effect attempt(LogPosition at, Supplier<LogEntry> decoding, State before)
      throws IOException {
    attempts.begin(at);
    try {
      LogEntry entry = decoding.get();
      long begun = System.nanoTime();
      formats.met(entry.formatVersion(), () -> "the log entry at " + at);
      State state = Protocol.reaching(before, entry.formatVersion());
      List<Reply> replies = new ArrayList<>(entry.requests().size());
      List<Replica.Step> steps = new ArrayList<>(entry.requests().size());
      for (Request request : entry.requests()) {
        attempts.next(request);
        heap.before(request.command(), state);
        Step step = Protocol.apply(state, request, entry.stamp());
        recorder.record(at.index(), request, state, step);
        steps.add(Replica.Step.of(state, request, step));
        replies.add(step.reply());
        state = step.state();
      }
      attempts.succeeded();
      return new Effect(entry.requests(), state, steps, replies, begun);
    } catch (RuntimeException | Error broken) {
      throw attempts.failed(broken);
    }
  }

  /// Passes over an entry of Raft's own, such as a change of members. It leaves the state as it is,
  /// but advances the applied index.
  public void skip(LogPosition at) throws IOException {
    State state = publication.applied().state();
    publish(at, state, List.of());
    sums.applied(new AppliedEntry(at.index(), List.of(), state, state));
  }

  /// Replaces the state with that of a snapshot from another node. Listeners get one step in which
  /// both `before` and `after` are the new state.
  public void install(LogPosition at, SnapshotDirectory.Content content) throws IOException {
    formats.met(content.header().formatVersion(), () -> "the snapshot at " + at);
    State state = content.state();
    recorder.begin(at.index(), state);
    publish(at, state, List.of(new Replica.Step(state, state, List.of())));
    sums.begin(at.index(), state);
  }

  private void publish(LogPosition at, State state, List<Replica.Step> steps) throws IOException {
    mark.write(at);
    publication.publish(at.index(), state, steps);
    durable.follow(publication.applied());
  }
}
