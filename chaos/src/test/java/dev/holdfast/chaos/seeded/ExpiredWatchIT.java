package dev.holdfast.chaos.seeded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.chaos.cluster.ClusterOptions;
import dev.holdfast.client.HistoryGoneException;
import dev.holdfast.client.RecordSetClient;
import dev.holdfast.v1.WatchRecordSetsRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Goal: the judge of watches knows when a real node has told a client to begin anew.
@Tag("thorough")
class ExpiredWatchIT {

  private static final String NAME = "www.example.";

  @Test
  void aClientMayBeginAnewAfterItsChangesAreGone() throws Exception {
    ClusterOptions options =
        ClusterOptions.small("watch").withNodes("a").withSetting("limits: {watch_revisions: 2}");
    try (RecordedCluster stage = RecordedCluster.open(options, true)) {
      Caller writer = stage.caller("writer");
      writer.createZone("example.");
      for (int host = 1; host <= 5; host++) {
        assertThat(writer.put(NAME, "192.0.2." + host)).isTrue();
      }
      RecordSetClient watcher = stage.caller("watcher").client().recordSets();
      WatchRecordSetsRequest fromNow = WatchRecordSetsRequest.getDefaultInstance();

      assertThatThrownBy(
              () -> watcher.watch(fromNow.toBuilder().setAfterRevision(1).build()).close())
          .isInstanceOf(HistoryGoneException.class);
      watcher.watch(fromNow).close();

      assertThat(stage.violations()).isEmpty();
    }
  }
}
