package dev.holdfast.spec.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.Digest;
import dev.holdfast.replica.codec.EncodedRequest;
import dev.holdfast.replica.codec.LogEntry;
import dev.holdfast.replica.codec.StateReader;
import dev.holdfast.replica.codec.StateWriter;
import dev.holdfast.spec.conformance.machine.Stack;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/// Encodes requests as log entries and states as snapshots, and decodes them again, as on a node
/// that was restored from a snapshot. The results must be the same as without it.
///
/// A comparison makes millions of requests. This takes the first ones of each command with the same
/// arguments and refusals, so that every action and rule is among them, and a few of the others.
final class StorageSample implements Stack {

  private static final int FIRST = 3;
  private static final int THEN_ONE_IN = 500;

  private record Kind(Command command, List<String> refusedBy) {}

  private final Map<Kind, AtomicInteger> kinds = new ConcurrentHashMap<>();
  private final Set<String> rules = ConcurrentHashMap.newKeySet();
  private final AtomicLong requests = new AtomicLong();

  /// The number of requests that were encoded.
  long requests() {
    return requests.get();
  }

  /// The rules that refused one of them.
  Set<String> rules() {
    return Set.copyOf(rules);
  }

  @Override
  public Step apply(State state, Request request, Instant stamp) {
    Step direct = Protocol.apply(state, request, stamp);
    List<String> refusedBy =
        direct.reply().outcome().refusals().stream().map(Refusal::rule).distinct().toList();
    if (!isSampled(new Kind(request.command(), refusedBy))) {
      return direct;
    }
    rules.addAll(refusedBy);
    long number = requests.incrementAndGet();
    return applyStored(state, request.key().isPresent() ? request : withId(request, number), stamp);
  }

  private boolean isSampled(Kind kind) {
    int count = kinds.computeIfAbsent(kind, _ -> new AtomicInteger()).incrementAndGet();
    return count <= FIRST || count % THEN_ONE_IN == 0;
  }

  private static Step applyStored(State state, Request request, Instant stamp) {
    Step direct = Protocol.apply(state, request, stamp);
    LogEntry entry = throughTheLog(request, stamp);
    Step stored =
        Protocol.apply(throughASnapshot(state), entry.requests().getFirst(), entry.stamp());
    assertThat(stored.reply()).as("the reply to %s", request).isEqualTo(direct.reply());
    assertThat(stored.events()).as("the events of %s", request).isEqualTo(direct.events());
    assertThat(stored.state()).as("the state after %s", request).isEqualTo(direct.state());
    return stored;
  }

  /// Adds an id, so that the state, and with it the snapshot, holds the reply.
  private static Request withId(Request request, long number) {
    String id = "request-" + number;
    Request.Key key = new Request.Key(id, Digest.ofContent(id.getBytes()));
    return new Request(Optional.of(key), request.caller(), request.reason(), request.command());
  }

  private static LogEntry throughTheLog(Request request, Instant stamp) {
    byte[] octets = LogEntry.encode(stamp, List.of(EncodedRequest.of(request)));
    LogEntry entry = LogEntry.decode(ByteBuffer.wrap(octets));
    assertThat(entry).isEqualTo(new LogEntry(stamp, List.of(request)));
    return entry;
  }

  private static State throughASnapshot(State state) {
    try {
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      StateWriter.write(state, out);
      // Snapshots do not hold the lowered limits of some models.
      State restored =
          StateReader.read(new ByteArrayInputStream(out.toByteArray())).with(state.rules());
      assertThat(restored).isEqualTo(state);
      return restored;
    } catch (IOException e) {
      throw new UncheckedIOException("writing to memory", e);
    }
  }
}
