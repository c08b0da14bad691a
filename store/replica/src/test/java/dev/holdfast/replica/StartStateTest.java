package dev.holdfast.replica;

import static org.awaitility.Awaitility.await;

import dev.holdfast.protocol.state.State;
import dev.holdfast.replica.consistency.MemoryUse;
import dev.holdfast.replica.node.RatisReplica;
import dev.holdfast.testing.TestTimeouts;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: a node frees what it has read from a snapshot once the store has replaced it.
@Tag("thorough")
class StartStateTest {
  @Test
  void aRunningNodeDoesNotKeepTheStateOfItsSnapshot(@TempDir Path directory) {
    List<WeakReference<State>> replayed = new CopyOnWriteArrayList<>();
    try (Cluster cluster = Cluster.start(directory, Cluster.SMALL)) {
      cluster.submit(Story.createZone(Story.ZONE));
      for (int i = 0; i < Cluster.SMALL.snapshotChanges(); i++) {
        cluster.submit(Story.put(Story.endpoint(i), 1));
      }
      await().atMost(TestTimeouts.WAIT).until(() -> cluster.node("n1").snapshots().taken() > 0);
      cluster.stop("n1");
      cluster.start("n1", config -> config.with(Cluster.LARGE));
      cluster.submit(Story.put(Story.endpoint(0), 2));
      cluster.stop("n1");

      try (var _ =
          RatisReplica.start(
              cluster.config("n1"),
              () -> MemoryUse.UNKNOWN,
              step -> replayed.add(new WeakReference<>(step.before())))) {
        await()
            .atMost(TestTimeouts.WAIT)
            .until(() -> {
              System.gc();
              return !replayed.isEmpty() && replayed.getFirst().refersTo(null);
            });
      }
    }
  }
}
