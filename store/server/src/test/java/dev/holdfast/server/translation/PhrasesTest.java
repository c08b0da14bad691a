package dev.holdfast.server.translation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/// Goal: explanations show times in whole seconds.
class PhrasesTest {

  @Test
  void aTimeInAStoredReasonLosesItsNanoseconds() {
    assertThat(Phrases.reason("backup 1.2 of 2026-01-31T12:00:00.123456789Z"))
        .isEqualTo("backup 1.2 of 2026-01-31T12:00:00Z");
  }
}
