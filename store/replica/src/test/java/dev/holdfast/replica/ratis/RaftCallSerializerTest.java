package dev.holdfast.replica.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.testing.TestTimeouts;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.junit.jupiter.api.Test;

/// While an entry of one leader is being written to the log, no vote is given and no entry of
/// another leader is accepted.
class RaftCallSerializerTest {

  private final RaftCallSerializer serializer = new RaftCallSerializer();
  private final CountDownLatch heldUp = new CountDownLatch(1);
  private final List<String> through = new CopyOnWriteArrayList<>();

  @Test
  void aVoteWaitsForAnEntryInProgress() throws InterruptedException {
    ServerCall.Listener<String> entries =
        serializer.before(
            new ServerCall.Listener<>() {
              @Override
              public void onMessage(String entry) {
                through.add("before " + entry);
                awaitQuietly(heldUp);
                through.add(entry);
              }
            });
    ServerCall.Listener<String> vote =
        serializer.before(
            new ServerCall.Listener<>() {
              @Override
              public void onHalfClose() {
                through.add("vote");
              }
            });
    Thread leader = Thread.ofPlatform().start(() -> entries.onMessage("entry"));
    await().atMost(TestTimeouts.WAIT).until(() -> through.contains("before entry"));
    Thread candidate = Thread.ofPlatform().start(vote::onHalfClose);
    await().atMost(TestTimeouts.WAIT).until(() -> candidate.getState() == Thread.State.WAITING);

    heldUp.countDown();
    leader.join();
    candidate.join();

    assertThat(through).containsExactly("before entry", "entry", "vote");
  }

  @Test
  void passesNoCallsAfterClosing() {
    ServerCall.Listener<String> entries =
        serializer.before(
            new ServerCall.Listener<>() {
              @Override
              public void onMessage(String entry) {
                through.add(entry);
              }
            });
    entries.onMessage("while it runs");
    serializer.close();
    entries.onMessage("while it stops");

    assertThat(through).containsExactly("while it runs");
  }

  private static void awaitQuietly(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
