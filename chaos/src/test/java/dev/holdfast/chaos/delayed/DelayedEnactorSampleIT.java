package dev.holdfast.chaos.delayed;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The fault of 19 October 2025 on real nodes: no answer goes backward or empty, the newest plan is
/// live, and late writes are refused and audited. [DelayedEnactorIT] has the other forms of this
/// fault.
class DelayedEnactorSampleIT {

  private static final int LOST_TURNS = 20;

  @TempDir private static Path directory;

  private static DelayedEnactorCluster fixture;
  private static LateEnactorChecks checks;

  @BeforeAll
  static void open() throws InterruptedException {
    fixture = DelayedEnactorCluster.open(directory);
    checks = new LateEnactorChecks(fixture);
  }

  @AfterAll
  static void close() {
    fixture.close();
  }

  @Test
  void refusesTheWritesOfAnEnactorThatReturnsAfterItsPlanWasCleanedUp() throws Exception {
    checks.holdOne(
        Release.AFTER_CLEAN_UP_OF_ITS_PLAN, Mode.INDEPENDENT, Hold.BEFORE_ITS_FIRST_WRITE);
  }

  @Test
  @Tag("thorough")
  void aStarvedEnactorEnactsTheNewestPlanOnceItRuns() throws Exception {
    Semaphore turns = new Semaphore(0);
    Thread starved = fixture.startEnactor("starved", _ -> turns.acquire());
    try {
      for (int turn = 0; turn < LOST_TURNS; turn++) {
        fixture.newer(1);
        turns.release();
      }
      fixture.others().shut();
      turns.release(Integer.MAX_VALUE / 2);
      fixture.newer(1);

      checks.answersAreRight();
      assertThat(fixture.record("starved"))
          .as("it made the newest plan live, for the others were held")
          .anySatisfy(entry -> {
            assertThat(entry.getAccepted()).isTrue();
            assertThat(entry.getReason()).isEqualTo("plan " + fixture.newest());
          });
    } finally {
      fixture.others().open();
      starved.interrupt();
      starved.join();
    }
  }
}
