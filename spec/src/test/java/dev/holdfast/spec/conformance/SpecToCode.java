package dev.holdfast.spec.conformance;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.spec.Check;
import dev.holdfast.spec.Checks;
import dev.holdfast.spec.Expectation;
import dev.holdfast.spec.Resources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Writes `target/spec-to-code.md`: the commands, the methods that apply them, the rules of the
/// specification, and the configurations without a rule with the properties they break.
final class SpecToCode {

  static final Path PAGE = Path.of("target", "spec-to-code.md");

  private static final Path MACHINE =
      Path.of("..", "store", "protocol", "src", "main", "java", "dev", "holdfast");
  private static final Pattern WITHOUT = Pattern.compile("Without = \\{([^}]+)}");
  private static final Pattern CARRIED_OUT =
      Pattern.compile(
          "case Command\\.(\\w+)(?: \\w+|\\([^)]*\\)) ->\\s*(\\w+)\\.(\\w+)\\(\\s*state");

  private static final String HEAD =
      """
      # From spec to code

      How each command of [the state machine](../../store/protocol) is specified, implemented and tested.

      The actions are in [`Store.tla`](../tla/store/Store.tla), [`Commands.tla`](../tla/conformance/Commands.tla),
      [`Backends.tla`](../tla/planner/Backends.tla) and [`Access.tla`](../tla/store/Access.tla). The last column names configurations without a rule of the command, in which the invariant breaks.

      """;

  private final SpecToCodeMap map = SpecToCodeMap.read();
  private final Map<String, List<Check>> bugs = bugs();

  static String page() throws IOException {
    return new SpecToCode().write();
  }

  private String write() throws IOException {
    StringBuilder page = new StringBuilder(HEAD);
    page.append(row("TLA+ action", "Java", "invariant", "Java assertion", "tests", "without it"));
    page.append("|---|---|---|---|---|---|\n");
    Map<String, String> carriedOut = carriedOut();
    for (String command : commands()) {
      Collection<SpecToCodeMap.Rule> rules = map.rulesOf(command).values();
      List<Check> checks =
          map.rulesOf(command).keySet().stream().flatMap(rule -> bugs(rule).stream()).toList();
      page.append(
          row(
              code(actions(command)),
              code(List.of(carriedOut.get(command))),
              code(checks.stream().map(SpecToCode::broken).toList()),
              code(all(rules, SpecToCodeMap.Rule::asserted)),
              code(
                  rules.isEmpty() ? map.scriptsOf(command) : all(rules, SpecToCodeMap.Rule::tests)),
              code(checks.stream().map(Check::configuration).toList())));
    }
    page.append("\n## The rules\n\n");
    page.append(row("rule", "configuration", "breaks", "mutations of the code that are found"));
    page.append("|---|---|---|---|\n");
    bugs.forEach((rule, checks) ->
        page.append(
            row(
                rule,
                code(checks.stream().map(Check::configuration).toList()),
                code(checks.stream().map(SpecToCode::broken).toList()),
                map.rules().containsKey(rule)
                    ? String.join("; ", map.rules().get(rule).mutations())
                    : "")));
    return page.toString();
  }

  /// The commands in their order in the source.
  static List<String> commands() {
    return Arrays.stream(Command.class.getPermittedSubclasses()).map(Class::getSimpleName).toList();
  }

  List<String> actions(String command) {
    List<String> actions = new ArrayList<>(List.of(command));
    actions.addAll(map.forms().getOrDefault(command, List.of()));
    return actions;
  }

  /// The method for each command, read from the source of the state machine.
  static Map<String, String> carriedOut() throws IOException {
    return CARRIED_OUT
        .matcher(Files.readString(MACHINE.resolve("protocol/CommandTable.java")))
        .results()
        .collect(Collectors.toMap(match -> match.group(1), m -> m.group(2) + "#" + m.group(3)));
  }

  private List<Check> bugs(String rule) {
    return bugs.getOrDefault(rule, List.of());
  }

  /// By rule, the checks that run without it.
  static Map<String, List<Check>> bugs() {
    Map<String, List<Check>> bugs = new TreeMap<>();
    for (Check check : Checks.all()) {
      if (check.configuration().contains("_bug_")) {
        for (String rule : without(check)) {
          bugs.computeIfAbsent(rule, _ -> new ArrayList<>()).add(check);
        }
      }
    }
    return bugs;
  }

  /// The rules that a configuration switches off; none if it replaces a definition instead.
  private static List<String> without(Check check) {
    return WITHOUT
        .matcher(Resources.model(check.configuration()).orElseThrow())
        .results()
        .flatMap(set -> Arrays.stream(set.group(1).split(",")))
        .map(rule -> rule.strip().replace("\"", ""))
        .toList();
  }

  private static String broken(Check check) {
    return check.expected() instanceof Expectation.Breaks breaks ? breaks.breach().property() : "";
  }

  private static List<String> all(
      Collection<SpecToCodeMap.Rule> rules, Function<SpecToCodeMap.Rule, List<String>> part) {
    return rules.stream().flatMap(rule -> part.apply(rule).stream()).toList();
  }

  private static String code(List<String> names) {
    return names.stream()
        .filter(name -> !name.isEmpty())
        .distinct()
        .map(name -> "`" + name + "`")
        .collect(Collectors.joining(" "));
  }

  private static String row(String... cells) {
    return Stream.of(cells).collect(Collectors.joining(" | ", "| ", " |\n")).replace("|  |", "| |");
  }
}
