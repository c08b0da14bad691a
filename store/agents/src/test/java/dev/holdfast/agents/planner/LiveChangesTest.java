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

  @AfterEach
  void stop() {
    client.close();
  }

  @Test
  void missesNoChangeWhileItsWatchSwitchesBetweenNamesAndContents() {
    TreeMap<DomainName, RecordSets> own = new TreeMap<>();
    own.put(DomainName.of(zone.endpoint("e0")), RecordSets.NONE);
    own.put(DomainName.of(zone.endpoint("unchanged")), RecordSets.NONE);
    SortedTable<DomainName, RecordSets> files = SortedTable.copyOf(own);
    LiveChanges changes = new LiveChanges(client, Duration.ZERO);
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
