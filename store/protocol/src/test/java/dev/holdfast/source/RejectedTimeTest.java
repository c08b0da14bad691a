package dev.holdfast.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Which commits of a shallow clone count as later after people have gone back.
class RejectedTimeTest {
  private static final Source SOURCE =
      Source.begun("dns", "planner", new FilesSample("dns", "", List.of(), 0));
  private static final Instant NOW = Instant.ofEpochSecond(50);

  @Test
  void aHeadThatIsDatedInTheFutureKeepsNoNewCommitOut() {
    Source source = SOURCE.rejectingUntil(commitAt(99), NOW);

    assertThat(source.isLaterByTime(commitAt(50), commitAt(10))).isFalse();
    assertThat(source.isLaterByTime(commitAt(51), commitAt(10))).isTrue();
  }

  @Test
  void goingBackFurtherKeepsTheLatestTime() {
    Source source = SOURCE.rejectingUntil(commitAt(40), NOW).rejectingUntil(commitAt(20), NOW);

    assertThat(source.isLaterByTime(commitAt(30), commitAt(10))).isFalse();
    assertThat(source.isLaterByTime(commitAt(41), commitAt(10))).isTrue();
  }

  private static Commit commitAt(int second) {
    return new Commit(Integer.toString(second).repeat(20), Instant.ofEpochSecond(second), "", "");
  }
}
