package dev.holdfast.tidy;

import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Every value in a printed command goes through `Advice` in Java, and through `command` in the
/// console, so that a shell runs nothing else when an operator pastes the command.
///
/// The rule finds a string in which a program or an option is followed by a value: `%s`, `${...}`,
/// or a concatenation. It cannot see a command whose words come from several strings.
record UnquotedCommand() implements Rule.PerFile {

  private static final String RULE = "unquoted-command";

  /// These classes write the version, the origin of a setting, options for systemd, and a command
  /// that has only Holdfast's own words.
  private static final List<String> WITHOUT_ADVICE =
      List.of(
          "cli/Version.java",
          "server/config/Flags.java",
          "cli/config/ClusterFiles.java",
          "simulation/ScenarioReport.java");

  private static final String QUOTED = "\"(?:\\\\.|[^\"\\\\\\n])*+\"";
  private static final String SINGLE_QUOTED = "'(?:\\\\.|[^'\\\\\\n])*+'";
  private static final String JAVA_STRING = "(?:\"\"\"(?s:.*?)\"\"\"|" + QUOTED + ")";

  /// Comments and characters are matched too, so that a quote in them begins no string.
  private static final Pattern IN_JAVA =
      Pattern.compile(
          "//.*|%s|(?<string>%s(?:\\s*\\+\\s*%2$s)*+)(?<continued>(?=\\s*\\+|\\)\\s*\\.append\\())?"
              .formatted(SINGLE_QUOTED, JAVA_STRING));

  /// Template strings nest, so a script is read by lines, without its quoted commands.
  private static final Pattern QUOTED_IN_SCRIPT = Pattern.compile("\\bcommand`[^`]*`|^\\s*//.*");

  private static final Pattern APPENDED = Pattern.compile("[\"'`]\\s*\\+");
  private static final Pattern LITERAL = Pattern.compile(JAVA_STRING);

  private static final String PROGRAM =
      "(?:holdfast|git (?:checkout|switch|fetch|pull|push|reset|-C)|dig @\\S+|knotc|rndc|chown|chmod|rm|touch)";
  private static final String VALUE = "(?:%(?:\\d\\$)?s|\\$\\{)";
  private static final Pattern COMMAND_WITH_VALUE =
      Pattern.compile(
          "(?:(?<![\\w./-])|(?<=%n|\\\\n))(?:"
              + PROGRAM
              + "(?: [\\w./@=%$-]*\\w)* |--[a-z][a-z-]* |export \\w+=)(?:'|\\\\\")?(?:[\\w.]+/)?"
              + VALUE);

  private static final Pattern QUOTING = Pattern.compile("Advice\\.command\\(\\s*$");

  @Override
  public Stream<Finding> breaches(SourceFile file) {
    if (file.isMainJava() && WITHOUT_ADVICE.stream().noneMatch(file.path()::endsWith)) {
      return inJava(file);
    }
    return file.kind().equals("js") && file.path().toString().contains("src/main/")
        ? inScript(file)
        : Stream.empty();
  }

  private static Stream<Finding> inScript(SourceFile file) {
    List<String> lines = file.lines();
    return IntStream.range(0, lines.size())
        .boxed()
        .flatMap(i -> {
          String rest = QUOTED_IN_SCRIPT.matcher(lines.get(i)).replaceAll("");
          return command(APPENDED.matcher(rest).replaceAll("%s")).stream()
              .map(it -> file.finding(i + 1, RULE, "use command of advice.js: " + it));
        });
  }

  private static Optional<String> command(String text) {
    return COMMAND_WITH_VALUE.matcher(text).results().map(MatchResult::group).findFirst();
  }

  private static Stream<Finding> inJava(SourceFile file) {
    String text = file.text();
    return IN_JAVA
        .matcher(text)
        .results()
        .filter(it -> it.group("string") != null)
        .flatMap(string ->
            command(content(string)).stream()
                .filter(_ -> !isQuoted(text, string))
                .map(command ->
                    file.finding(
                        (int) text.substring(0, string.start() + 1).lines().count(),
                        RULE,
                        "use Advice.command: " + command)));
  }

  /// A value that is appended to the string counts as a `%s` at its end.
  private static String content(MatchResult string) {
    return LITERAL
            .matcher(string.group("string"))
            .results()
            .map(MatchResult::group)
            .map(it -> it.substring(1, it.length() - 1))
            .collect(Collectors.joining())
        + (string.group("continued") == null ? "" : "%s");
  }

  private static boolean isQuoted(String text, MatchResult string) {
    return QUOTING.matcher(text.substring(0, string.start())).find()
        && !text.substring(string.end()).stripLeading().startsWith(".formatted")
        && !(string.group("continued") != null && string.group("string").endsWith(" \""));
  }
}
