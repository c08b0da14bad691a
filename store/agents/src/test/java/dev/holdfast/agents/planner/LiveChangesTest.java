package dev.holdfast.agents.planner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.agents.live.LiveCluster;
import dev.holdfast.agents.live.LiveZone;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// On three real nodes.
class LiveChangesTest {

  private final HoldfastClient client = LiveCluster.shared().client("watching-planner");
  private final LiveZone zone = LiveZone.create(client);
  private final LiveChanges changes = new LiveChanges(client, Duration.ZERO);

  @AfterEach
  void stop() {
    changes.close();
    client.close();
  }

  @Test
  void missesNoChangeWhileItsWatchSwitchesBetweenNamesAndContents() {
    TreeMap<DomainName, RecordSets> own = new TreeMap<>();
    own.put(DomainName.of(zone.endpoint("e0")), RecordSets.NONE);
    own.put(DomainName.of(zone.endpoint("unchanged")), RecordSets.NONE);
    SortedTable<DomainName, RecordSets> files = SortedTable.copyOf(own);
    List<StoredContents> seen = new ArrayList<>(changes.next(files, false));

    List<Long> enacted = new ArrayList<>();
    for (int endpoints : List.of(200, 1, 200, 200, 1)) {
      enacted.add(enact(endpoints, "192.0.2." + enacted.size()));
      await()
          .until(() -> {
            seen.addAll(changes.next(files, false));
            return seen.size() >= enacted.size();
          });
    }

    assertThat(seen).extracting(StoredContents::generation).isEqualTo(enacted);
    assertThat(seen).noneMatch(change -> change.contents().isEmpty());
  }

  @Test
  void keepsUpWithMoreChangesThanNodesRememberWhileItsPlannerIsBusy() {
    TreeMap<DomainName, RecordSets> own = new TreeMap<>();
    for (String name : List.of("changed", "unchanged")) {
      own.put(DomainName.of(zone.endpoint(name)), RecordSets.NONE);
    }
    SortedTable<DomainName, RecordSets> files = SortedTable.copyOf(own);
    zone.enact(zone.seal(Map.of("unchanged", List.of("192.0.2.1"))));
    assertThat(changes.next(files, true)).hasSize(1);

    for (int deployment = 0; deployment < 30; deployment++) {
      enact(LiveCluster.WATCH_ENTRIES / 5, "192.0.2." + deployment);
    }
    zone.enact(zone.seal(Map.of("changed", List.of("192.0.2.1"))));

    List<StoredContents> seen =
        await().until(() -> changes.next(files, true), news -> !news.isEmpty());
    assertThat(seen)
        .extracting(StoredContents::owner)
        .containsExactly(DomainName.of(zone.endpoint("changed")));
  }

  private long enact(int endpoints, String address) {
    Map<String, List<String>> addresses = new HashMap<>();
    for (int i = 0; i < endpoints; i++) {
      addresses.put("e" + i, List.of(address));
    }
    long generation = zone.seal(addresses);
    zone.enact(generation);
    return generation;
  }
}
