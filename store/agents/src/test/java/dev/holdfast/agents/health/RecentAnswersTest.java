package dev.holdfast.agents.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.record.Rdata;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecentAnswersTest {

  private static final Rdata ONE = Rdata.of(new byte[] {127, 0, 0, 1});
  private static final Rdata TWO = Rdata.of(new byte[] {127, 0, 0, 2});
  private static final Duration MIN = Duration.ofSeconds(10);

  private final RecentAnswers recent = new RecentAnswers();

  @Test
  void dropsAnAddressWithTheNextAnswer() {
    add(60, TWO);
    add(60, ONE);
    assertThat(recent.addresses()).contains(List.of(ONE));
  }

  @Test
  void followsTheStoreAtOnce() {
    recent.add(new TargetResolver.Answer(List.of(ONE, TWO), Duration.ZERO, true));
    recent.add(new TargetResolver.Answer(List.of(ONE), Duration.ZERO, true));

    assertThat(recent.addresses()).contains(List.of(ONE));
  }

  @Test
  void givesUpAFamilyOnlyAfterThreeEmptyAnswers() {
    add(60);
    add(60);
    assertThat(recent.addresses()).isEmpty();
    assertThat(recent.untilNext(MIN)).isEqualTo(MIN);

    add(60);
    assertThat(recent.addresses()).contains(List.of());
  }

  @Test
  void waitsForTheTtlWithinLimitsAndRetriesAFailureSoon() {
    add(1, ONE);
    assertThat(recent.untilNext(MIN)).isEqualTo(MIN);
    add(60, ONE);
    assertThat(recent.untilNext(MIN)).hasSeconds(60);
    add(86_400, ONE);
    assertThat(recent.untilNext(MIN)).hasMinutes(5);
    recent.addFailure(false);
    assertThat(recent.untilNext(MIN)).isEqualTo(MIN);
  }

  private void add(int ttlSeconds, Rdata... addresses) {
    recent.add(
        new TargetResolver.Answer(List.of(addresses), Duration.ofSeconds(ttlSeconds), false));
  }
}
