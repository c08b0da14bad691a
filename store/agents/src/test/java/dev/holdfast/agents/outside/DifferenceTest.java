package dev.holdfast.agents.outside;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agents.outside.Difference.Kind;
import dev.holdfast.agents.outside.TargetZone.Endpoint;
import dev.holdfast.record.RecordSets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DifferenceTest {

  private static List<Kind> kinds(TargetZone target, TargetZone store) {
    return Difference.between(target, store).stream().map(Difference::kind).toList();
  }

  @Test
  void isNoneWhereGenerationAndRecordsAreEqual() {
    assertThat(kinds(Samples.api(17, "192.0.2.1"), Samples.api(17, "192.0.2.1"))).isEmpty();
  }

  @Test
  void isBehindWhereTheStoreIsNewerEvenWithTheSameRecords() {
    assertThat(kinds(Samples.api(16, "192.0.2.1"), Samples.api(17, "192.0.2.1")))
        .containsExactly(Kind.BEHIND);
  }

  @Test
  void isEditedWhereOnlyTheRecordsDiffer() {
    assertThat(kinds(Samples.api(17, "192.0.2.9"), Samples.api(17, "192.0.2.1")))
        .containsExactly(Kind.EDITED);
  }

  @Test
  void isAheadWhereTheTargetIsNewerAndThenAllowsNoChange() {
    List<Difference> found =
        Difference.between(Samples.api(18, "192.0.2.1"), Samples.api(17, "192.0.2.1"));

    assertThat(found).extracting(Difference::kind).containsExactly(Kind.AHEAD);
    assertThatThrownBy(() -> found.getFirst().change())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("generation 17 after 18");
  }

  @Test
  void leavesOutNamesThatOnlyTheTargetHasWithoutAMarker() {
    assertThat(kinds(Samples.api(0, "192.0.2.1"), Samples.zone(Map.of()))).isEmpty();
  }

  @Test
  void leavesOutADeletedNameThatTheStoreHasForgotten() {
    TargetZone deleted = Samples.zone(Map.of(Samples.API, new Endpoint(18, RecordSets.NONE)));

    assertThat(kinds(deleted, Samples.zone(Map.of()))).isEmpty();
    assertThat(kinds(Samples.api(18, "192.0.2.1"), Samples.zone(Map.of())))
        .containsExactly(Kind.AHEAD);
  }

  @Test
  void emptiesAnEndpointThatTheStoreRetired() {
    TargetZone retired = Samples.zone(Map.of(Samples.API, new Endpoint(18, RecordSets.NONE)));

    assertThat(Difference.between(Samples.api(17, "192.0.2.1"), retired))
        .extracting(Difference::change)
        .containsExactly(
            new TargetChange(
                Samples.API,
                new Endpoint(17, Samples.address("192.0.2.1")),
                18,
                Optional.of(RecordSets.NONE)));
  }
}
