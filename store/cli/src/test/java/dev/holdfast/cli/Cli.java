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
    String servers = String.join(",", cluster.grpcAddresses());
    return run(
        Stream.concat(Stream.of(arguments), Stream.of("--server", servers, "--caller", "ada"))
            .toArray(String[]::new));
  }

  List<String> lines() {
    return out.lines().toList();
  }
}
