package dev.holdfast.distribution;

import dev.holdfast.process.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// A script of the tree, and what it is started with: a directory to be in and variables of the
/// environment, of which an empty one is unset.
record Script(Path file, Path directory, Map<String, String> environment) {

  /// How a run ended and what it printed.
  record Run(int exitCode, String out, String err) {}

  static Script at(Path file) {
    return new Script(file, Path.of("").toAbsolutePath(), Map.of());
  }

  Script in(Path other) {
    return new Script(file, other, environment);
  }

  Script with(String variable, String value) {
    var more = new HashMap<>(environment);
    more.put(variable, value);
    return new Script(file, directory, more);
  }

  Run run(String... arguments) throws IOException, InterruptedException {
    var command = Stream.concat(Stream.of(file.toString()), Stream.of(arguments)).toList();
    return run(command);
  }

  private Run run(List<String> command) throws IOException, InterruptedException {
    var variables = new HashMap<>(environment);
    variables.values().removeIf(String::isEmpty);
    var result =
        Program.of(command)
            .in(directory)
            .withoutVariables(environment::containsKey)
            .withVariables(variables)
            .runWithSeparateErrors();
    return new Run(result.exitCode(), result.output(), result.errors());
  }

  /// The top of the tree that the tests run in.
  static Path tree() {
    var directory = Path.of("").toAbsolutePath();
    while (!Files.exists(directory.resolve("mvnw"))) {
      directory = directory.getParent();
    }
    return directory;
  }
}
