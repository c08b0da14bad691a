package dev.holdfast.replica.apply;

import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.Reply;
import dev.holdfast.protocol.Request;
import dev.holdfast.protocol.State;
import dev.holdfast.protocol.Step;
import dev.holdfast.replica.Applied;
import dev.holdfast.replica.Replica;
import dev.holdfast.replica.checkup.StateSums;
import dev.holdfast.replica.codec.LogEntry;
import dev.holdfast.replica.format.FormatGate;
import dev.holdfast.replica.heap.HeapForecast;
import dev.holdfast.replica.storage.AppliedMark;
import dev.holdfast.replica.storage.LogPosition;
import dev.holdfast.replica.storage.SnapshotFolder;
import dev.holdfast.replica.trace.Recorder;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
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
  private final LongConsumer afterwards;

  /// @param recorder receives each command and its outcome
  /// @param sums receives what each entry did to the state
  /// @param formats receives the version of each entry
  /// @param heap receives each command before it is applied
  /// @param afterwards receives each applied index, last of all
  public Applier(
      AppliedStates publication,
      AppliedMark mark,
      DurableIndex durable,
      Recorder recorder,
      StateSums sums,
      FormatGate formats,
      HeapForecast heap,
      LongConsumer afterwards) {
    this.publication = publication;
    this.mark = mark;
    this.durable = durable;
    this.recorder = recorder;
    this.sums = sums;
    this.formats = formats;
    this.heap = heap;
    this.afterwards = afterwards;
  }

  public State state() {
    return applied().state();
  }

  public Applied applied() {
    return publication.applied();
  }

  /// Decodes the bytes of a log entry.
  public LogEntry read(ByteString octets) {
    return LogEntry.decode(octets.asReadOnlyByteBuffer(), formats.newest());
  }

  /// Applies the entry at `at` and returns the outcomes of its requests.
  ///
  /// @throws RuntimeException if this node cannot apply the entry. The node must then stop.
  public EntryOutcomes apply(LogPosition at, LogEntry entry) throws IOException {
    long begun = System.nanoTime();
    formats.met(entry.formatVersion(), () -> "the log entry at " + at);
    State before = publication.applied().state();
    State state = before.reaching(entry.formatVersion());
    List<Reply> replies = new ArrayList<>(entry.requests().size());
    List<Replica.Step> steps = new ArrayList<>(entry.requests().size());
    for (Request request : entry.requests()) {
      heap.before(request.command(), state);
      Step step = Protocol.apply(state, request, entry.stamp());
      recorder.record(at.index(), request, state, step);
      steps.add(new Replica.Step(state, step.state(), step.events()));
      replies.add(step.reply());
      state = step.state();
    }
    publish(at, state, steps);
    sums.applied(at.index(), before, state);
    return new EntryOutcomes(at.index(), replies, Duration.ofNanos(System.nanoTime() - begun));
  }

  /// Passes over an entry of Raft's own, such as a change of members. It leaves the state as it is,
  /// but advances the applied index.
  public void skip(LogPosition at) throws IOException {
    State state = publication.applied().state();
    publish(at, state, List.of());
    sums.applied(at.index(), state, state);
  }

  /// Replaces the state with that of a snapshot from another node. Listeners get one step in which
  /// both `before` and `after` are the new state.
  public void install(LogPosition at, SnapshotFolder.Content content) throws IOException {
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
    afterwards.accept(at.index());
  }
}
