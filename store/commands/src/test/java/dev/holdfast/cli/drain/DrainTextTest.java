package dev.holdfast.cli.drain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.v1.DrainSummary;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/// Goal: an operator learns how long caches may keep drained addresses, and gets a time of day only
/// if it is certain.
class DrainTextTest {

  private static final DrainSummary DRAINED =
      DrainSummary.newBuilder().setConcernedCount(1).setLongestTtlSeconds(30).build();

  @Test
  void namesTheTimeWhenAllNodesServeTheChange() {
    assertThat(DrainText.caches(DRAINED, true, Instant.EPOCH))
        .contains("All nodes serve the change", "for 30s, until 1970-01-01T00:00:31Z");
  }

  @Test
  void namesOnlyTheTtlWhileANodeIsBehind() {
    assertThat(DrainText.caches(DRAINED, false, Instant.EPOCH))
        .contains("for 30s after the last node")
        .doesNotContain("All nodes", "until");
  }
}
