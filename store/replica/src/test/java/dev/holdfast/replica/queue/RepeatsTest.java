package dev.holdfast.replica.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.protocol.state.Outcome;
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
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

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

  static Stream<Named<State>> statesThatRefuseTheId() {
    Request other = Story.keyed("one", Story.put(Story.endpoint(1), 1));
    State used = Protocol.apply(State.EMPTY, other, Instant.EPOCH).state();
    Instant later = Instant.EPOCH.plus(Limits.REQUEST_MEMORY.multipliedBy(2));
    State forgotten =
        Protocol.apply(used, Story.keyed("two", Story.put(Story.endpoint(2), 2)), later).state();
    return Stream.of(Named.of("used by another request", used), Named.of("forgotten", forgotten));
  }

  @ParameterizedTest
  @MethodSource("statesThatRefuseTheId")
  void aRepeatOfARefusedIdGetsTheReplyOfTheStateMachine(State before) {
    Step refused = Protocol.apply(before, REQUEST, Instant.EPOCH);
    PendingRequest first = submit(TestTimeouts.WAIT);
    CompletableFuture<Committed> repeat = repeat();

    first.done(new EntryOutcomes(7, List.of(refused.reply()), Duration.ZERO), 0);

    assertThat(refused.reply().outcome()).isInstanceOf(Outcome.Refused.class);
    assertThat(repeat.join().reply())
        .isEqualTo(Protocol.apply(refused.state(), REQUEST, Instant.EPOCH).reply());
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
