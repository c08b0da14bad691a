package dev.holdfast.server.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.dns.lookup.Rcode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/// Goal: the queue keeps the order of each name, its limits, and space for every caller.
class UpdateQueueTest {

  private static final int EIGHTH = UpdateQueue.BYTES / 8;

  private final Deque<Runnable> started = new ArrayDeque<>();
  private final UpdateQueue queue = new UpdateQueue(started::add);
  private final List<String> applied = new ArrayList<>();

  private Optional<CompletableFuture<UpdateOutcome>> add(
      String id, String caller, int bytes, String... names) {
    return queue.add(
        new UpdateQueue.Job(
            id,
            caller,
            Set.of(names),
            bytes,
            _ -> {
              applied.add(id);
              return UpdateOutcome.DONE;
            }));
  }

  private void runNewestFirst() {
    while (!started.isEmpty()) {
      started.removeLast().run();
    }
  }

  @Test
  void anUpdateWaitsForTheEarlierOnesAtEachOfItsNames() {
    add("a", "dhcp", 1, "a");
    add("b", "dhcp", 1, "b");
    add("both", "acme", 1, "a", "b");
    add("b again", "dhcp", 1, "b");
    add("c", "dhcp", 1, "c");

    runNewestFirst();

    assertThat(applied).containsExactly("c", "b", "a", "both", "b again");
  }

  @Test
  void twoFloodsLeaveThreadsForAThirdCaller() {
    for (int i = 0; i < 1_000; i++) {
      add("flood" + i, i < 500 ? "first" : "second", 1);
    }
    assertThat(started).hasSize(64 + 32);

    add("single", "third", 1);
    runNewestFirst();

    assertThat(applied).startsWith("single").hasSize(1_001);
  }

  @Test
  void anUpdateBeyondItsCallersShareFailsAndNeverRuns() {
    add("half", "first", 4 * EIGHTH);
    assertThat(add("beyond", "first", 1).orElseThrow())
        .isCompletedWithValueMatching(it -> it.rcode() == Rcode.SERVFAIL);
    add("quarter", "second", 2 * EIGHTH);
    add("eighth", "third", EIGHTH);
    runNewestFirst();
    add("half again", "first", 4 * EIGHTH);
    runNewestFirst();

    assertThat(applied).containsExactly("eighth", "quarter", "half", "half again");
  }

  @Test
  void aCopyOfAWaitingUpdateGetsItsOutcomeOrNone() {
    add("same", "dhcp", 2 * EIGHTH, "a");
    var copy = add("same", "dhcp", 2 * EIGHTH, "a").orElseThrow();
    assertThat(add("same", "dhcp", 2 * EIGHTH, "a")).isEmpty();
    runNewestFirst();
    add("half", "dhcp", 4 * EIGHTH, "a");
    runNewestFirst();

    assertThat(copy).isCompletedWithValue(UpdateOutcome.DONE);
    assertThat(applied).containsExactly("same", "half");
  }

  @Test
  void anErrorInOneUpdateFreesItsNames() {
    var broken =
        queue.add(
            new UpdateQueue.Job(
                "broken",
                "dhcp",
                Set.of("a"),
                1,
                _ -> {
                  throw new StackOverflowError();
                }));
    add("next", "dhcp", 1, "a");

    assertThatThrownBy(this::runNewestFirst).isInstanceOf(StackOverflowError.class);
    runNewestFirst();

    assertThat(broken.orElseThrow()).isCompletedWithValue(UpdateOutcome.BROKEN);
    assertThat(applied).containsExactly("next");
  }
}
