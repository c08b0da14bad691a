package dev.holdfast.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.v1.StatusResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

/// `holdfast status` prints what is wrong, and nothing where all is well.
class AlarmTextTest {

  @Test
  void printsTheNodeWhoseClockIsOff() {
    StatusResponse right = StatusResponse.newBuilder().setNodeId("n1").build();
    StatusResponse off =
        StatusResponse.newBuilder()
            .setNodeId("n2")
            .setClockWarning("its clock is 60 s behind")
            .build();

    assertThat(AlarmText.of(List.of(right, off)).lines())
        .containsExactly("CLOCK of n2: its clock is 60 s behind.", "");
    assertThat(AlarmText.of(List.of(right))).isEmpty();
  }
}
