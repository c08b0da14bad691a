package dev.holdfast.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Timestamp;
import org.junit.jupiter.api.Test;

class TimesTest {

  @Test
  void printsWholeSeconds() {
    Timestamp time = Timestamp.newBuilder().setSeconds(61).setNanos(123_456_789).build();

    assertThat(Times.print(time)).isEqualTo("1970-01-01T00:01:01Z");
  }
}
