package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.lab.FreePorts;
import dev.holdfast.protocol.state.Formats;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/// Rules for every command: help, examples, and messages for misuse.
@Tag("thorough")
class CommandLineTest {

  private static final Pattern WORD = Pattern.compile("'([^']*)'|(\\S+)");

  @ParameterizedTest
  @MethodSource("commands")
  void everyCommandHasADescriptionAndExamples(CommandLine command) {
    var usage = command.getCommandSpec().usageMessage();
    // Lists of commands show the first line alone.
    assertThat(usage.description()[0]).endsWith(".").hasSizeLessThan(100);
    assertThat(usage.footer()).anyMatch(line -> line.contains("holdfast"));
    assertThat(command.getUsageMessage()).contains("Examples:", "--help").doesNotContain("%%");
  }

  @ParameterizedTest
  @MethodSource("examples")
  void everyExampleIsAValidCommandLine(String example) {
    List<String> words = words(example);
    assertThat(words.removeFirst()).isEqualTo("holdfast");
    String[] arguments = words.toArray(String[]::new);
    CommandLines.create(arguments).parseArgs(arguments);
  }

  @ParameterizedTest
  @MethodSource("commands")
  void everyOptionIsDescribed(CommandLine command) {
    assertThat(command.getCommandSpec().options())
        .allSatisfy(
            option -> assertThat(option.description()).as(option.longestName()).isNotEmpty());
    assertThat(command.getCommandSpec().positionalParameters())
        .allSatisfy(parameter -> assertThat(parameter.description()).isNotEmpty());
  }

  /// The help lists options in alphabetical order, so none can build on its neighbour in the code.
  @ParameterizedTest
  @MethodSource("commands")
  void noDescriptionLeansOnThatOfAnotherOption(CommandLine command) {
    assertThat(command.getCommandSpec().options())
        .allSatisfy(option ->
            assertThat(String.join(" ", option.description()))
                .as(option.longestName())
                .doesNotContainPattern("^(The same|Likewise|As above)|that signer"));
  }

  @Test
  void commandsThatReadPlanFilesShowAValidFileWithAPool(@TempDir Path directory)
      throws IOException {
    String heading = "plans/eu.example.yaml:";
    for (String command :
        List.of("planner", "plan check", "plan compare", "plan diff", "plan submit")) {
      String help = Cli.run((command + " --help").split(" ")).out();
      assertThat(help).contains(heading, "healthcheck: http://");
      Files.writeString(
          directory.resolve("eu.example.yaml"),
          help.substring(help.indexOf(heading) + heading.length()));

      assertThat(Cli.run("plan", "check", directory.toString(), "--strict").exitCode())
          .as(help)
          .isZero();
    }
  }

  @Test
  void reportsAnInvalidValueOfACommandWithSubcommands() {
    Cli wrong = Cli.run("bench", "--rate", "x");

    assertThat(wrong.exitCode()).isEqualTo(2);
    assertThat(wrong.err()).contains("--rate", "'x'", "holdfast bench --help");
    assertThat(wrong.err()).doesNotContain("Usage:");
  }

  @Test
  void theVersionIsThatOfTheBuild() {
    Cli run = Cli.run("--version");
    assertThat(run.exitCode()).isZero();
    assertThat(run.out())
        .matches(
            "holdfast [0-9]+\\.[0-9]+\\.[0-9]+\\S* \\(commit ([0-9a-f]{8,}(-dirty)?|unknown), format %d\\)\\R"
                .formatted(Formats.NEWEST));
  }

  @Test
  void suggestsTheNearestOptionForAnUnknownOne() {
    Cli run = Cli.run("zone", "import", "--orgin", "eu.example.", "file");
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).contains("--orgin", "--origin", "holdfast zone import --help");
    assertThat(run.out()).isEmpty();
  }

  @Test
  void suggestsTheNearestCommandForAnUnknownOne() {
    Cli run = Cli.run("statu");
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).contains("statu", "status");
  }

  @Test
  void pointsToTheGroupOfACommand() {
    assertThat(Cli.run("rollback", "www.example.").err())
        .contains("Did you mean: holdfast plan rollback?");
  }

  @Test
  void helpAndVersionAreAlsoWords() {
    assertThat(Cli.run(CommandLines.withHelpAsOption("help", "zone", "create")))
        .isEqualTo(Cli.run("zone", "create", "--help"));
    assertThat(Cli.run(CommandLines.withHelpAsOption("version"))).isEqualTo(Cli.run("--version"));
  }

  @Test
  void theFirstScreenOfTheHelpSaysThatHoldfastAnswersDnsAndHasTheEverydayCommands() {
    String screen = String.join("\n", Cli.run("--help").out().lines().limit(24).toList());

    assertThat(screen)
        .containsSubsequence(
            "Holdfast answers DNS",
            "\n  records get ",
            "\n  records add ",
            "\n  records put ",
            "\n  records delete ",
            "\n  plan diff ",
            "\n  zone sign ",
            "DNSSEC");
  }

  @Test
  void theHelpGroupsCommandsByTaskAndListsTheClustersOptionsApart() {
    assertThat(Cli.run("--help").out())
        .containsSubsequence(
            "Act in an incident:\n  plan rollback ",
            "\n  rollout abort ",
            "\n  drain ",
            "Protect zones:",
            "Check and measure Holdfast:",
            "\n  check ")
        .doesNotContain("warm-up");
    assertThat(Cli.run("records", "put", "--help").out())
        .containsSubsequence(
            "  --if-absent ",
            "  --replace ",
            "Options for calling the cluster:",
            "  --ca=",
            "  --server=");
  }

  @Test
  void aGroupWithoutACommandListsItsCommands() {
    Cli run = Cli.run("plan");
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).contains("submit", "rollback");
  }

  @Test
  void reportsAMissingOptionByName() {
    Cli run = Cli.run("zone", "create", "eu.example.");
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).contains("--name-server");
  }

  @Test
  void reportsMutuallyExclusiveOptions() {
    Cli run = Cli.run("plan", "rollback", "api.eu.example.", "--plan", "3");
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).contains("--plan", "mutually exclusive");
  }

  /// The invalid base port keeps a cluster from starting if the refusal is lost.
  @Test
  void upDoesNotOpenAnInsecureClusterToOtherMachines(@TempDir Path directory) {
    Cli run = Cli.run("up", "--listen-all", "--insecure", "--base-port=1", "--data=" + directory);
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).contains("--listen-all with --insecure");
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void reportsAnInvalidDuration() {
    Cli run = Cli.run("cleanup", "--open-older-than", "soon");
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).contains("'soon' is not a duration", "1h30m");
  }

  @Test
  void reportsAnInvalidTtlWithItsBounds() {
    for (String ttl : new String[] {"-1", "2147483648", "99999999999", "1h30", "4000w", "x", ""}) {
      Cli run = Cli.run("records", "put", "api.eu.example.", ttl, "A", "192.0.2.1");
      assertThat(run.exitCode()).isEqualTo(2);
      assertThat(run.err()).contains("'%s' is not a whole number of seconds".formatted(ttl));
    }
    Cli run = Cli.run("zone", "create", "a.", "--name-server", "b.", "--refresh", "2147483648");
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).contains("--refresh", "0 to 2147483647");
  }

  @Test
  void anOverrideNeedsARuleAnEndpointATimeAndAReason() {
    Cli run = Cli.run("override", "grant");
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).contains("--rule", "--at", "--reason");
    Cli timeless =
        Cli.run(
            "override grant --rule never-empty --at a.test. --reason meant --server 127.0.0.1:%d"
                .formatted(FreePorts.next())
                .split(" "));
    assertThat(timeless.exitCode()).isEqualTo(2);
    assertThat(timeless.err()).contains("Missing required option: '--for=TIME'");
    assertThat(Cli.run("override", "grant", "--help").out())
        .contains("max-removal", "min-addresses", "never-empty", "zone-not-empty");
  }

  @Test
  void theCompletionScriptContainsCommandsAndOptions() {
    Cli run = Cli.run("completion");
    assertThat(run.exitCode()).isZero();
    assertThat(run.out())
        .startsWith("#!/usr/bin/env bash")
        .contains("rollback", "--base-port", "enactor", "incident");
  }

  @Test
  void aNodeReportsItsMissingConfigurationFile() {
    Cli run = Cli.run("node", "--config", "nowhere.yaml");
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).contains("nowhere.yaml", "no such file").doesNotContain("Exception");
  }

  @Test
  void checkListsTheModulesForAnUnknownOne() {
    Cli run = Cli.run("check", "Nonsense");
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).contains("Nonsense", "PlanEnactCleanUp");
  }

  static Stream<CommandLine> commands() {
    return all(CommandLines.create())
        .filter(command -> !command.getCommandSpec().usageMessage().hidden());
  }

  private static Stream<CommandLine> all(CommandLine command) {
    return Stream.concat(
        Stream.of(command),
        command.getSubcommands().values().stream().flatMap(CommandLineTest::all));
  }

  static Stream<String> examples() {
    return commands()
        .flatMap(command -> Stream.of(command.getCommandSpec().usageMessage().footer()))
        .map(String::strip)
        .filter(line -> line.startsWith("holdfast "))
        .map(line -> line.replaceAll(" (>>|\\|) .*", "").replace("%%", "%"));
  }

  private static List<String> words(String line) {
    List<String> words = new ArrayList<>();
    Matcher matcher = WORD.matcher(line);
    while (matcher.find()) {
      words.add(matcher.group(1) != null ? matcher.group(1) : matcher.group(2));
    }
    return words;
  }
}
