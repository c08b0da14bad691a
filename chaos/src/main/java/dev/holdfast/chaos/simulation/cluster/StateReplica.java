package dev.holdfast.chaos.simulation.cluster;

import dev.holdfast.chaos.simulation.disk.Disk;
import dev.holdfast.chaos.simulation.disk.LogRecord;
import dev.holdfast.chaos.simulation.disk.SnapshotRecord;
import dev.holdfast.chaos.simulation.engine.CoverageGoal;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.replica.codec.LogEntry;
import dev.holdfast.replica.codec.StateReader;
import dev.holdfast.replica.codec.StateWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// One node's copy of the store. Production code applies the log entries, and a state that was
/// written and read back must behave like the original.
final class StateReplica {

  /// The effect of one log entry.
  ///
  /// @param steps one for each of its requests
  record Applied(LogRecord record, State before, State after, List<Step> steps) {}

  private final Member member;
  private State state;
  private long index;
  private State durable;
  private long durableIndex;
  private boolean keeping;
  private boolean applying;
  private int sinceSnapshot;

  StateReplica(Member member) {
    this.member = member;
    this.state = State.EMPTY.with(member.cluster().rules());
    this.durable = state;
  }

  State state() {
    return state;
  }

  /// The state that survives a power cut. DNS is answered from it.
  State durable() {
    return durable;
  }

  /// The last log index in the durable state.
  long durableIndex() {
    return durableIndex;
  }

  /// The last log index in the state.
  long index() {
    return index;
  }

  /// Starts from the disk: the snapshot, and the log up to the recorded applied index, so that DNS
  /// answers never go back.
  void recover(Disk disk) {
    disk.snapshot()
        .ifPresent(snapshot -> {
          member.tally(CoverageGoal.RESTARTED_FROM_SNAPSHOT);
          load(snapshot);
        });
    while (index < disk.mark()) {
      member.tally(CoverageGoal.ENTRY_REPLAYED);
      apply(disk.at(index + 1));
    }
    durableIs(state, index);
  }

  private void durableIs(State kept, long at) {
    durable = kept;
    durableIndex = at;
  }

  /// Syncs the applied index, and again if more was applied meanwhile.
  private void keep(Disk disk) {
    if (keeping || durableIndex >= index) {
      return;
    }
    keeping = true;
    State kept = state;
    long at = index;
    member.after(
        member.pace().syncMicros(),
        "mark synced",
        () -> {
          keeping = false;
          disk.syncedMark(at);
          // A snapshot may have been installed meanwhile.
          if (at > durableIndex) {
            durableIs(kept, at);
            member.answersAnew();
          }
          keep(disk);
        });
  }

  void load(SnapshotRecord snapshot) {
    state =
        StateReader.read(new ByteArrayInputStream(snapshot.bytes())).with(member.cluster().rules());
    index = snapshot.index();
    member.time().reached(state.clock());
    sinceSnapshot = 0;
    durableIs(state, index);
  }

  Applied apply(LogRecord record) {
    LogEntry entry = LogEntry.decode(ByteBuffer.wrap(record.bytes()));
    State before = state;
    List<Step> steps = new ArrayList<>(entry.requests().size());
    for (Request request : entry.requests()) {
      Step step = Protocol.apply(state, request, entry.stamp());
      steps.add(step);
      state = step.state();
    }
    index = record.index();
    member.heap().applied(record, state);
    member.time().reached(state.clock());
    sinceSnapshot += steps.size();
    return new Applied(record, before, state, steps);
  }

  /// Applies entries, one per event, while there are any.
  void goOn() {
    if (!applying && index < member.consensus().committed()) {
      applying = true;
      member.after(member.pace().applyMicros(), "entry applied", this::applyNext);
    }
  }

  private void applyNext() {
    applying = false;
    Disk disk = member.consensus().disk();
    // A snapshot may have moved this copy beyond its log.
    if (index < member.consensus().committed() && index >= disk.base()) {
      Applied applied = apply(disk.at(index + 1));
      disk.mark(index);
      keep(disk);
      member.applied(applied);
      if (sinceSnapshot >= member.cluster().snapshotAfter()) {
        snapshot(disk);
      }
    }
    goOn();
  }

  void snapshot(Disk disk) {
    sinceSnapshot = 0;
    ByteArrayOutputStream out = new ByteArrayOutputStream(1 << 14);
    try {
      StateWriter.write(state, out);
    } catch (IOException impossible) {
      throw new UncheckedIOException("nothing is written here that could fail", impossible);
    }
    if (!disk.hasSpaceFor(out.size())) {
      member.log(() -> "has no disk space for a snapshot");
      return;
    }
    disk.write(
        new SnapshotRecord(index, disk.termAt(index), out.toByteArray()), member.logEntriesKept());
    member.tally(CoverageGoal.SNAPSHOT_TAKEN);
    member.log(() -> "takes a snapshot at entry %d".formatted(index));
  }
}
