package dev.holdfast.chaos.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// The same seed gives the same run, so that a failure can be repeated.
@Tag("thorough")
@ExtendWith(QuietAgents.class)
class DeterminismTest {

  private static final int SEEDS = 12;

  private static Map<Long, SimulationResult> once;

  @BeforeAll
  static void runWithOneWorker() throws InterruptedException {
    once = run(1);
  }

  @Test
  void theSameSeedGivesTheSameRunWithAnyNumberOfWorkers() throws InterruptedException {
    Map<Long, SimulationResult> again = run(3);

    assertThat(once).hasSize(SEEDS);
    once.forEach((seed, simulationResult) -> {
      assertThat(again.get(seed).fingerprint())
          .as("seed %d", seed)
          .isEqualTo(simulationResult.fingerprint());
      assertThat(again.get(seed).events()).isEqualTo(simulationResult.events());
      assertThat(again.get(seed).tally().all()).isEqualTo(simulationResult.tally().all());
    });
  }

  @Test
  void differentSeedsAreDifferentRuns() {
    assertThat(once.values()).extracting(SimulationResult::fingerprint).doesNotHaveDuplicates();
  }

  @Test
  void loggingDoesNotChangeARun() throws InterruptedException {
    SimulationResult[] logged = new SimulationResult[1];
    Thread.ofVirtual().start(() -> logged[0] = Run.of(Run.schedule(1), true)).join();

    assertThat(logged[0].eventLog()).isNotEmpty();
    assertThat(logged[0].fingerprint()).isEqualTo(once.get(1L).fingerprint());
  }

  private static Map<Long, SimulationResult> run(int workers) throws InterruptedException {
    Map<Long, SimulationResult> simulationResults = new TreeMap<>();
    ParallelRuns.run(
        LongStream.rangeClosed(1, SEEDS),
        workers,
        simulationResult ->
            simulationResults.put(simulationResult.schedule().seed(), simulationResult) == null);
    return simulationResults;
  }
}
