package dev.holdfast.replica.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.testing.LogLines;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// Logs one line when a member stops answering, and one when it answers again.
class SilenceLogTest {

  private static final Set<String> OTHERS = Set.of("b", "c");

  @AutoClose private final LogLines log = LogLines.of(SilenceLog.class);
  private final SilenceLog silenceLog = new SilenceLog();

  private void update(Set<String> answering, int fromSecond, int toSecond) {
    for (int second = fromSecond; second < toSecond; second++) {
      silenceLog.update(OTHERS, answering, Duration.ofSeconds(second).toNanos());
    }
  }

  @Test
  void eachChangeIsLoggedOnce() {
    update(OTHERS, 0, 10);
    update(Set.of("b"), 10, 14);
    assertThat(log.lines()).as("of a short silence").isEmpty();

    update(Set.of("b"), 14, 40);
    update(OTHERS, 40, 50);

    assertThat(log.lines())
        .containsExactly("c has not answered for 5 s", "c answers again, after 31 s");
  }

  @Test
  void ignoresRemovedMembers() {
    update(Set.of("b"), 0, 3);
    for (int second = 3; second < 20; second++) {
      silenceLog.update(Set.of("b"), Set.of("b"), Duration.ofSeconds(second).toNanos());
    }

    assertThat(log.lines()).isEmpty();
  }
}
