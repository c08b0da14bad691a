package dev.holdfast.replica.heap;

import static dev.holdfast.replica.heap.PooledStore.EDGE;
import static dev.holdfast.replica.heap.PooledStore.FLAPPING;
import static dev.holdfast.replica.heap.PooledStore.address;
import static dev.holdfast.replica.heap.PooledStore.addresses;
import static dev.holdfast.replica.heap.PooledStore.drain;
import static dev.holdfast.replica.heap.PooledStore.pooled;
import static dev.holdfast.replica.heap.PooledStore.put;
import static dev.holdfast.replica.heap.PooledStore.report;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.format.Feature;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.replica.Cluster;
import dev.holdfast.replica.HeapShortageException;
import dev.holdfast.replica.Leaders;
import dev.holdfast.replica.Story;
import dev.holdfast.replica.consistency.MemoryUse;
import dev.holdfast.replica.heap.PooledStore.Names;
import dev.holdfast.replica.node.RatisReplica;
import dev.holdfast.testing.TestTimeouts;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Goal: a backend that flaps does not make the leader refuse changes.
@Tag("thorough")
class FlappingIT {
  private static final long MIB = 1 << 20;

  @TempDir Path directory;

  /// A real replica that takes its heap to be this large.
  private RatisReplica start(long heap) {
    RatisReplica node =
        RatisReplica.start(
            Cluster.unstarted(directory, List.of("n1")).config("n1"),
            () -> new MemoryUse(0, heap),
            _ -> {});
    Leaders.among(List.of(node));
    // The round that compares the copies has also given the size of the heap to the budget.
    await()
        .atMost(TestTimeouts.WAIT)
        .until(() ->
            node.checkup().comparedIndex() >= 0
                && node.applied().state().has(Feature.FAIL_OVER_ROOM));
    return node;
  }

  @ParameterizedTest
  @CsvSource({"SAME_POOLS, 10000", "ALIASES, 20000"})
  void anotherZoneStillFailsOverDrainsAndTakesPuts(Names names, int count) {
    DomainName www = DomainName.of("www.other.test.");
    try (RatisReplica node = start(256 * MIB)) {
      PooledStore store = new PooledStore(node);
      store.apply(Story.createZone(www.parent().orElseThrow()));
      store.enact(List.of(pooled(www, 1, 4, 100)));
      store.enact(names.desired(count));

      store.flap(17);
      store.apply(drain(address(101)));
      store.refresh();
      store.apply(put(DomainName.of("new.other.test."), 1));

      assertThat(store.state().zones().contents(www).find(RecordType.A).orElseThrow().rdata())
          .isEqualTo(addresses(102, 2));
      assertThat(node.heapWarning()).isEmpty();
    }
  }

  @Test
  void aKnownCheckFailsOverAlthoughTheNewChecksOfItsReportAreRefused() {
    try (RatisReplica node = start(60 * MIB)) {
      PooledStore store = new PooledStore(node);
      store.enact(Names.SAME_POOLS.desired(1));

      assertThatThrownBy(() -> store.apply(report("planner", addresses(0, 10_000), "timeout")))
          .hasCauseInstanceOf(HeapShortageException.class);
      store.apply(new Command.Refresh(List.of(EDGE)));

      assertThat(store.answers(EDGE, FLAPPING)).isFalse();
      assertThat(store.state().verdicts().byCheck()).hasSize(1);
    }
  }
}
