package dev.holdfast.process;

import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;

/// A command line, with the directory, the environment and the streams of the process that runs it.
///
/// By default, the process has the directory and the environment of this JVM, and the caller reads
/// its output and its errors as one stream. The methods that change these defaults change this
/// object and return it.
///
/// ```java
/// String version = Program.of("named", "-v").in(directory).output();
/// try (ChildProcess server = Program.of("named", "-g").logTo(log).start()) {
///   ...
/// }
/// ```
public final class Program {

  /// The result of a program that has ended.
  ///
  /// @param output includes the errors, unless they were separated or sent elsewhere
  /// @param errors is empty, except after [#runWithSeparateErrors]
  public record Result(int exitCode, String output, String errors) {}

  private final ProcessBuilder builder;
  private Optional<Path> log = Optional.empty();

  private Program(List<String> command) {
    builder = new ProcessBuilder(List.copyOf(command)).redirectErrorStream(true);
  }

  public static Program of(List<String> command) {
    return new Program(command);
  }

  public static Program of(String... command) {
    return new Program(List.of(command));
  }

  /// Sets the working directory.
  public Program in(Path directory) {
    builder.directory(directory.toFile());
    return this;
  }

  /// Adds variables to the environment, or replaces their values.
  public Program withVariables(Map<String, String> variables) {
    builder.environment().putAll(variables);
    return this;
  }

  /// Removes the variables with matching names from the environment.
  public Program withoutVariables(Predicate<String> names) {
    builder.environment().keySet().removeIf(names);
    return this;
  }

  /// Gives the process an empty input in place of a pipe from this JVM, for a process that outlives
  /// this JVM.
  public Program withoutInput() {
    builder.redirectInput(new File("/dev/null"));
    return this;
  }

  /// Appends output and errors to a file, so that the file keeps the lines of earlier starts.
  public Program logTo(Path file) {
    builder.redirectOutput(Redirect.appendTo(file.toFile()));
    log = Optional.of(file);
    return this;
  }

  /// Discards the output, and with it the errors unless they are sent elsewhere.
  public Program discardOutput() {
    builder.redirectOutput(Redirect.DISCARD);
    return this;
  }

  /// Separates the errors from the output, and replaces the contents of a file with them.
  public Program errorsTo(Path file) {
    builder.redirectErrorStream(false).redirectError(file.toFile());
    return this;
  }

  /// Like [#errorsTo], but the file may be emptied while the program runs.
  public Program appendErrorsTo(Path file) {
    builder.redirectErrorStream(false).redirectError(Redirect.appendTo(file.toFile()));
    return this;
  }

  /// Separates the errors from the output, and prints them where this JVM prints its own.
  public Program showErrors() {
    builder.redirectErrorStream(false).redirectError(Redirect.INHERIT);
    return this;
  }

  /// Starts the process. Unless its output goes to a file or is discarded, the caller has to read
  /// [ChildProcess#output], because the process blocks when the pipe is full.
  ///
  /// @throws IOException if the program is not installed or cannot be executed
  public ChildProcess start() throws IOException {
    return new ChildProcess(builder.start(), log);
  }

  /// Runs the program to its end, with an empty input.
  public Result run() throws IOException, InterruptedException {
    try (ChildProcess process = start()) {
      process.input().close();
      String output = process.output().readAllAsString();
      return new Result(process.waitFor(), output, "");
    }
  }

  /// Runs the program like [#run], but returns its errors apart from its output.
  public Result runWithSeparateErrors() throws IOException, InterruptedException {
    builder.redirectErrorStream(false);
    try (ChildProcess process = start()) {
      // Both pipes are read at the same time, because the program blocks when either one is full.
      FutureTask<String> errors = new FutureTask<>(process.errors()::readAllAsString);
      Thread.ofVirtual().start(errors);
      process.input().close();
      String output = process.output().readAllAsString();
      return new Result(process.waitFor(), output, errors.get());
    } catch (ExecutionException failed) {
      throw new IOException("cannot read the errors of " + builder.command(), failed.getCause());
    }
  }

  /// Runs a program that has to succeed, and returns its output.
  ///
  /// @throws IOException with the command line and the output, if the exit code is not 0
  public String output() throws IOException, InterruptedException {
    Result result = run();
    if (result.exitCode() != 0) {
      throw new IOException(
          "'%s' failed with exit code %d: %s"
              .formatted(String.join(" ", builder.command()), result.exitCode(), result.output()));
    }
    return result.output();
  }
}
