package dev.holdfast.replica.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.State;
import dev.holdfast.replica.port.NodeChannels;
import dev.holdfast.replica.storage.LogPosition;
import dev.holdfast.replica.storage.Snapshot;
import dev.holdfast.replica.storage.SnapshotDirectory;
import dev.holdfast.replica.storage.SnapshotHeader;
import dev.holdfast.replica.storage.WritePace;
import dev.holdfast.testing.TestTimeouts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node drops its log once it has fetched a snapshot, so that snapshot must survive a power cut.
@Tag("thorough")
class SnapshotFetcherTest {

  private static final LogPosition AT = new LogPosition(1, 7);

  @TempDir private Path directory;

  /// The JDK's flight recorder reports each write and each sync with its path.
  @Test
  void syncsTheContentAndThenTheNameBeforeItReturns() throws IOException {
    SnapshotDirectory source = SnapshotDirectory.open(directory.resolve("leader"), "test");
    Snapshot original =
        source.write(
            new SnapshotHeader(Formats.NEWEST, "test", AT, new TreeMap<>()),
            State.EMPTY,
            WritePace.hurried());
    Path own = directory.resolve("follower");
    SnapshotDirectory target = SnapshotDirectory.open(own, "test");
    var fetcher =
        new SnapshotFetcher("test", target, new NodeChannels(Optional.empty()), Runnable::run);
    Server leader =
        NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
            .addService(
                SnapshotService.of(
                    "test", source, new SnapshotLeases(System::nanoTime), Formats.NEWEST))
            .build()
            .start();

    try (Recording disk = new Recording()) {
      disk.enable("jdk.FileWrite").withoutThreshold();
      disk.enable("jdk.FileForce").withoutThreshold();
      disk.start();
      // The first call can miss its deadline on a busy machine. A node then asks again too.
      Snapshot fetched =
          await()
              .atMost(TestTimeouts.WAIT)
              .ignoreException(CompletionException.class)
              .until(
                  () -> fetcher.fetch("127.0.0.1:" + leader.getPort(), 0).join(),
                  Optional::isPresent)
              .orElseThrow();
      disk.stop();

      assertThat(fetched.file()).hasSameBinaryContentAs(original.file());
      assertThat(events(disk, own))
          .endsWith(
              "jdk.FileWrite " + target.partFor(AT),
              "jdk.FileForce " + target.partFor(AT),
              "jdk.FileForce " + own);
    } finally {
      leader.shutdownNow();
    }
  }

  private List<String> events(Recording disk, Path within) throws IOException {
    Path recorded = directory.resolve("disk.jfr");
    disk.dump(recorded);
    return RecordingFile.readAllEvents(recorded).stream()
        .filter(event -> event.hasField("path"))
        .sorted(Comparator.comparing(RecordedEvent::getStartTime))
        .map(event -> event.getEventType().getName() + " " + event.getString("path"))
        .filter(event -> event.contains(within.toString()))
        .toList();
  }
}
