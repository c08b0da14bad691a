package dev.holdfast.spec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.spec.Checks.Extent;
import dev.holdfast.spec.Checks.Replacement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The table of checks agrees with the models and modules.
class ChecksTest {

  private static final Path SOURCES = Path.of("tla");
  private static final Path SCRIPTS = Path.of("../store/protocol/src/test/resources/golden");
  private static final Path COMPARISONS = Path.of("src/test/java/dev/holdfast/spec/conformance");

  @Test
  void theTablesListEveryFile() throws IOException {
    assertThat(files()).isNotEmpty().doesNotHaveDuplicates().isSubsetOf(models());
  }

  @Test
  void theModelsOfEarlierReleasesComeLastAndAreNoneOfTheMainOnes() {
    assertThat(Checks.all()).endsWith(Checks.legacy().toArray(Check[]::new));
    assertThat(Checks.select(Extent.DEFAULT)).doesNotContainAnyElementsOf(Checks.legacy());
  }

  @Test
  void everyModelStartsWithASentenceThatFitsOnOneLine() {
    for (String model : models()) {
      assertThat(Sources.summary(model)).as(model).matches("[A-Z].{15,78}\\.");
    }
  }

  @Test
  void everyPropertyOfACounterexampleHasACommentToPrint() {
    for (Check check : Checks.all()) {
      if (check.expected() instanceof Expectation.Breaks(Breach breach)) {
        assertThat(Sources.comment(check.module(), breach.property()))
            .as("the comment of %s in %s", breach.property(), check.module())
            .isNotEmpty();
      }
    }
  }

  @Test
  void everyRuleHasAModelThatBreaksWithoutIt() {
    String broken =
        Checks.select(Extent.THOROUGH).stream()
            .filter(check -> check.configuration().contains("_bug_"))
            .filter(check -> check.expected() instanceof Expectation.Breaks)
            .map(check -> Resources.model(check.configuration()).orElseThrow())
            .collect(Collectors.joining());
    for (String module : List.of("Rules", "ConsensusRules", "SourceRules", "UndoRules")) {
      assertThat(quoted(Resources.module(module).orElseThrow().split("\n\n\\\\\\*")[0]))
          .hasSizeGreaterThan(12)
          .allSatisfy(rule -> assertThat(broken).contains("\"" + rule + "\""));
    }
  }

  /// A property that no configuration breaks may be true whatever the model does. Invariants of
  /// types are exempt, because they describe the model and promise nothing about Holdfast.
  @Test
  void everyPropertyThatHoldsIsBrokenInAnotherConfiguration() {
    Set<String> held = new TreeSet<>();
    Set<String> broken = new TreeSet<>();
    Map<String, ModuleFamily> families = new HashMap<>();
    // Finding the home of a property scans the modules, and many configurations share a property.
    Map<String, String> homes = new HashMap<>();
    for (Check check : Checks.all()) {
      ModuleFamily family =
          families.computeIfAbsent(check.module(), module -> ModuleFamily.of(module).orElseThrow());
      UnaryOperator<String> qualified =
          name ->
              homes.computeIfAbsent(
                  check.module() + "!" + name,
                  _ -> home(family, check.module(), name) + "!" + name);
      switch (check.expected()) {
        case Expectation.Holds _ -> {
          Configuration model =
              Configuration.read(Resources.model(check.configuration()).orElseThrow());
          Stream.concat(model.invariants().stream(), model.properties().stream())
              .filter(name -> !name.endsWith("TypeOK"))
              .map(qualified)
              .forEach(held::add);
        }
        case Expectation.Breaks(Breach breach) -> broken.add(qualified.apply(breach.property()));
        case Expectation.Reaches _ -> {}
      }
    }
    assertThat(held).contains("Holdfast!NeverEmpty", "Promises!NeverEmpty");
    held.removeAll(broken);
    assertThat(held).as("properties that no configuration breaks").isEmpty();
  }

  @Test
  void everyModuleHoldsWithAllRules() {
    List<String> modules =
        List.of(
            "AnyCaller",
            "PlanEnactCleanUp",
            "LateRequests",
            "Planning",
            "Reconcile",
            "Head",
            "Versions",
            "Branches",
            "Returns",
            "FileSoas",
            "Pointers",
            "Undo",
            "Repairs",
            "Reverts",
            "Wanted",
            "Verdicts",
            "Policies",
            "AliasSlices",
            "AtomicPlans",
            "NameOrder",
            "StoredPools",
            "OutsideTargets",
            "Claims",
            "Access",
            "Backends",
            "Consensus",
            "ConsensusStore");
    for (String module : modules) {
      Check check =
          Checks.matching(module).stream()
              .filter(c -> c.configuration().equals(module))
              .findFirst()
              .orElseThrow();
      assertThat(check.expected()).isInstanceOf(Expectation.Holds.class);
      assertThat(Resources.model(module).orElseThrow()).contains("Without = {}");
    }
  }

  /// [LargerModelsIT] runs all other long checks.
  @Test
  void aTestComparesEveryLongModelOfCommandsWithTheCode() throws IOException {
    StringBuilder tests = new StringBuilder();
    for (String test :
        List.of("GraphEqualityIT", "LargeGraphEqualityIT", "Mutation", "MutationIT")) {
      tests.append(Files.readString(COMPARISONS.resolve(test + ".java")));
    }
    assertThat(Checks.all())
        .filteredOn(check -> check.set() == Check.Set.LONG && !LargerModelsIT.runs(check))
        .extracting(Check::configuration)
        .isNotEmpty()
        .isSubsetOf(
            Pattern.compile("Commands_\\w+")
                .matcher(tests)
                .results()
                .map(match -> match.group())
                .toList());
  }

  @Test
  void aReplacedNameHasNoModelAndLeadsToOne() {
    assertThat(models())
        .containsAll(Checks.replaced().values().stream().map(Replacement::configuration).toList())
        .doesNotContainAnyElementsOf(Checks.replaced().keySet());
  }

  @Test
  void theGoldenScriptOfARemovedModelExists() {
    assertThat(Checks.replaced().values().stream().flatMap(it -> it.script().stream()))
        .isNotEmpty()
        .allSatisfy(script -> assertThat(SCRIPTS.resolve(script)).exists());
  }

  @Test
  void randomWalksRaiseTheBoundsOfTheModelsThatMustHold() {
    Map<String, Model> models =
        Exploration.models(Checks.all()).stream().collect(Collectors.toMap(Model::name, it -> it));

    assertThat(models)
        .hasSizeGreaterThan(100)
        .doesNotContainKeys("Incident_empty", "StoreInduction", "Returns");
    assertThat(models.get("Consensus").bounds()).isEqualTo(Map.of("Terms", 4, "Entries", 3));
    assertThat(models.get("StoreRefinement").configuration())
        .contains("MaxGeneration = 3", "MaxOverrides = 0", "HistoryLength = 1");
  }

  @Test
  void checksAreFoundByModuleAndByConfiguration() {
    assertThat(Checks.matching("Incident"))
        .hasSizeGreaterThan(5)
        .allMatch(check -> check.module().equals("Incident"));
    assertThat(Checks.matching("Incident_empty")).hasSize(1);
    assertThat(Checks.matching("Nothing")).isEmpty();
    assertThat(Checks.counterexample("Incident").orElseThrow().configuration())
        .isEqualTo("Incident_wedge");
    assertThat(Checks.counterexample("Incident_compare")).isEmpty();
  }

  @Test
  void theDefaultChecksShowTheIncidentAndItsRepair() {
    assertThat(Checks.select(Extent.DEFAULT))
        .noneMatch(check -> check.set() == Check.Set.LONG)
        .extracting(Check::configuration)
        .doesNotHaveDuplicates()
        .contains(
            "Incident_empty",
            "Incident_wedge",
            "Holdfast",
            "StoreRefinement",
            "PlanEnactCleanUp",
            "PlanEnactCleanUp_bug_one_step");
  }

  @Test
  void theDefaultChecksShowAllProtectionsTogether() {
    assertThat(Checks.select(Extent.DEFAULT))
        .extracting(Check::configuration)
        .contains("Wanted", "WantedRefinement")
        .anyMatch(name -> name.startsWith("Wanted_bug_"));
  }

  @Test
  void theDefaultChecksShowALatePlanner() {
    assertThat(Checks.select(Extent.DEFAULT))
        .extracting(Check::configuration)
        .contains("Head", "Head_bug_only_newer_plans", "Versions");
  }

  @Test
  void theNameOfAConfigurationSelectsOnlyThatOne() {
    assertThat(Checks.all())
        .filteredOn(check -> check.module().equals("PlanEnactCleanUp"))
        .allSatisfy(check ->
            assertThat(Checks.select(Extent.DEFAULT, check.configuration()))
                .containsExactly(check));
  }

  @Test
  void theNameOfAModuleSelectsItsLongChecksOnlyOnRequest() {
    assertThat(names(Extent.DEFAULT, "Incident"))
        .contains("Incident_empty", "Incident_compare")
        .doesNotContain("Incident_compare_long");
    assertThat(names(Extent.THOROUGH, "Claims"))
        .contains("Claims")
        .anyMatch(name -> name.startsWith("Claims_bug_"))
        .doesNotContain("Claims_live_long", "ClaimsInduction");
    assertThat(names(Extent.ALL, "Claims")).contains("Claims", "Claims_live_long");
    assertThat(names(Extent.THOROUGH, "Claims_live_long")).containsExactly("Claims_live_long");
  }

  /// The module that defines `name`: `root`, or a module that it extends.
  private static String home(ModuleFamily family, String root, String name) {
    Pattern definition = Pattern.compile("(?m)^" + name + "\\s*==");
    return family
        .extended(root)
        .filter(module -> definition.matcher(family.sources().get(module)).find())
        .findFirst()
        .orElseThrow();
  }

  private static List<String> names(Extent extent, String name) {
    return Checks.select(extent, name).stream().map(Check::configuration).toList();
  }

  private static List<String> models() {
    return Checks.all().stream().map(Check::configuration).toList();
  }

  private static List<String> files() throws IOException {
    try (Stream<Path> files = Files.walk(SOURCES)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.endsWith(".cfg"))
          .map(name -> name.substring(0, name.length() - ".cfg".length()))
          .toList();
    }
  }

  private static List<String> quoted(String text) {
    return Pattern.compile("\"([^\"]+)\"")
        .matcher(text)
        .results()
        .map(match -> match.group(1))
        .toList();
  }
}
