package dev.holdfast.server.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.protocol.state.State;
import dev.holdfast.replica.Applied;
import dev.holdfast.replica.NotLeaderException;
import dev.holdfast.testing.LogLines;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// A node that cannot catch up says so, and lets the transfer go on.
class CatchUpTest {

  @AutoClose private final LogLines log = LogLines.of(CatchUp.class);

  @Test
  void givesUpWithoutALeader() {
    assertGivesUp(
        CompletableFuture.failedFuture(new NotLeaderException("no leader is known")),
        "no leader is known");
  }

  @Test
  void givesUpIfTheLeaderIsSilent() {
    assertGivesUp(new CompletableFuture<>(), "did not catch up");
  }

  @Test
  void givesUpIfItsDiskHangs() {
    assertGivesUp(CompletableFuture.completedFuture(new Applied(2, State.EMPTY)), "disk is slow");
  }

  private void assertGivesUp(CompletableFuture<Applied> upToDate, String reason) {
    CatchUp catchUp = new CatchUp(() -> upToDate, () -> new Applied(1, State.EMPTY));

    assertThat(catchUp.begin()).succeedsWithin(Duration.ofMinutes(1));
    assertThat(log.lines()).anyMatch(line -> line.contains(reason));
  }
}
