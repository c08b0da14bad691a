package dev.holdfast.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Timestamp;
import org.junit.jupiter.api.Test;

class TimesTest {

  @Test
  void cutsTheTimesInAStoredTextToWholeSeconds() {
    assertThat(Times.inWholeSeconds("taken at 2027-01-02T03:04:05.123456789Z, in 1.5 s"))
        .isEqualTo("taken at 2027-01-02T03:04:05Z, in 1.5 s");
  }

  @Test
  void printsWholeSeconds() {
    Timestamp time = Timestamp.newBuilder().setSeconds(61).setNanos(123_456_789).build();

    assertThat(Times.print(time)).isEqualTo("1970-01-01T00:01:01Z");
  }
}
