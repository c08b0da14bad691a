package dev.holdfast.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A node stops even when another connects to it at that moment. Without RaftPortThreads about one
/// of ten such nodes never stopped.
@Tag("thorough")
class ClosingTest {

  private static final int CALLERS = 8;

  @TempDir Path directory;

  private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();

  @RepeatedTest(4)
  @Timeout(60)
  void aNodeStopsDespiteIncomingConnections() {
    AtomicBoolean ended = new AtomicBoolean();
    Cluster cluster = Cluster.start(directory, Cluster.LARGE);
    cluster.submit(Story.createZone(Story.ZONE));
    int port = cluster.config("n1").address().getPort();
    try (ExecutorService callers = Executors.newCachedThreadPool()) {
      for (int i = 0; i < CALLERS; i++) {
        callers.execute(() -> connectRepeatedly(port, ended));
      }
      long before = System.nanoTime();
      cluster.close();
      ended.set(true);

      assertThat(Duration.ofNanos(System.nanoTime() - before)).isLessThan(Duration.ofSeconds(20));
    } finally {
      sockets.forEach(ClosingTest::close);
    }
    assertThat(cluster.halts).isEmpty();
  }

  private void connectRepeatedly(int port, AtomicBoolean ended) {
    while (!ended.get()) {
      try {
        sockets.add(new Socket(InetAddress.getLoopbackAddress(), port));
      } catch (IOException closed) {
        Thread.onSpinWait();
      }
    }
  }

  private static void close(Socket socket) {
    try {
      socket.close();
    } catch (IOException _) {
      // The socket is closed already.
    }
  }
}
