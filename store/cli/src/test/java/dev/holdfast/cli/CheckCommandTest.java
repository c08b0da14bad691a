package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.spec.Model;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `holdfast check` selects the configurations that it is asked for, and says what it left out.
class CheckCommandTest {

  @Test
  void aNameOfBothAModuleAndAConfigurationChecksOnlyTheConfiguration() {
    Cli run = Cli.run("check", "Returns");

    assertThat(run.exitCode()).isZero();
    assertThat(run.err()).isEmpty();
    assertThat(run.out().replaceAll(" +[\\d.]+ s ", " "))
        .isEqualTo(
            """
            configuration  result     states    time  what it shows
            Returns        holds         151  Only a newer version can take an edit back past guards and stages.

            This is the expected result.
            This run left out 2 of the 3 configurations of the module Returns.
              'holdfast check --all Returns' checks all 3.
              'holdfast check --list Returns' says what each one shows.
            """);
  }

  @Test
  void allChecksAWholeModuleAndPrintsItsResultsInOrder() {
    Cli run = Cli.run("check", "--all", "Returns");

    assertThat(run.exitCode()).isZero();
    assertThat(run.out())
        .containsPattern("\nReturns +holds .*\nReturns_bug_\\w+ +breaks ")
        .endsWith("All 3 configurations gave the expected result.\n");
  }

  @Test
  void listsTheConfigurationsOfAllModulesOrOfOne() {
    assertThat(Cli.run("check", "--list").out()).contains("\nIncident_empty ", "\nSigning_long ");
    assertThat(Cli.run("check", "--list", "Signing").out())
        .contains("\nSigning_long ")
        .doesNotContain("Incident");
  }

  @Test
  void theNameOfAFileSelectsItsModuleOrConfiguration() {
    assertThat(Cli.run("check", "--list", "Signing.tla").out()).contains("\nSigning_long ");
    assertThat(Cli.run("check", "--list", "Signing_long.cfg").out())
        .contains("\nSigning_long ")
        .hasLineCount(2);
  }

  @Test
  void aModuleWithoutConfigurationsSelectsThoseThatUseIt() {
    assertThat(Cli.run("check", "--list", "SourceRules.tla").out())
        .contains("\nHead ")
        .doesNotContain("\nCore ");
  }

  @Test
  void refusesAMissingModuleAndOneWithoutAConfigurationBesideIt(@TempDir Path directory)
      throws IOException {
    Path module = directory.resolve("Holdfast.tla");
    Cli missing = Cli.run("check", module.toString());
    Cli alone = Cli.run("check", Files.createFile(module).toString());

    assertThat(missing.exitCode()).isEqualTo(2);
    assertThat(missing.err()).contains("There is no file " + module);
    assertThat(alone.exitCode()).isEqualTo(2);
    assertThat(alone.err()).contains("has no configuration Holdfast.cfg beside it");
  }

  @Test
  void aReleasedNameSelectsTheConfigurationThatReplacedIt() {
    Cli run = Cli.run("check", "--list", "Guards_long");

    assertThat(run.exitCode()).isZero();
    assertThat(run.out()).contains("\nAnyCaller_freeze ").hasLineCount(2);
    assertThat(run.err()).contains("Guards_long was replaced by AnyCaller_freeze");
  }

  @Test
  void theFormerNameOfARuleWorksWithSetAndInAFile(@TempDir Path directory) throws IOException {
    String without = "{\"roll-back holds\"}";
    Path file =
        Files.writeString(
            directory.resolve("Returns_mine.cfg"),
            Model.builtIn("Returns").orElseThrow().with("Without", without).configuration());

    Cli set = Cli.run("check", "Returns", "--set", "Without=" + without);
    Cli own = Cli.run("check", file.toString());

    assertThat(set.out()).as("%s", set).startsWith("Returns holds");
    assertThat(own.out()).as("%s", own).startsWith("Returns_mine holds");
  }

  @Test
  void whatNeedsTheModuleCoreIsRefusedWithItsSuccessor(@TempDir Path directory) throws IOException {
    String configuration = "SPECIFICATION Spec CONSTANT Enactors = {A, B}";
    String core = Files.writeString(directory.resolve("Core_mine.cfg"), configuration).toString();
    String own = Files.writeString(directory.resolve("Mine.cfg"), configuration).toString();
    Files.writeString(directory.resolve("Mine.tla"), "---- MODULE Mine ----\nEXTENDS Core\n====\n");

    for (Cli run :
        List.of(
            Cli.run("check", core),
            Cli.run("check", core, "--set", "Enactors={A}"),
            Cli.run("check", core, "--prove"),
            Cli.run("check", own),
            Cli.run("check", "Core", "--set", "Enactors={A}"))) {
      assertThat(run.exitCode()).as("%s", run).isNotZero();
      assertThat(run.err()).containsPattern("Core(, which)? was replaced by Holdfast");
    }
  }

  @Test
  void aReleasedNameWhoseRuleNoModelHasNamesItsGoldenScript() {
    Cli run = Cli.run("check", "--list", "ZoneCut_bug_own_sides");

    assertThat(run.exitCode()).isZero();
    assertThat(run.out()).contains("\nAnyCaller_bug_zone_floor ");
    assertThat(run.err()).contains("zone-cuts.txt").doesNotContain("the same promises");
  }

  @Test
  @Tag("thorough")
  void theReleasedPathOfARowWorksWithTraceAndSet() {
    String path = "spec/tla/sources/models/Returns_bug_undone_is_no_return.cfg";
    Cli trace = Cli.run("check", "--trace", path);
    Cli repaired = Cli.run("check", path, "--set", "Without={}");

    assertThat(trace.out())
        .as("%s", trace)
        .contains("Returns_bug_undone_is_no_return: ", "Broken: ");
    assertThat(repaired.out())
        .as("%s", repaired)
        .startsWith("Returns_bug_undone_is_no_return holds");
  }

  @Test
  void refusesAMissingFileOfTheUserThatIsNamedLikeARow(@TempDir Path directory) {
    String file = directory.resolve("Returns_bug_undone_is_no_return.cfg").toString();
    Cli run = Cli.run("check", file);

    assertThat(run.exitCode()).isNotZero();
    assertThat(run.err()).contains(file);
  }

  @Test
  void refusesArgumentsThatExcludeEachOther() {
    Cli options = Cli.run("check", "--all", "--list");
    Cli names = Cli.run("check", "Returns", "--trace", "Incident");

    assertThat(options.exitCode()).isEqualTo(2);
    assertThat(options.err()).contains("--list and --all cannot be combined");
    assertThat(names.exitCode()).isEqualTo(2);
    assertThat(names.err()).contains("--trace cannot be combined with the name Returns");
  }

  @Test
  void checksTheUsersOwnBounds() {
    Cli run =
        Cli.run("check", "AnyCaller", "--set", "MaxGeneration=0", "--set", "Endpoints={a, b, c}");

    assertThat(run.exitCode()).as("%s", run).isZero();
    assertThat(run.out()).contains("AnyCaller holds", "never takes these actions", "OpenPlan");
  }

  @Test
  @Tag("thorough")
  void randomWalksFindAFlawOneBoundHigherAndPrintHowToRepeatIt(@TempDir Path directory)
      throws IOException {
    Files.writeString(
        directory.resolve("Dice.tla"),
        """
        ---- MODULE Dice ----
        EXTENDS Naturals
        CONSTANT MaxThrows
        VARIABLES throws, sum
        Init == throws = 0 /\\ sum = 0
        Throw(n) == throws < MaxThrows /\\ throws' = throws + 1 /\\ sum' = sum + n
        Next == \\E n \\in 1..6 : Throw(n)
        StaysSmall == sum <= 24
        ====
        """);
    Path model =
        Files.writeString(
            directory.resolve("Dice.cfg"),
            "INIT Init NEXT Next CONSTANT MaxThrows = 4 INVARIANT StaysSmall CHECK_DEADLOCK FALSE");

    Cli within = Cli.run("check", model.toString(), "--explore", "1s", "--set", "MaxThrows=4");
    Cli higher = Cli.run("check", model.toString(), "--explore", "5m");

    assertThat(within.exitCode()).as("%s", within).isZero();
    assertThat(within.out()).containsPattern("\nDice +passes +[1-9][\\d,]* +MaxThrows=4\n");
    assertThat(higher.exitCode()).as("%s", higher).isEqualTo(1);
    assertThat(higher.out()).contains("MaxThrows=5", "  5. Throw", "Broken: StaysSmall");
    String repeat = higher.out().replaceFirst("(?s).*To repeat this: holdfast ([^\n]*).*", "$1");
    String finding = higher.out().substring(higher.out().indexOf("Dice: These steps"));
    assertThat(Cli.run(repeat.split(" ")).out()).endsWith(finding);
  }

  @Test
  void refusesWalksThatCannotBeTaken() {
    Cli seed = Cli.run("check", "--seed", "1");
    Cli list = Cli.run("check", "--explore", "1m", "--list");
    Cli flawed = Cli.run("check", "Incident_empty", "--explore", "1m");

    assertThat(List.of(seed, list, flawed)).extracting(Cli::exitCode).containsOnly(2);
    assertThat(seed.err()).contains("--seed needs --explore");
    assertThat(list.err()).contains("--list and --explore cannot be combined");
    assertThat(flawed.err()).contains("Incident_empty has nothing to explore");
  }

  @Test
  void refusesAnUnknownConstantAndWhatIsNotOneValue() {
    for (String wrong : List.of("MaxPlans=2", "MaxPlan=", "MaxPlan=2 INVARIANT", "Addresses={a")) {
      Cli run = Cli.run("check", "Holdfast", "--set", wrong);

      assertThat(run.exitCode()).as(wrong).isEqualTo(2);
      assertThat(run.err()).startsWith("--set: ").contains(wrong.substring(0, wrong.indexOf('=')));
    }
  }

  @Test
  void findsTheFlawInAnExportedAndChangedModule(@TempDir Path directory) throws IOException {
    assertThat(Cli.run("check", "--export", directory.toString()).exitCode()).isZero();
    assertThat(directory.resolve("HoldfastWithout_bug_fence.cfg"))
        .content()
        .contains("MaxPlan = 2", "PassesFence <- Any2");
    Path module = directory.resolve("Holdfast.tla");
    String flawed =
        "\uFEFF"
            + Files.readString(module)
                .replaceFirst("(?m)^PassesFence\\(.*\\) ==", "$0 TRUE \\\\/")
                .replace("\n", "\r\n");
    Files.writeString(module, flawed);

    Cli again = Cli.run("check", "--export", directory.toString());
    Cli run = Cli.run("check", directory.resolve("Holdfast.cfg").toString());

    assertThat(again.err()).contains("exists already");
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.out()).as("%s", run).contains("Using " + module, "EnactPlan", "Broken: ");
  }
}
