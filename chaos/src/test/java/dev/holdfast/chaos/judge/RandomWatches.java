package dev.holdfast.chaos.judge;

import dev.holdfast.chaos.history.Endpoint;
import dev.holdfast.chaos.history.Entry;
import dev.holdfast.chaos.history.WatchMessage;
import dev.holdfast.chaos.history.WatchOpened;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;

/// Two watches of a model store, one of the zone and one of a single name, whose streams break and
/// resume.
final class RandomWatches {

  private final ModelStore store;
  private final Random random;
  private final List<Entry> entries = new ArrayList<>();
  private long nowMillis;

  RandomWatches(ModelStore store, Random random) {
    this.store = store;
    this.random = random;
  }

  List<Entry> entries() {
    watch("watch-all", "");
    watch("watch-one", RandomRun.NAMES.get(1));
    return entries;
  }

  private void watch(String session, String under) {
    int stream = 1;
    entries.add(new WatchOpened(session, stream, tick(), -1, false, ModelStore.ZONE, under, false));
    long complete = store.changes().firstKey();
    send(session, stream, complete, List.of(), false);
    for (Map.Entry<Long, List<Endpoint>> change :
        store.changes().tailMap(complete, false).entrySet()) {
      if (random.nextInt(10) == 0) {
        stream++;
        entries.add(
            new WatchOpened(
                session, stream, tick(), complete, false, ModelStore.ZONE, under, false));
      }
      List<Endpoint> expectedChanges =
          change.getValue().stream()
              .filter(endpoint -> under.isEmpty() || endpoint.name().equals(under))
              .toList();
      complete = change.getKey();
      if (expectedChanges.size() > 1 && random.nextBoolean()) {
        send(session, stream, complete, expectedChanges.subList(0, 1), true);
        send(session, stream, complete, expectedChanges.subList(1, expectedChanges.size()), false);
      } else if (!expectedChanges.isEmpty()) {
        send(session, stream, complete, expectedChanges, false);
      }
      if (random.nextInt(5) == 0) {
        send(session, stream, complete, List.of(), false);
      }
    }
  }

  private Duration tick() {
    return Duration.ofMillis(++nowMillis);
  }

  private void send(
      String session, int stream, long revision, List<Endpoint> endpoints, boolean more) {
    entries.add(
        new WatchMessage(
            session, stream, tick(), revision, false, more, false, List.copyOf(endpoints)));
  }
}
