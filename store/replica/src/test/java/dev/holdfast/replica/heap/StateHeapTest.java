package dev.holdfast.replica.heap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.replica.Story;
import dev.holdfast.testing.OwnJvm;
import dev.holdfast.wanted.Pools;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.lang.ref.Reference;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
    // A newer plan, so that cleanup may take the first one's contents.
    long next = plans.seal(0, 1);
    plans.apply(
        new Command.EnactPlan(next, new Command.Scope.All(), Command.Mode.ATOMIC, List.of()));
    plans.apply(new Command.CleanUp(1, Duration.ZERO, Optional.empty()));
    assertThat(carried.moveTo(plans.state()))
        .isEqualTo(StateHeap.of(plans.state()))
        .isGreaterThan(planned);
  }

  @Test
  void countsPoolsThatNamesShareOnce() {
    long none = withPools(_ -> Pools.NONE);
    long shared = withPools(_ -> poolOf(1));
    long own = withPools(StateHeapTest::poolOf);

    assertThat(shared - none).isBetween(100L * HeapSizes.SLOT, 100L * HeapSizes.SLOT + 200);
    assertThat(own - shared).isGreaterThan(99 * HeapSizes.of(poolOf(1)));
  }

  private static Pools poolOf(int last) {
    return new Pools(
        List.of(
            new Pools.Pool(
                RecordType.A, 60, List.of(Rdata.of(new byte[] {10, 0, 0, (byte) last})), 0)));
  }

  /// The size of a state with an open plan of 100 names. It also checks that the pools leave the
  /// count with their plan.
  private static long withPools(IntFunction<Pools> pools) {
    Plans plans = new Plans();
    plans.apply(new Command.OpenPlan());
    long plan = plans.state().lastGeneration();
    plans.apply(
        new Command.StageRecordSets(
            plan,
            0,
            IntStream.range(0, 100)
                .mapToObj(
                    i -> new Command.Desired(Story.endpoint(i), RecordSets.NONE, pools.apply(i)))
                .toList()));
    StateHeap carried = new StateHeap();
    long octets = carried.moveTo(plans.state());
    plans.apply(new Command.AbandonPlan(plan));
    assertThat(carried.moveTo(plans.state())).isEqualTo(StateHeap.of(plans.state()));
    return octets;
  }

  /// The figure decides which requests are admitted. It is that of a JVM with compact object
  /// headers, as the launcher and this build start it; without them the same state takes up to a
  /// quarter more.
  @Test
  @Tag("thorough")
  void isCloseToTheRealHeapUse() throws Exception {
    OwnJvm.run(() -> {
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
    });
  }

  /// Without live names, the head has nothing to share its names with.
  @ParameterizedTest
  @ValueSource(ints = {400_000, 0})
  @Tag("thorough")
  void coversTheNamesOfAHead(int liveNames) throws Exception {
    OwnJvm.run(() -> {
      new Plans().addToHead(0, 1);
      Plans plans = new Plans();
      plans.importInto(Plans.ZONE, plans.seal(0, liveNames));
      long countedBefore = StateHeap.of(plans.state());
      long before = used();

      plans.addToHead(0, 400_000);

      long counted = StateHeap.of(plans.state()) - countedBefore;
      assertThat((double) counted / (used() - before)).isBetween(0.8, 2.0);
      Reference.reachabilityFence(plans);
    });
  }

  /// The serial collector leaves dead objects in place, but for each fourth collection.
  static long used() {
    for (int collection = 0; collection < 4; collection++) {
      System.gc();
    }
    // The present use would also count the allocation buffers that threads have taken meanwhile.
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getType() == MemoryType.HEAP)
        .mapToLong(pool -> pool.getCollectionUsage().getUsed())
        .sum();
  }
}
