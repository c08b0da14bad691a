package dev.holdfast.spec.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.spec.Check;
import dev.holdfast.spec.Expectation;
import dev.holdfast.spec.Resources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Each command and rule is specified, enforced and tested. Every run writes the table of them.
class SpecToCodeTest {

  private static final Path MACHINE = Path.of("..", "store", "protocol", "src", "main", "java");
  private static final List<Path> TESTS =
      List.of(Path.of("..", "store", "protocol", "src", "test"), Path.of("src", "test"));

  private final SpecToCodeMap map = SpecToCodeMap.read();

  @Test
  void writesARowForEachCommandAndRule() throws IOException {
    String page = SpecToCode.page();
    Files.createDirectories(SpecToCode.PAGE.getParent());
    Files.writeString(SpecToCode.PAGE, page);
    assertThat(page)
        .contains(SpecToCode.commands().stream().map("| `%s`"::formatted).toList())
        .contains(SpecToCode.bugs().keySet().stream().map("| %s |"::formatted).toList());
  }

  @Test
  void everyActionIsOneCommandOrTimePassing() throws IOException {
    List<String> actions = new ArrayList<>(SpecToCode.commands());
    assertThat(map.modules())
        .containsOnlyKeys(
            "Access",
            "Backends",
            "Branches",
            "Drains",
            "Head",
            "Retirement",
            "RollOut",
            "SigningSteps",
            "Versions",
            "Wanted");
    for (String module : map.modules().keySet()) {
      String spec = Resources.module(module).orElseThrow();
      assertThat(map.modules().get(module))
          .isNotEmpty()
          .isSubsetOf(actions)
          .allSatisfy(action -> assertThat(spec).containsPattern("(?m)^" + action));
      actions.removeAll(map.modules().get(module));
    }
    assertThat(map.scripts()).containsOnlyKeys("planners.txt");
    map.scripts().values().forEach(actions::removeAll);
    map.forms().values().forEach(actions::addAll);
    actions.addAll(map.time());
    assertThat(actions).containsExactlyInAnyOrderElementsOf(GraphEqualityIT.actions());
    String spec =
        Resources.module("Store").orElseThrow() + Resources.module("Commands").orElseThrow();
    assertThat(actions).allSatisfy(action -> assertThat(spec).containsPattern("(?m)^" + action));
    assertThat(SpecToCode.carriedOut().keySet())
        .containsExactlyInAnyOrderElementsOf(SpecToCode.commands());
  }

  @Test
  void theSpecHasTheCommandsInTheOrderOfTheMachine() throws IOException {
    String spec = Resources.module("Store").orElseThrow();
    List<Integer> places =
        SpecToCode.commands().stream()
            .map(command -> Pattern.compile("(?m)^" + command + "\\b.* ==").matcher(spec))
            .filter(Matcher::find)
            .map(Matcher::start)
            .toList();
    assertThat(places).hasSizeGreaterThan(15).isSorted();
  }

  @Test
  void everyRuleHasAModelThatBreaksWithoutIt() {
    Map<String, List<Check>> bugs = SpecToCode.bugs();
    assertThat(bugs.keySet()).containsAll(map.rules().keySet());
    assertThat(bugs.values())
        .allSatisfy(checks ->
            assertThat(checks)
                .isNotEmpty()
                .allMatch(check -> check.expected() instanceof Expectation.Breaks));
    assertThat(SpecToCode.commands())
        .filteredOn(command -> map.rulesOf(command).isEmpty() && map.scriptsOf(command).isEmpty())
        .as("commands without a rule")
        .isEmpty();
  }

  @Test
  void everythingNamedInTheMapExists() throws IOException {
    List<String> mutations = Mutations.ofAllModules().stream().map(Mutation::name).toList();
    for (String script : map.scripts().keySet()) {
      find(script, TESTS);
    }
    for (SpecToCodeMap.Rule rule : map.rules().values()) {
      assertThat(SpecToCode.commands()).containsAll(rule.commands());
      assertThat(mutations).containsAll(rule.mutations());
      for (String asserted : rule.asserted()) {
        String[] parts = asserted.split("#");
        Path source = find(parts[0] + ".java", List.of(MACHINE));
        assertThat(parts.length == 1 || read(source).contains(" " + parts[1] + "("))
            .as("%s in %s", asserted, source)
            .isTrue();
      }
      for (String test : rule.tests()) {
        find(test.contains(".") ? test : test + ".java", TESTS);
      }
    }
  }

  private static Path find(String file, List<Path> roots) throws IOException {
    for (Path root : roots) {
      try (Stream<Path> files = Files.walk(root)) {
        var found = files.filter(path -> path.getFileName().toString().equals(file)).findAny();
        if (found.isPresent()) {
          return found.get();
        }
      }
    }
    throw new AssertionError("there is no " + file);
  }

  private static String read(Path file) throws IOException {
    return Files.readString(file);
  }
}
