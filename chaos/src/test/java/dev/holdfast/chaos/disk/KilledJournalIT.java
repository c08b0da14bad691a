package dev.holdfast.chaos.disk;

import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.ClusterOptions;
import dev.holdfast.chaos.cluster.NodeProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The only node is killed under load, so no other node can fill a gap in its journal.
@Tag("thorough")
class KilledJournalIT {
  @Test
  void theJournalHasEachAcknowledgedWriteOnce() throws Exception {
    try (Cluster cluster = Cluster.start(ClusterOptions.small("journal").withNodes("a"));
        AcknowledgedWrites ledger = new AcknowledgedWrites(cluster)) {
      NodeProcess node = cluster.nodes().getFirst();
      ledger.awaitProgress();
      ledger.assertAllInJournal(node);
      ledger.awaitProgress();

      node.kill();
      cluster.startAll();
      ledger.awaitProgress();

      ledger.assertAllInJournal(node);
    }
  }
}
