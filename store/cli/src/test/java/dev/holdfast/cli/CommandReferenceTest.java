package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// Goal: every command, argument and option has a description, and the reference page shows them.
///
/// After a change of a help text, run this test with `-Dgolden.rewrite=true`.
class CommandReferenceTest {

  private static final Path PAGE = Path.of("../../docs/reference/commands.md");

  private static final int COLUMNS = 100;

  /// A quoted command or value, an option, or an environment variable.
  private static final Pattern CODE =
      Pattern.compile(
          "(?<!\\w)'([^']+)'(?!\\w)|(?<![\\w-])(--[a-z][a-z0-9-]*(?: json)?|\\$?HOLDFAST_\\w+|\\$[A-Z]+)");

  private static final String INTRODUCTION =
      """
      # Command reference

      This page lists every subcommand of `holdfast` with its arguments and options. `holdfast COMMAND --help` prints the same text.
      The [glossary](glossary.md) defines terms such as planner, plan and generation.

      A `TIME` is a number with one of the units `ms`, `s`, `m`, `h` and `d`, such as `30s` or `1h30m`. If a command shows only a part of
      a list, it prints a note that says how to get the rest.

      | exit code | meaning |
      |---|---|
      | 0 | The command has done its work. |
      | 1 | A rule or invalid content made the command fail. It has changed only what its output reports. |
      | 2 | An argument is wrong, and nothing was changed. |
      | 3 | No answer came. A change that was sent may or may not have been made. |

      The page is generated from the help texts. To change it, edit those texts and run
      `./mvnw -pl store/cli -am test -Dtest=CommandReferenceTest -Dsurefire.failIfNoSpecifiedTests=false -Dgolden.rewrite=true`.
      """;

  private final StringBuilder page = new StringBuilder(INTRODUCTION);
  private final List<String> undescribed = new ArrayList<>();

  CommandReferenceTest() {
    CommandSpec root = CommandLines.create().getCommandSpec();
    page.append("\n## Commands\n");
    addSubcommands(root);
    page.append("\n## Options of all commands\n");
    addArguments(root, root.options().stream());
    page.append(
        "\n## Options for calling a cluster\n\nEvery command that calls a cluster takes these options.\n");
    CommandSpec status = root.subcommands().get("status").getCommandSpec();
    addArguments(status, status.options().stream().filter(HelpLayout::isForCluster));
    subcommands(root).forEach(command -> addCommand(command, "##"));
  }

  @Test
  void everyCommandArgumentAndOptionHasADescription() {
    assertThat(undescribed).isEmpty();
  }

  @Test
  void thePageShowsTheHelpOfAllCommands() throws IOException {
    if (Boolean.getBoolean("golden.rewrite")) {
      Files.writeString(PAGE, page);
    }
    assertThat(PAGE).as("to write it anew, add -Dgolden.rewrite=true").hasContent(page.toString());
  }

  private void addCommand(CommandSpec command, String level) {
    String name = command.qualifiedName();
    page.append("\n%s %s\n".formatted(level, name));
    described(name, command.usageMessage().description())
        .forEach(paragraph -> page.append("\n%s\n".formatted(paragraph)));
    page.append("\n```text\n%s\n```\n".formatted(synopsis(command)));
    addArguments(command, command.args().stream().filter(argument -> !isShared(argument)));
    if (command.options().stream().anyMatch(HelpLayout::isForCluster)) {
      page.append(
          "\nIt also takes the [options for calling a cluster](#options-for-calling-a-cluster).\n");
    }
    addSubcommands(command);
    String examples = String.join("\n", command.usageMessage().footer()).formatted();
    page.append("\nExamples:\n\n```text\n%s\n```\n".formatted(examples.replaceAll("(?m)^  ", "")));
    subcommands(command).forEach(below -> addCommand(below, "###"));
  }

  /// The usage line of `--help`, which also shows the options that exclude each other.
  private static String synopsis(CommandSpec command) {
    command.usageMessage().autoWidth(false).width(COLUMNS);
    return new Help(command, Help.defaultColorScheme(Help.Ansi.OFF)).synopsis(0).stripTrailing();
  }

  private void addSubcommands(CommandSpec command) {
    if (subcommands(command).findAny().isPresent()) {
      page.append("\n| command | description |\n|---|---|\n");
    }
    subcommands(command)
        .forEach(below -> {
          String name = below.qualifiedName();
          addRow(
              "[`%s`](#%s)".formatted(name, name.replace(' ', '-')),
              described(name, below.usageMessage().description()).findFirst().orElse(""));
        });
  }

  /// Positional arguments come first, in their order, and then the options by name.
  private void addArguments(CommandSpec command, Stream<? extends ArgSpec> arguments) {
    List<? extends ArgSpec> sorted =
        arguments
            .filter(argument -> !argument.hidden())
            .sorted(
                Comparator.comparing(
                    (ArgSpec it) -> it instanceof OptionSpec option ? option.longestName() : ""))
            .toList();
    if (!sorted.isEmpty()) {
      page.append("\n| argument or option | description |\n|---|---|\n");
    }
    for (ArgSpec argument : sorted) {
      String label = label(argument);
      addRow(
          "`%s`".formatted(label),
          described(command.qualifiedName() + " " + label, argument.description())
              .collect(Collectors.joining(" ")));
    }
  }

  private static String label(ArgSpec argument) {
    if (!(argument instanceof OptionSpec option)) {
      return argument.paramLabel();
    }
    String names = String.join("`, `", option.names());
    if (option.arity().max() == 0) {
      return option.negatable() ? names.replace("--", "--[no-]") : names;
    }
    return (option.arity().min() == 0 ? "%s[=%s]" : "%s=%s").formatted(names, option.paramLabel());
  }

  /// The paragraphs of a description in Markdown. Help texts are format strings.
  private Stream<String> described(String name, String[] description) {
    if (String.join("", description).isBlank()) {
      undescribed.add(name);
    }
    return Stream.of(description)
        .map(text ->
            CODE.matcher(text.formatted())
                .replaceAll(code ->
                    Matcher.quoteReplacement(
                        "`%s`".formatted(code.group(code.group(1) == null ? 2 : 1)))));
  }

  private void addRow(String name, String description) {
    page.append(
        "| %s | %s |\n".formatted(name.replace("|", "\\|"), description.replace("|", "\\|")));
  }

  private static Stream<CommandSpec> subcommands(CommandSpec command) {
    return command.subcommands().values().stream()
        .map(CommandLine::getCommandSpec)
        .filter(below -> !below.usageMessage().hidden());
  }

  private static boolean isShared(ArgSpec argument) {
    return argument.inherited()
        || HelpLayout.isForCluster(argument)
        || argument instanceof OptionSpec option && (option.usageHelp() || option.versionHelp());
  }
}
