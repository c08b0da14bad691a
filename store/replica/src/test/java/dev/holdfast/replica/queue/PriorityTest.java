package dev.holdfast.replica.queue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.Digest;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Goal: requests that are sent without waiting for each other keep their order.
class PriorityTest {

  @Test
  void theStepsOfAnImportShareAQueue() {
    assertThat(
            Stream.of(
                    new Command.StageRecordSets(1, 0, List.of()),
                    new Command.SealPlan(1, Digest.ofContent(new byte[0]), 0, 0),
                    new Command.AbandonPlan(1))
                .map(Priority::of))
        .containsOnly(Priority.LARGE);
  }
}
