package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.testing.TestTimeouts;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;

/// Runs a command line in this JVM and keeps what it printed.
record Cli(int exitCode, String out, String err) {

  static Cli run(String... arguments) {
    StringWriter out = new StringWriter();
    return run(new PrintWriter(out), out, arguments);
  }

  /// @param pipe the command's output, which writes to `out`
  static Cli run(PrintWriter pipe, StringWriter out, String... arguments) {
    StringWriter err = new StringWriter();
    CommandLine line = CommandLines.create(arguments).setOut(pipe).setErr(new PrintWriter(err));
    if (List.of(arguments).contains("--server")) {
      line.setDefaultValueProvider(Cli::defaultValue);
    }
    int exitCode = line.execute(arguments);
    return new Cli(exitCode, out.toString(), err.toString());
  }

  /// A busy machine can stall for longer than the usual `--timeout`.
  private static String defaultValue(ArgSpec argument) {
    return argument instanceof OptionSpec option && option.longestName().equals("--timeout")
        ? TestTimeouts.WAIT.toSeconds() + "s"
        : argument.defaultValue();
  }

  /// Runs a command against the nodes at `addresses`, as `ada`.
  static Cli at(List<String> addresses, String... arguments) {
    return run(addressed(addresses, arguments));
  }

  static String[] addressed(List<String> addresses, String... arguments) {
    return with(arguments, "--server", String.join(",", addresses), "--caller", "ada");
  }

  /// Runs a command that must end at its `--timeout`, until a node's reason has reached it.
  ///
  /// The timeout has to be short, so a pause of the machine can use it up before any node has
  /// answered. The command must fail in that case too, but cannot print the reason.
  static Cli timedOut(Supplier<Cli> command, String... reason) {
    return await()
        .pollInSameThread()
        .atMost(TestTimeouts.WAIT.multipliedBy(2))
        .until(
            command::get,
            run -> {
              assertThat(run.exitCode()).as(run.toString()).isEqualTo(3);
              return Stream.of(reason).allMatch(run.err()::contains);
            });
  }

  static String[] with(String[] arguments, String... more) {
    return Stream.concat(Stream.of(arguments), Stream.of(more)).toArray(String[]::new);
  }

  /// Fails the test unless the command has succeeded.
  Cli succeeded() {
    if (exitCode != 0) {
      throw new AssertionError(this);
    }
    return this;
  }

  List<String> lines() {
    return out.lines().toList();
  }
}
