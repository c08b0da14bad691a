package dev.holdfast.replica.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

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
    CompletableFuture<Void> answered = request("answered", 100);
    request("first", 150);
    request("second", 1_000);
    answered.complete(null);

    await().atMost(Duration.ofMinutes(1)).until(() -> late.contains("second"));
    assertThat(late).containsExactly("first", "second");
  }
}
