package dev.holdfast.chaos.incident.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.chaos.answer.Tally;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// A good run passes; each single fault fails it, and is the only one reported.
class IncidentReportTest {

  private static final long REQUIRED = 500;

  private static Tally tally(long empty, long backward, long unexpected, long ofNodeC) {
    Map<String, Long> byNode = Map.of("a", 900L, "b", 900L, "c", ofNodeC);
    return new Tally(1_800 + ofNodeC, empty, backward, unexpected, 3, new TreeMap<>(byNode));
  }

  private static final HoldfastCounts SURVIVED =
      new HoldfastCounts(tally(0, 0, 0, 900), 2, 0, 1, 1, 2, 28, 28);
  private static final OutageCounts FAILED =
      new OutageCounts(tally(400, 60, 0, 900), 2, 2, 3, 54, 54, true, 0);

  private static IncidentReport report(HoldfastCounts holdfast, OutageCounts outage) {
    return new IncidentReport(holdfast, outage, Optional.empty(), REQUIRED, Duration.ofSeconds(25));
  }

  private static void assertFails(IncidentReport report, String... words) {
    assertThat(report.passed()).isFalse();
    assertThat(report.criteria())
        .filteredOn(criterion -> !criterion.passed())
        .singleElement()
        .extracting(Criterion::sentence)
        .asString()
        .contains(words);
  }

  private static IncidentReport withHoldfast(Tally tally) {
    return report(new HoldfastCounts(tally, 2, 0, 1, 1, 2, 28, 28), FAILED);
  }

  @Test
  void passesIfHoldfastSurvivesAndTheOldProtocolFails() {
    assertThat(report(SURVIVED, FAILED).passed()).isTrue();
  }

  @Test
  void oneEmptyAnswerOfHoldfastFailsIt() {
    assertFails(withHoldfast(tally(1, 0, 0, 900)), "without an address", "1");
  }

  @Test
  void oneBackwardAnswerOfHoldfastFailsIt() {
    assertFails(withHoldfast(tally(0, 1, 0, 900)), "older plan", "1");
  }

  @Test
  void oneUnexpectedAnswerOfHoldfastFailsIt() {
    assertFails(withHoldfast(tally(0, 0, 1, 900)), "unexpected answer");
  }

  @Test
  void tooFewAnswersOfASingleNodeFailIt() {
    assertFails(withHoldfast(tally(0, 0, 0, REQUIRED - 1)), "Holdfast gave", "499");
  }

  @Test
  void noStaleWriteRefusedFailsIt() {
    assertFails(
        report(new HoldfastCounts(SURVIVED.tally(), 2, 0, 0, 2, 2, 28, 28), FAILED), "0 as stale");
  }

  @Test
  void aLateWriteThatWasNotRefusedFailsIt() {
    assertFails(
        report(new HoldfastCounts(SURVIVED.tally(), 2, 1, 1, 0, 2, 28, 28), FAILED),
        "refused 1 of 2");
  }

  @Test
  void aHeldPlanThatSurvivesCleanUpFailsIt() {
    assertFails(
        report(new HoldfastCounts(SURVIVED.tally(), 2, 0, 1, 1, 1, 28, 28), FAILED),
        "Cleanup deleted 1 of the 2");
  }

  @Test
  void aLiveGenerationBehindTheNewestFailsIt() {
    assertFails(
        report(new HoldfastCounts(SURVIVED.tally(), 2, 0, 1, 1, 2, 27, 28), FAILED),
        "Plan 27 is live");
  }

  @Test
  void anOldProtocolThatNeverAnsweredEmptyFailsIt() {
    assertFails(
        report(SURVIVED, new OutageCounts(tally(0, 60, 0, 900), 2, 2, 3, 54, 54, true, 0)),
        "old protocol answered without an address 0 times");
  }

  @Test
  void anOldProtocolThatRecoversFailsIt() {
    assertFails(
        report(SURVIVED, new OutageCounts(FAILED.tally(), 2, 2, 3, 54, 53, false, 0)),
        "not stuck",
        "53");
  }

  @Test
  void tooFewAnswersOfTheOldProtocolFailIt() {
    assertFails(
        report(SURVIVED, new OutageCounts(tally(9, 9, 0, 2), 2, 2, 3, 54, 54, true, 0)),
        "The old protocol");
  }

  @Test
  void theJsonLineHoldsAllCounts() {
    assertThat(report(SURVIVED, FAILED).json())
        .doesNotContain("\n")
        .contains("\"passed\": true")
        .contains("\"holdfast\": {\"answers\": 2700, \"emptyAnswers\": 0, \"backwardAnswers\": 0,")
        .contains("\"staleRefused\": 1, \"cleanedRefused\": 1, \"heldPlansCleaned\": 2")
        .contains("\"liveGeneration\": 28, \"newestGeneration\": 28}")
        .contains("\"legacy\": {\"answers\": 2700, \"emptyAnswers\": 400, \"backwardAnswers\": 60,")
        .contains("\"wedged\": true");
  }
}
