package dev.holdfast.cli;

import dev.holdfast.chaos.cluster.Cluster;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;

/// Runs a command line in this JVM and keeps what it printed.
record Cli(int exitCode, String out, String err) {

  static Cli run(String... arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    CommandLine line =
        CommandLines.create(arguments).setOut(new PrintWriter(out)).setErr(new PrintWriter(err));
    int exitCode = line.execute(arguments);
    return new Cli(exitCode, out.toString(), err.toString());
  }

  /// Runs a command against all nodes of `cluster`, as `ada`.
  static Cli at(Cluster cluster, String... arguments) {
    return at(cluster.grpcAddresses(), arguments);
  }

  static Cli at(List<String> addresses, String... arguments) {
    String servers = String.join(",", addresses);
    return run(
        Stream.concat(Stream.of(arguments), Stream.of("--server", servers, "--caller", "ada"))
            .toArray(String[]::new));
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
