package dev.holdfast.agents.planner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.agents.live.LiveZone;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.server.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The planner learns of every change at its names, or learns that it may have missed one.
class StoreWatchTest {

  private final HoldfastClient client = TestCluster.shared().client("watching-planner");
  private final LiveZone zone = LiveZone.create(client);
  private final StoreWatch watch = new StoreWatch(client);
  private final SortedTable<DomainName, RecordSets> files =
      SortedTable.<DomainName, RecordSets>empty()
          .plus(name("www"), RecordSets.NONE)
          .plus(name("api"), RecordSets.NONE);

  @AfterEach
  void stop() {
    watch.close();
    client.close();
  }

  @Test
  void returnsOnlyTheNamesOfTheFiles() {
    changes();

    change("other");
    change("www");

    assertThat(awaitNames()).containsExactly(name("www"));
  }

  @Test
  void reportsAGapOnceWhenItsWatchHasEndedAndWatchesAgain() throws InterruptedException {
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    assertThat(changes().isComplete()).isTrue();
    for (Thread thread : Thread.getAllStackTraces().keySet()) {
      if (!before.contains(thread) && thread.getName().startsWith("watching the store")) {
        thread.interrupt();
        thread.join();
      }
    }

    assertThat(changes().isComplete()).isFalse();
    assertThat(changes().isComplete()).isTrue();
    change("api");
    assertThat(awaitNames()).containsExactly(name("api"));
  }

  @Test
  void leavesOutFailOvers(@TempDir Path directory) throws Exception {
    try (SteppedPlanner planner = new SteppedPlanner("one", zone, directory)) {
      planner.publish(
          "www: {type: A, value: 127.0.0.1, dynamic: {rules: [{pool: a}], pools: {a: {values: [{value: 127.0.0.1}, {value: 127.0.0.2}]}}}}");
      changes();

      planner.down("127.0.0.2");
      await().atMost(Duration.ofMinutes(1)).until(() -> zone.addresses("www").size() == 1);
      change("api");

      assertThat(awaitNames()).containsExactly(name("api"));
    }
  }

  private PlannerStore.Changes changes() {
    return watch.changes(files, Set.of(DomainName.of(zone.name())));
  }

  private Set<DomainName> awaitNames() {
    return await()
        .pollInSameThread()
        .atMost(Duration.ofMinutes(1))
        .until(() -> changes().names(), names -> !names.isEmpty());
  }

  private void change(String label) {
    zone.enact(zone.seal(Map.of(label, List.of("192.0.2.1"))));
  }

  private DomainName name(String label) {
    return DomainName.of(zone.endpoint(label));
  }
}
