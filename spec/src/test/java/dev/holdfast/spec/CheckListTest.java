package dev.holdfast.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class CheckListTest {

  @Test
  void readsACheckFromEachLineAndSkipsComments() {
    assertThat(
            CheckList.read(
                """
                # a comment

                fast  Some               holds
                large Some_other         holds never Up Down
                long  Some_bug_rule      breaks-state Promise
                fast  Some_bug_step      breaks-step Promise
                fast  Some_bug_waits     breaks-liveness Promise
                fast  Some_reach_corner  reaches NoCorner
                """))
        .containsExactly(
            new Check(Check.Set.FAST, "Some", holds()),
            new Check(Check.Set.LARGE, "Some_other", holds("Down", "Up")),
            new Check(Check.Set.LONG, "Some_bug_rule", breaks(Breach.Kind.STATE)),
            new Check(Check.Set.FAST, "Some_bug_step", breaks(Breach.Kind.STEP)),
            new Check(Check.Set.FAST, "Some_bug_waits", breaks(Breach.Kind.LIVENESS)),
            new Check(Check.Set.FAST, "Some_reach_corner", new Expectation.Reaches("NoCorner")))
        .allMatch(check -> check.module().equals("Some"));
  }

  @Test
  void reportsABadLineWithItsReason() {
    assertProblem("fast Some", "line 1: a line needs a set, a configuration and an expectation");
    assertProblem("\nslow Some holds", "line 2: the set must be fast, large or long, not slow");
    assertProblem("fast Some wins", "line 1: unknown expectation wins");
    assertProblem(
        "fast Some breaks-state", "line 1: breaks-state must be followed by one property");
    assertProblem(
        "fast Some holds always",
        "line 1: holds can only be followed by never and the names of actions");
    assertProblem("fast Some holds\nlong Some holds", "line 2: Some is listed twice");
  }

  @Test
  void selectsChecksInTheOrderOfTheirNamesAndRefusesAnUnknownName() {
    List<Check> checks = CheckList.read("fast A holds\nfast B holds\nfast C holds");

    assertThat(CheckList.select(checks, "# a comment\nC\n\nA\n"))
        .extracting(Check::configuration)
        .containsExactly("C", "A");
    assertThatThrownBy(() -> CheckList.select(checks, "A\nD"))
        .hasMessage("default.txt names D, which no checks.txt lists.");
  }

  private static void assertProblem(String table, String problem) {
    assertThatThrownBy(() -> CheckList.read(table))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage(problem);
  }

  private static Expectation holds(String... never) {
    return new Expectation.Holds(new TreeSet<>(List.of(never)));
  }

  private static Expectation breaks(Breach.Kind kind) {
    return new Expectation.Breaks(new Breach(kind, "Promise"));
  }
}
