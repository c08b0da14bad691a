package dev.holdfast.replica.codec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Reply;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/// Replies in the request table survive a snapshot unchanged.
class ReplyTest {

  @TestFactory
  List<DynamicTest> everyOutcomeComesBackEqual() {
    return Samples.leaves(Outcome.class).stream()
        .map(type -> DynamicTest.dynamicTest(type.getSimpleName(), () -> roundTrips(type)))
        .toList();
  }

  private static void roundTrips(Class<?> type) {
    LongStream.range(0, 200)
        .forEach(seed -> {
          Outcome outcome = (Outcome) new Samples(seed).of(type);
          Reply reply = new Reply(seed, outcome, seed % 2 == 0);
          assertThat(Codec.decode("a reply", Reply.class, Codec.encode(reply)))
              .as("seed %d", seed)
              .isEqualTo(reply);
        });
  }
}
