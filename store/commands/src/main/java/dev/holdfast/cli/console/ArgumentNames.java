package dev.holdfast.cli.console;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// Finds the argument of a command from which a field of its request came.
final class ArgumentNames {

  /// The arguments that are not named after their field, the likeliest first.
  private static final Map<String, List<String>> OTHER_NAMES =
      Map.ofEntries(
          Map.entry("apex", List.of("name-server")),
          Map.entry("primary-name-server", List.of("name-server")),
          Map.entry("responsible-mailbox", List.of("mailbox")),
          Map.entry("max-endpoints-changed", List.of("max-names-changed")),
          Map.entry("content", List.of("n")),
          Map.entry("endpoint", List.of("at", "name")),
          Map.entry("expires-in", List.of("for")),
          Map.entry("valid-for", List.of("for")),
          Map.entry("generation", List.of("if-generation", "gen")),
          Map.entry("all-of-plan", List.of("plan")),
          Map.entry("to-generation", List.of("to")),
          Map.entry("name", List.of("zone")),
          Map.entry("override-id", List.of("override")),
          Map.entry("token-id", List.of("id")),
          Map.entry("node-id", List.of("node")),
          Map.entry("weight", List.of("value")));

  private ArgumentNames() {}

  /// `TYPE` for `record_sets[0].type`. It is empty if the user gave no such argument, as when the
  /// request came from a file.
  static Optional<String> of(String field, CommandSpec command) {
    List<String> given =
        command.args().stream()
            .filter(it -> !it.originalStringValues().isEmpty())
            .map(ArgumentNames::label)
            .toList();
    return List.of(field.split("\\.")).reversed().stream()
        .map(ArgumentNames::plain)
        .flatMap(part ->
            Stream.concat(Stream.of(part), OTHER_NAMES.getOrDefault(part, List.of()).stream()))
        .flatMap(name ->
            given.stream()
                .filter(label ->
                    Stream.of(label.split("\\|")).map(ArgumentNames::plain).anyMatch(name::equals)))
        .findFirst();
  }

  /// Of several spellings of an option, the first one is the preferred one.
  private static String label(ArgSpec argument) {
    return argument instanceof OptionSpec option ? option.names()[0] : argument.paramLabel();
  }

  /// A field or a label without index, unit and plural.
  private static String plain(String name) {
    return name.toLowerCase(Locale.ROOT)
        .replaceAll("^--|\\[.*]", "")
        .replaceFirst("(_seconds|_percent|s)$", "")
        .replace('_', '-');
  }
}
