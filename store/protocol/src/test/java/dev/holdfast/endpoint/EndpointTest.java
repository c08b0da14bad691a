package dev.holdfast.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.holdfast.record.RecordSets;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The last check of the fence, and which entries a full history keeps.
class EndpointTest {
  private static final Change EDIT = new Change("ada", "", Instant.EPOCH, 1);
  private static final Change REFRESH =
      new Change("holdfast", "", Instant.EPOCH, 1, 0, Optional.of(Change.Cause.HEALTH));

  /// Plan 2 is live, and a failover has given the answer generation 5.
  private final Endpoint failedOver =
      Endpoint.first(live(2, 0, EDIT)).enact(live(5, 2, REFRESH), 9);

  @Test
  void neitherGenerationNorFenceCanStayOrFall() {
    assertThatIllegalStateException().isThrownBy(() -> failedOver.enact(live(5, 2, REFRESH), 9));
    assertThatIllegalStateException().isThrownBy(() -> failedOver.enact(live(6, 2, EDIT), 9));
    assertThatIllegalStateException().isThrownBy(() -> failedOver.keep(2));
  }

  @ParameterizedTest
  @CsvSource({"3, 5", "6, 6"})
  void aRestatingPlanMovesTheFenceAndNeverLowersTheGeneration(long plan, long generation) {
    Endpoint kept = failedOver.keep(plan);

    assertThat(kept.live().fence()).isEqualTo(plan);
    assertThat(kept.live().generation()).isEqualTo(generation);
    assertThat(kept.at(plan)).contains(kept.live());
  }

  @Test
  void aFlappingBackendLeavesHalfOfTheHistoryToEdits() {
    Endpoint endpoint = Endpoint.first(live(1, 0, EDIT));
    for (int generation = 2; generation <= 20; generation++) {
      endpoint =
          endpoint.enact(
              generation <= 5 ? live(generation, 0, EDIT) : live(generation, 5, REFRESH), 6);
    }

    assertThat(endpoint.history())
        .extracting(Live::generation)
        .containsExactly(19L, 18L, 17L, 5L, 4L, 3L);
    assertThat(endpoint.lastEdit().generation()).isEqualTo(5);
  }

  private static Live live(long generation, long fence, Change change) {
    return new Live(generation, RecordSets.NONE, change, Basis.NONE.withFence(fence));
  }
}
