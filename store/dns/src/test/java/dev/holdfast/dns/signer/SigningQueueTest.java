package dev.holdfast.dns.signer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.record.DomainName;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Goal: a flood of queries in one zone costs only that zone answers.
class SigningQueueTest {
  private final List<Runnable> tasks = new ArrayList<>();
  private final SigningQueue queue = new SigningQueue(tasks::add);
  private final List<String> signed = new ArrayList<>();
  private final List<String> dropped = new ArrayList<>();

  private void ask(String zone, boolean exists, int count) {
    for (int i = 0; i < count; i++) {
      queue.submit(DomainName.of(zone), exists, () -> signed.add(zone), () -> dropped.add(zone));
    }
  }

  @Test
  void zonesTakeTurnsAndTheBusiestLosesQueries() {
    ask("busy.", false, SigningQueue.MAX_WAITING + 1);
    ask("calm.", false, 2);
    tasks.forEach(Runnable::run);

    assertThat(signed)
        .startsWith("busy.", "calm.", "busy.", "calm.")
        .hasSize(SigningQueue.MAX_WAITING);
    assertThat(dropped).containsExactly("busy.", "busy.", "busy.");
    assertThat(queue.dropped(false)).isEqualTo(3);
    assertThat(queue.dropped(true)).isZero();
  }

  @Test
  void existingNamesComeFirstWithoutStoppingTheOthers() {
    ask("random.", false, SigningQueue.MAX_WAITING);
    ask("real.", true, 100);
    tasks.forEach(Runnable::run);

    assertThat(dropped).isEmpty();
    assertThat(signed.indexOf("random.")).isEqualTo(SigningQueue.MAX_IN_A_ROW);
  }
}
