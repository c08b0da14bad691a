package dev.holdfast.contract;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.util.Durations;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimeMessagesTest {

  /// A clock that is behind the others has a negative offset.
  @ParameterizedTest
  @ValueSource(longs = {-1_500_000_000, -1_000_000_000, -4_646_578, -1, 0, 1, 1_500_000_000})
  void convertsDurationsOfEitherSign(long nanos) {
    var message = TimeMessages.message(Duration.ofNanos(nanos));

    assertThat(Durations.isValid(message)).isTrue();
    assertThat(Durations.toNanos(message)).isEqualTo(nanos);
    assertThat(TimeMessages.duration(message)).isEqualTo(Duration.ofNanos(nanos));
  }
}
