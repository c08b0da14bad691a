package dev.holdfast.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The warning comes in time, and only once a day.
class ExpiryWarningTest {

  private static final Instant BEGIN = Instant.parse("2026-01-01T00:00:00Z");
  private static final Instant END = BEGIN.plus(Duration.ofDays(100));

  private Instant now = BEGIN;
  private final ExpiryWarning warning = new ExpiryWarning(() -> now);

  private Optional<String> after(Duration passed) {
    now = BEGIN.plus(passed);
    return warning.check(BEGIN, END);
  }

  @Test
  void warnsOnceADayInTheLastTenth() {
    assertThat(after(Duration.ofDays(89))).isEmpty();
    assertThat(after(Duration.ofDays(90))).contains("expires at 2026-04-11T00:00:00Z, in 10 days");
    assertThat(after(Duration.ofDays(90).plusHours(23))).isEmpty();
    assertThat(after(Duration.ofDays(91))).isPresent();
    assertThat(after(Duration.ofDays(99).plusHours(20)).orElseThrow()).contains("in 4 hours");
  }

  @Test
  void reportsAnExpiredCertificate() {
    assertThat(after(Duration.ofDays(101))).contains("expired at 2026-04-11T00:00:00Z");
  }
}
