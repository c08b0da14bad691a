package dev.holdfast.chaos.incident.side;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.testing.TestTimeouts;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/// Waiting for a step finds earlier and later ones.
class StepLogTest {

  private final StepLog<Object> log = new StepLog<>();

  @Test
  void returnsAnEarlierStepAtOnce() throws Exception {
    log.add(Actor.B, "applied");
    log.add(Actor.B, 7L);

    assertThat(log.await("B to count", Long.class, (who, _) -> who == Actor.B)).isEqualTo(7L);
  }

  @Test
  void waitsForALaterStep() throws Exception {
    CompletableFuture<Long> found = new CompletableFuture<>();
    Thread waiting =
        Thread.startVirtualThread(() -> {
          try {
            found.complete(log.await("C to count", Long.class, (who, _) -> who == Actor.C));
          } catch (Exception failed) {
            found.completeExceptionally(failed);
          }
        });
    log.add(Actor.A, 1L);
    log.add(Actor.C, "not a number");
    log.add(Actor.C, 2L);

    assertThat(found.get(TestTimeouts.WAIT.toSeconds(), TimeUnit.SECONDS)).isEqualTo(2L);
    waiting.join();
  }

  @Test
  void returnsTheStepsOfOneActor() {
    log.add(Actor.A, 1L);
    log.add(Actor.B, 2L);
    log.add(Actor.A, "word");

    assertThat(log.steps(Actor.A, Long.class)).containsExactly(1L);
    assertThat(log.steps(Actor.B, Long.class)).containsExactly(2L);
  }
}
