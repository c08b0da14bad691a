package dev.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.testing.TestTimeouts;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class CarrierThreadsTest {

  @Test
  void letsACallRunBesideSeveralThatNeverBlock() throws InterruptedException {
    CarrierThreads.prepare();
    int calls = CarrierThreads.MIN / 2;
    CountDownLatch running = new CountDownLatch(calls);
    AtomicBoolean busy = new AtomicBoolean(true);

    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int call = 0; call < calls; call++) {
        threads.execute(() -> {
          running.countDown();
          while (busy.get()) {
            Thread.onSpinWait();
          }
        });
      }
      boolean allRan = running.await(TestTimeouts.WAIT.toSeconds(), TimeUnit.SECONDS);
      busy.set(false);

      assertThat(allRan).isTrue();
    }
  }
}
