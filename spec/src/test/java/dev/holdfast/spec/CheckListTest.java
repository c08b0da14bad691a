package dev.holdfast.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckListTest {

  private static final String BASE =
      """
      \\* The base.
      SPECIFICATION FairSpec
      CONSTANTS
          Names = {"a",
                   "VIEW = b"}
          Most = 3
          Without = {}
      VIEW View
      INVARIANT TypeOK
      INVARIANT Safe
      PROPERTY Live
      """;

  @Test
  void readsACheckFromEachLineAndSkipsComments() {
    assertThat(
            read(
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
    List<Check> checks = read("fast A holds\nfast B holds\nfast C holds");

    assertThat(CheckList.select(checks, "# a comment\nC\n\nA\n"))
        .extracting(Check::configuration)
        .containsExactly("C", "A");
    assertThatThrownBy(() -> CheckList.select(checks, "A\nD"))
        .hasMessage("default.txt names D, which no checks.txt lists.");
  }

  @Test
  void aRowChangesAddsAndRemovesPartsOfItsBase() {
    String table =
        """
        fast Some_other breaks-step Forward
             \\* A summary.
             \\* A detail.
             Some with Without = {"fence"}; Write <- Flawed; Names = {"a"};
                 SPECIFICATION Spec; no VIEW
        fast Some holds
        """;

    assertThat(configuration(table, "Some")).isEqualTo(BASE);
    assertThat(configuration(table, "Some_other"))
        .isEqualTo(
            """
            \\* A summary.
            \\* A detail.

            SPECIFICATION Spec

            CONSTANTS
                Names = {"a"}
                Most = 3
                Without = {"fence"}
                Write <- Flawed

            PROPERTIES Forward
            """);
  }

  @ParameterizedTest
  @CsvSource({
    "holds, TypeOK Safe, Live",
    "breaks-state P, P, ''",
    "reaches P, P, ''",
    "breaks-liveness P, '', P"
  })
  void theExpectedResultDecidesWhatARowChecks(String result, String invariants, String properties) {
    Configuration derived =
        Configuration.read(
            configuration("fast Some_other " + result + "\n \\* Text.\n Some", "Some_other"));

    assertThat(String.join(" ", derived.invariants())).isEqualTo(invariants);
    assertThat(String.join(" ", derived.properties())).isEqualTo(properties);
  }

  @ParameterizedTest
  @CsvSource({
    "Some_other, Some Most = 2, the indented lines must be",
    "Some_other, Some with Most = 2 \\* small, the indented lines must be",
    "Some_other, Other with Most = 2, there is no Other.cfg",
    "Some_other, Some with Most 2, is not one difference",
    "Some_other, Some with Most = 2 Without = {}, is not one difference",
    "Some_other, Some with no SYMMETRY, removes nothing from Some",
    "Some, Some with Most = 2, Some.cfg exists too"
  })
  void reportsABadDerivationWithItsRow(String name, String derivation, String problem) {
    String table = "fast A holds\n \\* Text.\n Some\nfast %s holds\n \\* Text.\n %s";

    assertThatThrownBy(() -> configuration(table.formatted(name, derivation), name))
        .isInstanceOf(CheckException.class)
        .hasMessageStartingWith("checks.txt, line 4: ")
        .hasMessageContaining(problem);
  }

  private static List<Check> read(String table) {
    return new CheckList(List.of("checks.txt"), _ -> table).checks();
  }

  private static String configuration(String table, String name) {
    return new CheckList(List.of("checks.txt"), _ -> table)
        .configuration(name, file -> file.equals("Some") ? Optional.of(BASE) : Optional.empty())
        .orElseThrow();
  }

  private static void assertProblem(String table, String problem) {
    assertThatThrownBy(() -> read(table))
        .isInstanceOf(CheckException.class)
        .hasMessage("checks.txt, " + problem);
  }

  private static Expectation holds(String... never) {
    return new Expectation.Holds(new TreeSet<>(List.of(never)));
  }

  private static Expectation breaks(Breach.Kind kind) {
    return new Expectation.Breaks(new Breach(kind, "Promise"));
  }
}
