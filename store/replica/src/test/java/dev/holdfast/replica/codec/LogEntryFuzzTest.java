package dev.holdfast.replica.codec;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.replica.Story;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

/// Goal: any bytes decode to an entry or fail with a [CodecException]. An entry survives a round
/// trip, every node can apply it, and the resulting state can be stored.
@Tag("thorough")
class LogEntryFuzzTest {

  private static final Instant STAMP = Instant.parse("2026-01-01T01:00:00Z");

  /// Without access control, so that no command is refused for its caller.
  private final State before = Story.withSomeOfEverything().withoutAccess();

  static Stream<byte[]> entries() {
    Stream<List<Request>> sampled =
        Samples.leaves(Command.class).stream().map(type -> List.of(sample(type)));
    Stream<List<Request>> stories =
        Stream.of(
            List.of(),
            List.of(
                Story.request(Story.put(Story.endpoint(0), 9)),
                Story.request(Story.enact(2)),
                Story.keyed("once", new Command.OpenPlan()),
                Story.keyed("once", new Command.OpenPlan())));
    return Stream.concat(sampled, stories).map(requests -> encode(STAMP, requests));
  }

  private static Request sample(Class<?> command) {
    return Request.of("tester", (Command) new Samples(5).of(command));
  }

  @MethodSource("entries")
  @FuzzTest
  void readsAnEntryThatEveryNodeCanApplyOrRejectsIt(byte[] octets) throws IOException {
    LogEntry entry;
    try {
      entry = LogEntry.decode(ByteBuffer.wrap(octets));
    } catch (CodecException refused) {
      assertThat(refused.getMessage()).isNotBlank();
      return;
    }
    assertThat(entry.formatVersion()).isBetween(Formats.OLDEST, Formats.NEWEST);
    LogEntry again = LogEntry.decode(ByteBuffer.wrap(encode(entry.stamp(), entry.requests())));
    assertThat(again.stamp()).isEqualTo(entry.stamp());
    assertThat(again.requests()).isEqualTo(entry.requests());

    State after = before;
    for (Request request : entry.requests()) {
      after = Protocol.apply(after, request, entry.stamp()).state();
    }
    if (!entry.requests().isEmpty()) {
      assertThat(stored(after)).isEqualTo(after);
    }
  }

  private static State stored(State state) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    StateWriter.write(state, out);
    return StateReader.read(new ByteArrayInputStream(out.toByteArray()));
  }

  private static byte[] encode(Instant stamp, List<Request> requests) {
    return LogEntry.encode(stamp, requests.stream().map(EncodedRequest::of).toList());
  }
}
