package dev.holdfast.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.record.DomainName;
import dev.holdfast.replica.membership.Member;
import dev.holdfast.testing.LiveDirectory;
import dev.holdfast.testing.TestTimeouts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A connection breaks after a follower has stored an entry, and before the leader knows.
@Tag("thorough")
class LostAcknowledgementTest {

  private static final String LABEL = "unacknowledged";

  @TempDir private Path directory;

  @Test
  void theEntryIsCommittedWithoutAFurtherChangeOrAnElection() throws Exception {
    try (Cluster cluster = Cluster.unstarted(directory, List.of("n1", "n2"))) {
      cluster.start("n2", config -> config.with(Cluster.NO_ELECTION));
      try (Relay relay = new Relay(cluster.config("n2").address().getPort())) {
        List<Member> members = List.of(cluster.member("n1"), Member.at("n2", relay.address()));
        Replica leader = cluster.start("n1", config -> config.with(members));
        cluster.leader();
        // The leader raises the format by itself, and that entry would commit those before it.
        await().atMost(TestTimeouts.WAIT).until(() -> leader.standing().committedIndex() > 0);
        long before = cluster.settle();
        long term = leader.standing().term();

        relay.dropReplies();
        CompletableFuture<Committed> change =
            leader.submit(Story.request(Story.createZone(DomainName.of(LABEL + ".example."))));
        await().atMost(TestTimeouts.WAIT).until(() -> hasLogged(cluster.directory("n2")));
        assertThat(change).isNotDone();
        relay.breakConnections();

        assertThat(change).succeedsWithin(TestTimeouts.WAIT);
        assertThat(leader.standing().committedIndex()).isEqualTo(before + 1);
        assertThat(leader.standing().term()).isEqualTo(term);
        assertThat(cluster.halts).isEmpty();
      }
    }
  }

  @Test
  void aFollowerCanTakeTheLeadAfterAnotherOneHasCommittedTheEntry() throws Exception {
    try (Cluster cluster = Cluster.unstarted(directory, Cluster.NODES)) {
      cluster.start("n2", config -> config.with(Cluster.NO_ELECTION));
      cluster.start("n3", config -> config.with(Cluster.NO_ELECTION));
      try (Relay relay = new Relay(cluster.config("n2").address().getPort())) {
        List<Member> members =
            List.of(cluster.member("n1"), Member.at("n2", relay.address()), cluster.member("n3"));
        Replica leader = cluster.start("n1", config -> config.with(members));
        cluster.leader();
        await().atMost(TestTimeouts.WAIT).until(() -> leader.standing().committedIndex() > 0);
        cluster.settle();

        relay.dropReplies();
        long index = cluster.submit(Story.createZone(DomainName.of(LABEL + ".example."))).index();
        await().atMost(TestTimeouts.WAIT).until(() -> hasLogged(cluster.directory("n2")));
        relay.breakConnections();
        Cluster.awaitApplied(cluster.node("n2"), index);

        await()
            .atMost(TestTimeouts.WAIT)
            .until(() ->
                leader.members().progress().stream()
                    .allMatch(it -> it.heard() && it.matchIndex() == index));
        assertThat(leader.members().transfer(Optional.of("n2"), TestTimeouts.WAIT))
            .succeedsWithin(TestTimeouts.WAIT)
            .isEqualTo("n2");
        assertThat(cluster.halts).isEmpty();
      }
    }
  }

  private static boolean hasLogged(Path node) throws IOException {
    for (Path file : LiveDirectory.files(node.resolve("raft"))) {
      if (file.getFileName().toString().startsWith("log_")
          && LiveDirectory.read(file)
              .filter(log -> new String(log, StandardCharsets.ISO_8859_1).contains(LABEL))
              .isPresent()) {
        return true;
      }
    }
    return false;
  }

  /// Passes connections on to a port.
  private static final class Relay implements AutoCloseable {

    private final ServerSocket port = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private volatile boolean dropsReplies;

    Relay(int target) throws IOException {
      Thread.startVirtualThread(() -> acceptAll(target));
    }

    InetSocketAddress address() {
      return InetSocketAddress.createUnresolved("127.0.0.1", port.getLocalPort());
    }

    void dropReplies() {
      dropsReplies = true;
    }

    /// Later ones work.
    void breakConnections() throws IOException {
      for (Socket socket : sockets) {
        socket.close();
      }
      dropsReplies = false;
    }

    private void acceptAll(int target) {
      try {
        while (true) {
          Socket caller = port.accept();
          Socket node = new Socket(InetAddress.getLoopbackAddress(), target);
          sockets.addAll(List.of(caller, node));
          Thread.startVirtualThread(() -> pass(caller, node, false));
          Thread.startVirtualThread(() -> pass(node, caller, true));
        }
      } catch (IOException _) {
        // The relay is closed.
      }
    }

    /// A connection that has lost bytes ends when the next ones could pass.
    private void pass(Socket from, Socket to, boolean isReply) {
      byte[] octets = new byte[8192];
      boolean hasGap = false;
      try (from;
          to) {
        for (int count; (count = from.getInputStream().read(octets)) >= 0; ) {
          if (isReply && dropsReplies) {
            hasGap = true;
          } else if (hasGap) {
            return;
          } else {
            to.getOutputStream().write(octets, 0, count);
          }
        }
      } catch (IOException _) {
        // The connection is broken.
      }
    }

    @Override
    public void close() throws IOException {
      port.close();
      breakConnections();
    }
  }
}
