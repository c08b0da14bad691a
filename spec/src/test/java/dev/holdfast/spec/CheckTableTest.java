package dev.holdfast.spec;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class CheckTableTest {

  private static final CheckResult HELD =
      new CheckResult(
          check("Returns"),
          1_234_567,
          Duration.ofMillis(9_876),
          new CheckOutcome.AsExpected(),
          Optional.empty());

  @Test
  void printsOneLineForEachResultWithWhatItShows() {
    assertThat(render(List.of(HELD, fence(new CheckOutcome.AsExpected()))))
        .isEqualTo(
            """
            configuration        result     states    time  what it shows
            Returns              holds   1,234,567   9.9 s  Only a newer version can take an edit back past guards and stages.
            AnyCaller_bug_fence  breaks         12   0.5 s  Without the fence, an older plan replaces a newer one.

            All 2 configurations gave the expected result.
            """);
  }

  @Test
  void givesTheReasonOfAnUnexpectedResultAndClaimsNothing() {
    assertThat(render(List.of(HELD, fence(new CheckOutcome.Unexpected("It holds.")))))
        .endsWith(
            """
            AnyCaller_bug_fence  FAILED         12   0.5 s  It holds.

            1 of 2 configurations did not give the expected result: AnyCaller_bug_fence.
            """);
  }

  @Test
  void listsWhichRunIncludesEachConfiguration() {
    assertThat(CheckTable.list(Checks.matching("Incident")))
        .containsPattern("Incident_empty +breaks +default +In the protocol of 2025")
        .containsPattern("Incident_spare_live +holds +--thorough +A cleanup")
        .containsPattern("Incident_compare_long +holds +--all +Comparing");
  }

  @Test
  void listsTheCurrentDesignFirstAndEarlierReleasesUnderAHeading() {
    String heading = "\nWith the planners or the data of earlier releases:\n";

    assertThat(CheckTable.list(Checks.all()))
        .containsOnlyOnce(heading)
        .containsSubsequence(
            "shows\nHoldfast ", "\nWanted ", "\nHead ", "\nAnyCaller ", heading, "\nFailBack ");
  }

  /// The whole table of these results, with its conclusion.
  static String render(List<CheckResult> results) {
    CheckTable table = new CheckTable(results.stream().map(CheckResult::check).toList());
    return table.heading()
        + results.stream().map(table::row).collect(Collectors.joining())
        + "\n"
        + CheckTable.conclusion(results);
  }

  private static CheckResult fence(CheckOutcome verdict) {
    return new CheckResult(
        check("AnyCaller_bug_fence"), 12, Duration.ofMillis(512), verdict, Optional.empty());
  }

  private static Check check(String configuration) {
    return Checks.select(Checks.Extent.DEFAULT, configuration).getFirst();
  }
}
