package dev.holdfast.replica.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.testing.TestTimeouts;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.RepeatedTest;

class TimeoutsTest {

  private final List<String> late = new CopyOnWriteArrayList<>();

  private CompletableFuture<Void> request(String name, long millis) {
    CompletableFuture<Void> request = new CompletableFuture<>();
    Timeouts.unlessDone(request, Duration.ofMillis(millis), () -> late.add(name));
    return request;
  }

  /// The repetition begins without pending timeouts, so the checks have to start again.
  @RepeatedTest(2)
  void onlyUnfinishedRequestsTimeOut() {
    request("answered", 100).complete(null);
    CompletableFuture<Void> waiting = request("waiting", Duration.ofHours(1).toMillis());
    request("first", 150);
    request("second", 400);

    await().atMost(TestTimeouts.WAIT).until(() -> late.containsAll(List.of("first", "second")));
    waiting.complete(null);

    assertThat(late).containsExactlyInAnyOrder("first", "second");
  }
}
