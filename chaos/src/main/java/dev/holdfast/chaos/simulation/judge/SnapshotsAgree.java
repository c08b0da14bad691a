package dev.holdfast.chaos.simulation.judge;

import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.replica.codec.StateHash;
import dev.holdfast.replica.codec.StateReader;
import dev.holdfast.replica.codec.StateWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;

/// A node that has loaded a snapshot applies a command exactly like a node that has applied the
/// whole log. This judge is for the simulations that have only one copy of the state.
///
/// The two states are equal, but share different objects, and the state machine skips work where it
/// finds the same object. If such a shortcut changed a result, replicas would diverge after a
/// restart. So would they if a snapshot lacked something that a rule reads.
///
/// A copy costs far more than a command, so only a [Sample] of the steps gets one.
public final class SnapshotsAgree {

  private static final String PROMISE = "snapshots agree";

  private final Sample sample = new Sample(16);

  /// @param step the result of `request` in `before` at the time `stamp`
  /// @return whether this step was in the sample
  /// @throws BreachException if the copy gives another reply, other events or another checksum
  public boolean judge(State before, Request request, Instant stamp, Step step) {
    if (!sample.includes(request.command().getClass(), before, stamp)) {
      return false;
    }
    Step ofCopy = Protocol.apply(fromSnapshot(before), request, stamp);
    requireEqual(request, "reply", step.reply(), ofCopy.reply());
    requireEqual(request, "list of events", step.events(), ofCopy.events());
    requireEqual(request, "checksum", StateHash.of(step.state()), StateHash.of(ofCopy.state()));
    return true;
  }

  private static State fromSnapshot(State state) {
    ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
    try {
      StateWriter.write(state, snapshot);
    } catch (IOException impossible) {
      throw new UncheckedIOException("cannot write a snapshot to memory", impossible);
    }
    return StateReader.read(new ByteArrayInputStream(snapshot.toByteArray())).with(state.rules());
  }

  private static void requireEqual(Request request, String part, Object original, Object copy) {
    if (!original.equals(copy)) {
      throw new BreachException(
          PROMISE,
          "%s gives the %s %s, but %s in a copy of the state from a snapshot"
              .formatted(request.command(), part, original, copy));
    }
  }
}
