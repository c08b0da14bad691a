package dev.holdfast.replica.consistency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.format.Feature;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.replica.Story;
import dev.holdfast.replica.codec.StateSum;
import dev.holdfast.testing.TestTimeouts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Every recent index has the sum of its state, once it has been computed.
class StateSumsTest {

  private final List<State> states = new ArrayList<>(List.of(State.EMPTY));
  private StateSums sums;

  @AfterEach
  void close() {
    sums.close();
  }

  private void applyStory() {
    Story.withSomeOfEverything(states::add);
    for (int index = 1; index < states.size(); index++) {
      applied(index, states.get(index - 1), states.get(index));
    }
  }

  private void applied(long index, State before, State after) {
    sums.applied(new AppliedEntry(index, List.of(), before, after));
  }

  private void awaitCounted(long index) {
    await().atMost(TestTimeouts.WAIT).until(() -> sums.last() >= index && sums.recounted() >= 0);
  }

  @Test
  void everyIndexHasTheSumOfItsState() {
    sums = new StateSums("n1", 0, State.EMPTY);
    sums.recount();
    applyStory();
    awaitCounted(states.size() - 1);

    for (int index = 0; index < states.size(); index++) {
      assertThat(sums.at(index)).as("index %d", index).contains(StateSum.of(states.get(index)));
    }
    assertThat(sums.at(states.size())).isEmpty();
    assertThat(sums.at(-1)).isEmpty();
  }

  @Test
  void unknownAndOldIndexesHaveNoSum() {
    sums = new StateSums("n1", 0, State.EMPTY);
    sums.recount();
    applied(5, State.EMPTY, State.EMPTY);
    applied(9_000, State.EMPTY, State.EMPTY);
    awaitCounted(9_000);

    assertThat(sums.at(5)).contains(StateSum.ZERO);
    assertThat(sums.at(6)).isEmpty();
    applied(5 + 8192, State.EMPTY, State.EMPTY);
    awaitCounted(5 + 8192);
    assertThat(sums.at(5)).isEmpty();
  }

  @Test
  void recountsAfterTheStateIsReplaced() {
    sums = new StateSums("n1", 0, State.EMPTY);
    sums.recount();
    applyStory();
    State fetched = Story.withEndpoints(50);
    sums.begin(10_000, fetched);

    await()
        .atMost(TestTimeouts.WAIT)
        .untilAsserted(() -> assertThat(sums.at(10_000)).contains(StateSum.of(fetched)));
    assertThat(sums.at(states.size() - 1)).isEmpty();
    assertThat(sums.miscounts()).isZero();
  }

  @Test
  void aRecountDetectsAWrongRunningSum() {
    sums = new StateSums("n1", 0, State.EMPTY);
    sums.recount();
    awaitCounted(0);
    State claimed = Story.withEndpoints(3);
    State held = Story.withEndpoints(4);
    applied(1, State.EMPTY, claimed);
    applied(2, held, held);
    awaitCounted(2);
    assertThat(sums.at(2)).contains(StateSum.of(claimed));

    sums.recount();

    await()
        .atMost(TestTimeouts.WAIT)
        .untilAsserted(() -> assertThat(sums.at(2)).contains(StateSum.of(held)));
    assertThat(sums.miscounts()).isEqualTo(1);
  }

  @Test
  void underLoadOnlyAgreedIndexesAndTheLastOneNeedASum() {
    states.set(0, after(State.EMPTY, List.of(Story.request(Story.createZone(Story.ZONE))), 0));
    List<AppliedEntry> entries = new ArrayList<>();
    for (int index = 1; index <= 25; index++) {
      List<Request> batch = batch(index);
      states.add(after(states.getLast(), batch, index));
      entries.add(new AppliedEntry(index, batch, states.get(index - 1), states.get(index)));
    }
    sums = new StateSums("n1", 0, states.getFirst());
    sums.recount();

    entries.forEach(sums::applied);
    awaitCounted(25);

    for (int index : List.of(10, 20, 25)) {
      assertThat(sums.at(index)).as("index %d", index).contains(StateSum.of(states.get(index)));
    }
    // A stall of this JVM looks like a pause of the writers, and adds a sum.
    assertThat(entries).filteredOn(it -> sums.at(it.index()).isEmpty()).hasSizeGreaterThan(12);
  }

  @Test
  void inAnEarlierFormatEveryIndexHasASumUnderLoadToo() {
    State old = State.begunIn(Feature.FAST_STATE_SUMS.format() - 1);
    sums = new StateSums("n1", 0, old);
    sums.recount();

    sums.applied(new AppliedEntry(1, batch(1), old, old));
    sums.applied(new AppliedEntry(2, batch(2), old, old));
    awaitCounted(2);

    assertThat(sums.at(1)).contains(StateSum.of(old));
  }

  @Test
  void aNewHashFunctionStartsANewCount() {
    State old =
        after(
            State.begunIn(Feature.FAST_STATE_SUMS.format() - 1),
            List.of(Story.request(Story.createZone(Story.ZONE))),
            0);
    State raised = Protocol.reaching(old, Feature.FAST_STATE_SUMS.format());
    sums = new StateSums("n1", 0, old);
    sums.recount();
    awaitCounted(0);

    applied(1, old, raised);

    await()
        .atMost(TestTimeouts.WAIT)
        .untilAsserted(() -> assertThat(sums.at(1)).contains(StateSum.of(raised)));
    assertThat(StateSum.of(old).plus(StateSum.difference(old, raised)))
        .isEqualTo(StateSum.of(raised));
    assertThat(sums.miscounts()).isZero();
  }

  private static List<Request> batch(int value) {
    return IntStream.range(0, 8)
        .mapToObj(name -> Story.request(Story.put(Story.endpoint(name), value)))
        .toList();
  }

  private static State after(State before, List<Request> requests, int second) {
    State state = before;
    for (Request request : requests) {
      state = Protocol.apply(state, request, Instant.ofEpochSecond(1_000_000 + second)).state();
    }
    return state;
  }
}
