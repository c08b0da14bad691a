package dev.holdfast.protocol.refresh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.record.DomainName;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Goal: a small failover does not wait for a large one.
class RefreshQueueTest {
  private final RefreshQueue queue = new RefreshQueue();

  @Test
  void theSmallestBatchGoesFirstAndStaysUntilItIsRemoved() {
    queue.add(names("abc"));
    queue.add(names("z"));

    assertThat(queue.first(2)).isEqualTo(names("az"));
    assertThat(queue.first(2)).isEqualTo(names("az"));

    names("az").forEach(queue::remove);
    queue.dropEmptyBatches();
    assertThat(queue.first(3)).isEqualTo(names("bc"));
  }

  @Test
  void aNameMovesOnlyToASmallerBatch() {
    queue.add(names("abc"));
    queue.add(names("cba"));
    assertThat(queue.first(1)).isEqualTo(names("a"));

    queue.add(names("c"));
    assertThat(queue.first(1)).isEqualTo(names("c"));
    assertThat(queue.first(9)).isEqualTo(names("abc"));
  }

  @Test
  void aBatchCountsOnlyTheNamesThatItStillHas() {
    queue.add(names("xyz"));
    queue.add(names("abcd"));

    queue.add(names("d"));
    names("cd").forEach(queue::remove);

    assertThat(queue.first(2)).isEqualTo(names("ab"));
  }

  private static List<DomainName> names(String letters) {
    return letters.chars().mapToObj(it -> DomainName.of((char) it + ".example.")).toList();
  }
}
