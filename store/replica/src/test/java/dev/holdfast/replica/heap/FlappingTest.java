package dev.holdfast.replica.heap;

import static dev.holdfast.replica.heap.PooledStore.addresses;
import static dev.holdfast.replica.heap.PooledStore.report;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.backend.BackendReports;
import dev.holdfast.protocol.state.AuditLog;
import dev.holdfast.protocol.state.State;
import dev.holdfast.replica.heap.PooledStore.Names;
import java.io.IOException;
import java.lang.ref.Reference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Goal: a backend that flaps fills neither the real heap nor the leader's estimate of it.
@Tag("thorough")
class FlappingTest {
  /// The audit log is left out, because its limit does not depend on the names.
  @Test
  void aThousandFlapsLeaveTheStateAsLargeAsTwo() {
    PooledStore store = new PooledStore();
    store.enact(Names.OWN_POOLS.desired(20));
    store.flap(2 * 2);
    long afterTwo = StateHeap.of(store.state().with(AuditLog.EMPTY));

    store.flap(2 * 998);

    assertThat(StateHeap.of(store.state().with(AuditLog.EMPTY))).isEqualTo(afterTwo);
  }

  /// The real heap includes the node's index, with the conditions of all names, and an older state.
  @ParameterizedTest
  @CsvSource({"SAME_POOLS, 3000", "OWN_POOLS, 10000", "OWN_REGIONS, 1000", "ALIASES, 10000"})
  void theChargeOfAPlanCoversTheRealHeapOfItsFailOvers(Names names, int count) throws IOException {
    warmUp(names);
    long before = StateHeapTest.used();
    PooledStore store = new PooledStore();
    store.enact(names.desired(count));
    StateHeap.Measure planned = new StateHeap().measure(store.state());
    store.flap(4);
    State older = store.state();
    long healthy = StateHeapTest.used() - before;
    store.flap(3);
    long failedOver = StateHeapTest.used() - before;
    State read = store.reread();
    long restarted = StateHeapTest.used() - before - failedOver;
    System.out.printf(
        "%s, bytes a name: estimated %d, real %d; charged %d, real at most %d; read back %d%n",
        names,
        StateHeap.of(older) / count,
        healthy / count,
        (planned.used() + planned.reserved()) / count,
        failedOver / count,
        restarted / count);

    assertThat(healthy).isLessThan(StateHeap.of(older) * 13 / 10);
    assertThat(failedOver).isLessThan(planned.used() + planned.reserved());
    assertThat(restarted).isLessThan(StateHeap.of(read) * 13 / 10);
    Reference.reachabilityFence(store);
  }

  private static void warmUp(Names names) throws IOException {
    PooledStore store = new PooledStore();
    store.enact(names.desired(1));
    store.flap(2);
    store.reread();
  }

  @Test
  void theEstimateCoversReportsAndVerdicts() throws IOException {
    PooledStore store = new PooledStore();
    for (int planner = 0; planner < 3; planner++) {
      store.apply(report("planner-" + planner, addresses(1, 10_000), "timeout"));
    }
    State verdictsAlone = store.state().with(BackendReports.NONE);
    long before = StateHeapTest.used();

    State read = store.reread();

    assertThat(StateHeapTest.used() - before).isLessThan(StateHeap.of(read));
    assertThat(StateHeap.of(verdictsAlone)).isGreaterThan(10_000 * 200);
    Reference.reachabilityFence(read);
    Reference.reachabilityFence(store);
  }
}
