package dev.holdfast.spec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.spec.FormerValues.Former;
import dev.holdfast.testing.GitHistory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Configurations with the values of an earlier release keep their meaning.
class FormerValuesTest {

  private static final Pattern DECLARED =
      Pattern.compile(
          "ASSUME (Without|Disturbances) \\\\subseteq((?:\\s*\\{[^}]*}(?:\\s*\\\\cup)?)+)");
  private static final Pattern PART = Pattern.compile("\\bHas\\((\"[^\"]*\")\\)");
  private static final Pattern TEXT = Pattern.compile("\"([^\"]*)\"");

  private final List<String> remarks = new ArrayList<>();

  @Test
  void replacesFormerValuesOnlyInTheirOwnConstant() {
    Model model =
        Model.builtIn("Consensus")
            .orElseThrow()
            .with("Parts", "{\"calm\",\n \"folders\"}")
            .with("Without", "{\"folders checked\"}")
            .with("Nodes", "{\"folders\"}");

    assertThat(FormerValues.translate(model, remarks::add).configuration())
        .contains(
            "Parts = {\"calm\", \"directories\"}",
            "Without = {\"directories checked\"}",
            "Nodes = {\"folders\"}");
    assertThat(remarks).isEmpty();
  }

  @Test
  void leavesOutARemovedRuleAndSaysSo() {
    Model model =
        Model.builtIn("AnyCaller").orElseThrow().with("Without", "{\"abandon\", \"fence\"}");

    assertThat(FormerValues.translate(model, remarks::add).configuration())
        .contains("Without = {\"fence\"}");
    assertThat(remarks).singleElement().asString().contains("\"abandon\"", "no effect");
  }

  @Test
  void keepsTheValuesOfAUsersOwnCopyOfTheFormerModule() {
    String rules = Resources.module("Rules").orElseThrow().replace("rollback", "roll-back");
    Model model =
        new Model("AnyCaller", Resources.model("AnyCaller").orElseThrow(), Map.of("Rules", rules))
            .with("Without", "{\"roll-back draws\"}");

    assertThat(FormerValues.translate(model, remarks::add)).isEqualTo(model);
  }

  @Test
  void eachSuccessorExistsInPlaceOfItsFormerValue() {
    for (Former former : FormerValues.ALL) {
      List<String> values = values(Resources.module(former.module()).orElseThrow());

      assertThat(values).doesNotContain(former.constant() + " " + former.value());
      former.successor().ifPresent(it -> assertThat(values).contains(former.constant() + " " + it));
    }
  }

  @Test
  @Tag("thorough")
  void everyReleasedValueStillExistsOrIsTranslated() throws Exception {
    GitHistory history =
        GitHistory.of(Path.of("..")).orElseThrow(() -> new AssertionError("use a full git clone"));
    List<String> releases =
        Files.readAllLines(Path.of("../.ci/releases")).stream()
            .dropWhile(commit -> !commit.startsWith("467009d4"))
            .toList();
    List<String> released = new ArrayList<>();
    List<String> known = new ArrayList<>();
    FormerValues.ALL.forEach(it -> known.add(it.module() + " " + it.constant() + " " + it.value()));
    for (String release : releases) {
      for (String file : history.files(release, "spec/tla")) {
        String module = Path.of(file).getFileName().toString().replaceFirst("\\.tla$", "");
        Resources.module(module)
            .ifPresent(present -> {
              values(present).forEach(it -> known.add(module + " " + it));
              values(history.text(release, file).orElseThrow())
                  .forEach(it -> released.add(module + " " + it));
            });
      }
    }

    assertThat(released).contains("Consensus Parts folders", "Wanted Disturbances clean-up");
    assertThat(released).filteredOn(value -> !known.contains(value)).isEmpty();
  }

  /// The values that a module knows, each after the name of its constant.
  private static List<String> values(String module) {
    List<String> values = new ArrayList<>();
    DECLARED.matcher(module).results().forEach(set -> add(set.group(1), set.group(2), values));
    PART.matcher(module).results().forEach(part -> add("Parts", part.group(1), values));
    return values;
  }

  private static void add(String constant, String texts, List<String> values) {
    TEXT.matcher(texts).results().forEach(text -> values.add(constant + " " + text.group(1)));
  }
}
