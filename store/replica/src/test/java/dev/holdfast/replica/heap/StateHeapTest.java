package dev.holdfast.replica.heap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.protocol.Command;
import dev.holdfast.protocol.State;
import dev.holdfast.replica.Story;
import java.lang.management.ManagementFactory;
import java.lang.ref.Reference;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class StateHeapTest {

  @Test
  void theRunningFigureEqualsAFullCount() {
    StateHeap carried = new StateHeap();

    Story.withSomeOfEverything(
        state -> assertThat(carried.moveTo(state)).isEqualTo(StateHeap.of(state)));
  }

  @Test
  void countsContentsSharedByPlanAndEndpointsOnce() {
    Plans plans = new Plans();
    long staged = plans.seal(0, 1_000);
    long planned = StateHeap.of(plans.state());
    plans.importInto(Plans.ZONE, staged);
    long live = StateHeap.of(plans.state());
    assertThat(live - planned).isBetween(1_000L * 50, 1_000L * 80);

    StateHeap carried = new StateHeap();
    carried.moveTo(plans.state());
    // A newer plan, so that clean-up may take the first one's contents.
    long next = plans.seal(0, 1);
    plans.apply(
        new Command.EnactPlan(next, new Command.Scope.All(), Command.Mode.ATOMIC, List.of()));
    plans.apply(new Command.CleanUp(1, Duration.ZERO));
    assertThat(carried.moveTo(plans.state()))
        .isEqualTo(StateHeap.of(plans.state()))
        .isGreaterThan(planned);
  }

  /// The figure decides which requests are admitted. It is that of a JVM with compact object
  /// headers, as the launcher and this build start it; without them the same state takes up to a
  /// quarter more.
  @Test
  @Tag("thorough")
  void isCloseToTheRealHeapUse() {
    int endpoints = 300_000;
    new Plans().importInto(Plans.ZONE, 1_000);
    long before = used();
    Plans plans = new Plans();
    long staged = plans.seal(0, endpoints);
    State planned = plans.state();
    assertThat((double) StateHeap.of(planned) / (used() - before)).isBetween(0.95, 1.15);

    plans.importInto(Plans.ZONE, staged);
    State live = plans.state();
    assertThat((double) StateHeap.of(live) / (used() - before)).isBetween(0.95, 1.15);
    Reference.reachabilityFence(live);
  }

  /// The serial collector leaves dead objects in place, but for each fourth collection.
  private static long used() {
    for (int collection = 0; collection < 4; collection++) {
      System.gc();
    }
    return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
  }
}
