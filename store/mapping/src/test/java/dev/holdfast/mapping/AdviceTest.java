package dev.holdfast.mapping;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.testing.Shell;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Goal: a pasted command gets the value that the advice is about, and runs nothing else.
class AdviceTest {
  private static String filled(String name) {
    return Advice.of("NAME CNAME PLAN").with("NAME", name).with("PLAN", 7).text();
  }

  static List<String> hostile() {
    return Shell.HOSTILE;
  }

  @Test
  void aNameWithACommaStaysOneNameInAListOfNames() {
    assertThat(Advice.of("holdfast override grant --at NAME").with("NAME", "a,b.example.").text())
        .isEqualTo("holdfast override grant --at \"a\\044b.example.\"");
  }

  @Test
  void fillsOnlyWholePlaceholdersOfTheTemplate() {
    assertThat(filled("PLAN")).isEqualTo("PLAN CNAME 7");
  }

  @Test
  void quotesAWildcard() {
    assertThat(filled("*.example.")).isEqualTo("\"*.example.\" CNAME 7");
  }

  @Test
  void keepsThePlaceholderWithoutAValue() {
    assertThat(filled("")).isEqualTo("NAME CNAME 7");
  }

  @Test
  void quotesAnOrdinaryValueOnlyWhereTheFormatAsksForIt() {
    assertThat(Advice.command("holdfast source branch %s '%s'", "dns", "release/1.2"))
        .isEqualTo("holdfast source branch dns 'release/1.2'");
  }

  @ParameterizedTest
  @MethodSource("hostile")
  void holdfastGetsExactlyTheValue(String value) throws Exception {
    String format = "holdfast a %s '%s' %s --at %s";

    assertThat(Shell.arguments(Advice.command(format, value, value, List.of(value, "b"), value)))
        .containsExactly("a", value, value, value, "b", "--at", value);
    assertThat(Shell.arguments(Advice.of("holdfast a NAME").with("NAME", value).text()))
        .containsExactly("a", value);
    assertThat(Shell.arguments(Advice.command("holdfast a %s --at %s", "-" + value, "-" + value)))
        .containsExactly("a", "--at=-" + value, "--", "-" + value);
  }

  @ParameterizedTest
  @MethodSource("hostile")
  void nothingRunsIfTheCommandIsCopiedWithItsQuotesOrFromJson(String value) throws Exception {
    String command = Advice.command("holdfast a %s --at '%s'", value, value);
    String inJson = command.replace("\\", "\\\\").replace("\"", "\\\"");

    for (String shell : List.of("bash", "sh")) {
      for (String text : List.of(command, "'" + command + "'", inJson)) {
        Shell.paste(shell, text);
      }
    }
    // Only an interactive shell expands its history.
    assertThat(command).doesNotContain("!");
  }

  @Test
  void theShellOfTheseTestsNoticesAValueThatRuns() {
    assertThatThrownBy(() -> Shell.paste("bash", "holdfast a \"a`>mark`\""))
        .hasMessageContaining("runs a part");
  }

  @Test
  void aValueWithALeadingHyphenIsNoOption() {
    assertThat(
            Advice.of("Run 'holdfast unfreeze NAME' or 'holdfast put NAME 60 --at NAME --now' now.")
                .with("NAME", "--store")
                .text())
        .isEqualTo(
            "Run 'holdfast unfreeze -- --store' or 'holdfast put --at=--store --now -- --store 60' now.");
    assertThat(Advice.command("chown %s %s", "ada", Path.of("-R"))).isEqualTo("chown ada ./-R");
  }

  @Test
  void theOverrideForANameWithACommaIsForOneName() throws Exception {
    String command =
        OverrideAdvice.commandForNames(OverrideAdvice.needed("never-empty", "a`>mark`,b.example."));

    assertThat(Shell.arguments(command)).containsSequence("--at", "a`>mark`\\044b.example.");
  }
}
