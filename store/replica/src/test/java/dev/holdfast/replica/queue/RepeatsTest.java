package dev.holdfast.replica.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.state.Reply;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.protocol.traits.Priority;
import dev.holdfast.replica.Committed;
import dev.holdfast.replica.NotLeaderException;
import dev.holdfast.replica.OutcomeUnknownException;
import dev.holdfast.replica.Story;
import dev.holdfast.replica.apply.EntryOutcomes;
import dev.holdfast.replica.codec.EncodedRequest;
import dev.holdfast.testing.TestTimeouts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/// A repeat gets the outcome of its first attempt, and the log does no work that nobody waits for.
class RepeatsTest {

  private static final Request REQUEST = Story.keyed("one", Story.createZone(Story.ZONE));
  private static final Step STEP = Protocol.apply(State.EMPTY, REQUEST, Instant.EPOCH);
  private static final Reply REPEATED = STEP.reply().repeated();
  private static final Duration PASSED = Duration.ofNanos(-1);

  private State state = State.EMPTY;
  private final Repeats repeats = new Repeats(() -> state);

  @Test
  void aRepeatWaitsForTheEntryOfItsFirstAttempt() {
    PendingRequest first = submit(TestTimeouts.WAIT);
    assertThat(first.take()).isTrue();

    CompletableFuture<Committed> repeat = repeat();
    assertThat(repeat).isNotDone();
    first.done(new EntryOutcomes(7, List.of(STEP.reply()), Duration.ZERO), 0);

    assertThat(first.future().join().index()).isEqualTo(7);
    assertThat(repeat.join()).isEqualTo(new Committed(0, 0, REPEATED, Duration.ZERO));
    assertThat(repeats.outcomeOf(REQUEST, TestTimeouts.WAIT)).as("nothing is kept").isEmpty();
  }

  @Test
  void aRepeatSharesAnUnknownOutcome() {
    PendingRequest first = submit(TestTimeouts.WAIT);
    CompletableFuture<Committed> repeat = repeat();

    first.failed(true, new IllegalStateException("deposed"));

    assertThatThrownBy(repeat::join).hasCauseInstanceOf(OutcomeUnknownException.class);
    assertThat(repeats.outcomeOf(REQUEST, TestTimeouts.WAIT)).isEmpty();
  }

  @Test
  void onlyTheSameRequestGetsTheRememberedReply() {
    state = STEP.state();
    Request other = Story.keyed("one", Story.put(Story.endpoint(1), 1));

    assertThat(repeat().join().reply()).isEqualTo(REPEATED);
    assertThat(repeats.outcomeOf(other, TestTimeouts.WAIT)).isEmpty();
  }

  @Test
  void aQueuedRequestIsDroppedWhenItsCallerHasGivenUp() {
    PendingRequest abandoned = submit(PASSED);

    assertThat(abandoned.take()).isFalse();
    assertThatThrownBy(abandoned.future()::join).hasCauseInstanceOf(NotLeaderException.class);
  }

  @Test
  void aRepeatKeepsItsQueuedFirstAttemptAlive() {
    PendingRequest first = submit(PASSED);

    CompletableFuture<Committed> repeat = repeat();

    assertThat(first.take()).isTrue();
    assertThat(repeat).isNotDone();
  }

  private PendingRequest submit(Duration wantedFor) {
    PendingRequest pending =
        new PendingRequest(EncodedRequest.of(REQUEST), Priority.BULK, TestTimeouts.WAIT, wantedFor);
    repeats.add(REQUEST, pending);
    return pending;
  }

  private CompletableFuture<Committed> repeat() {
    return repeats.outcomeOf(REQUEST, TestTimeouts.WAIT).orElseThrow();
  }
}
