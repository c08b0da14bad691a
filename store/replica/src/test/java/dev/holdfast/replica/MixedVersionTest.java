package dev.holdfast.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.replica.codec.CodecException;
import dev.holdfast.replica.codec.LogEntry;
import dev.holdfast.replica.storage.StorageException;
import dev.holdfast.testing.TestTimeouts;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A cluster is upgraded node by node. New commands wait until all members are upgraded; everything
/// else continues.
@Tag("thorough")
class MixedVersionTest {

  private static final String NEWEST_FORMAT = "holdfast.newest-format";
  private static final Command OF_FORMAT_2 =
      new Command.GrantRole(new Grant(new Principal("ops"), Role.ADMIN, Scope.STORE));

  private static final List<Integer> NEWEST = Collections.nCopies(3, Formats.NEWEST);

  @TempDir Path directory;

  @AfterEach
  void restoreNewestFormat() {
    System.clearProperty(NEWEST_FORMAT);
  }

  @Test
  void newCommandsWaitForTheUpgradeOfAllMembers() {
    System.setProperty(NEWEST_FORMAT, "1");
    try (Cluster cluster = Cluster.startThree(directory, Cluster.LARGE)) {
      cluster.submit(Story.createZone(Story.ZONE));
      System.clearProperty(NEWEST_FORMAT);
      upgrade(cluster, "n1");
      upgrade(cluster, "n2");
      awaitLeaderOtherThan(cluster, "n3");
      awaitRefusal(cluster, "n3 knows version 1");
      cluster.submit(Story.put(Story.endpoint(0), 7));
      assertThat(cluster.hashes()).hasSize(1);
      assertThat(inUse(cluster)).containsOnly(1);

      cluster.stop("n3");
      awaitRefusal(cluster, "cannot ask n3");
      cluster.start("n3");

      await()
          .atMost(TestTimeouts.WAIT)
          .until(() -> outcome(cluster) instanceof Outcome.RoleGranted);
      assertThat(cluster.hashes()).hasSize(1);
      await().atMost(TestTimeouts.WAIT).until(() -> inUse(cluster).equals(NEWEST));
      assertThat(cluster.halts).isEmpty();
    }
  }

  /// A restarted leader loses the versions of the other members, but keeps the format in use.
  @Test
  void theFormatInUseStaysWhileAMemberIsAway() {
    try (Cluster cluster = Cluster.startThree(directory, Cluster.SMALL)) {
      cluster.submit(Story.createZone(Story.ZONE));
      await().atMost(TestTimeouts.WAIT).until(() -> inUse(cluster).equals(NEWEST));
      for (int i = 0; i < 50; i++) {
        cluster.submit(Story.put(Story.endpoint(0), i));
      }
      await()
          .atMost(TestTimeouts.WAIT)
          .until(() -> cluster.all().stream().allMatch(it -> it.snapshots().taken() > 0));
      cluster.stop("n3");
      upgrade(cluster, "n2");
      upgrade(cluster, "n1");

      assertThat(outcome(cluster)).isInstanceOf(Outcome.RoleGranted.class);

      System.setProperty(NEWEST_FORMAT, "1");
      assertThatThrownBy(() -> cluster.start("n3"))
          .isInstanceOf(StorageException.class)
          .hasMessageContaining(
              "has format version %d, and this node reads versions up to 1; install the release of Holdfast that the other members run"
                  .formatted(Formats.NEWEST));
    }
  }

  @Test
  void refusesLogEntriesOfANewerFormat() {
    byte[] newer = LogEntry.encode(Formats.NEWEST + 1, Instant.EPOCH);
    byte[] raising = LogEntry.encode(2, Instant.EPOCH);

    assertThatThrownBy(() -> LogEntry.decode(ByteBuffer.wrap(newer)))
        .isInstanceOf(CodecException.class)
        .hasMessageContaining("run the release that wrote it");
    assertThatThrownBy(() -> LogEntry.decode(ByteBuffer.wrap(raising), 1))
        .isInstanceOf(CodecException.class)
        .hasMessageContaining("format version 2, and this software reads versions 1 to 1");
    assertThat(LogEntry.decode(ByteBuffer.wrap(raising)))
        .isEqualTo(new LogEntry(2, Instant.EPOCH, List.of()));
  }

  private static void upgrade(Cluster cluster, String node) {
    cluster.stop(node);
    cluster.start(node);
  }

  /// A leader of the old release does not recognise the new command.
  private static void awaitLeaderOtherThan(Cluster cluster, String old) {
    while (cluster.leader().equals(old)) {
      System.setProperty(NEWEST_FORMAT, "1");
      upgrade(cluster, old);
      System.clearProperty(NEWEST_FORMAT);
    }
  }

  private static List<Integer> inUse(Cluster cluster) {
    return cluster.all().stream().map(node -> node.formats().inUse()).toList();
  }

  private static Outcome outcome(Cluster cluster) {
    return cluster.submit(OF_FORMAT_2).reply().outcome();
  }

  private static void awaitRefusal(Cluster cluster, String because) {
    await()
        .atMost(TestTimeouts.WAIT)
        .untilAsserted(() -> {
          Outcome outcome = outcome(cluster);
          assertThat(outcome).isInstanceOf(Outcome.Refused.class);
          Refusal refusal = ((Outcome.Refused) outcome).refusals().getFirst();
          assertThat(refusal.rule()).isEqualTo("format-not-yet");
          assertThat(refusal.subject()).isEqualTo("GrantRole");
          assertThat(refusal.message()).contains("version 1 in use", because);
        });
  }
}
