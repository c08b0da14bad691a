package dev.holdfast.chaos.bench.floor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The floor is one of replicated writes: a leader alone accepts none.
@Tag("thorough")
class EmptyClusterIT {

  @Test
  void aPutNeedsAMajority() throws IOException {
    try (EmptyCluster cluster = new EmptyCluster()) {
      String leader = cluster.awaitLeader();

      cluster.stopAllBut(leader);

      assertThat(EmptyCluster.accepts(leader)).isFalse();
    }
  }
}
