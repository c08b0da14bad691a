package dev.holdfast.server.overview;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.collection.SortedTable;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.drift.Planners;
import dev.holdfast.record.DomainName;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LostPlannersTest {

  private final LostPlanners lost = new LostPlanners();
  private final Planners peerAlone = Planners.NONE.with("peer", report(70, "eu.example."));

  @BeforeEach
  void loseOneOfTwoPlanners() {
    lost.add(
        Planners.NONE
            .with("peer", report(0, "eu.example."))
            .with("gone", report(1, "eu.example.")));
    lost.add(peerAlone);
  }

  @Test
  void aNewPlannerWithTheSameZonesReplacesTheLostOne() {
    lost.add(peerAlone.with("new", report(80, "eu.example.")));

    assertThat(lost.at(Instant.ofEpochSecond(90))).isEmpty();
  }

  @Test
  void aNewPlannerOfOtherZonesDoesNotHideTheLoss() {
    lost.add(peerAlone.with("new", report(80, "us.example.")));

    assertThat(lost.at(Instant.ofEpochSecond(90))).containsOnlyKeys("gone");
  }

  private static PlannerStatus report(long second, String zone) {
    Instant at = Instant.ofEpochSecond(second);
    return new PlannerStatus(
        at,
        new PlannerStatus.Summary("", 0, 0),
        SortedTable.<DomainName, PlannerStatus.ZoneFiles>empty()
            .plus(DomainName.of(zone), new PlannerStatus.ZoneFiles("", at, Optional.empty())),
        SortedTable.empty());
  }
}
