package dev.holdfast.cli.cluster;

import dev.holdfast.cli.connect.ReadinessProbe;
import dev.holdfast.cli.connect.ReadinessProbe.Service;
import dev.holdfast.cli.console.Addresses;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Durations;
import dev.holdfast.cli.console.ErrorReport;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// The health check for container engines, which can only run a program of the image.
@Command(
    name = "probe",
    description = {
      "Checks whether one node is ready, as the health check of its container.",
      "The command requests /readyz from the node's HTTP port, and needs no role. The exit code is"
          + " 0 if the node is ready, 1 if it is not, and 3 if it does not answer."
    },
    footer = {
      "  holdfast probe 127.0.0.1:7221 --ca holdfast-data/certs/ca.crt",
      "  holdfast probe 127.0.0.1:7221 --dns"
    })
public final class Probe implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Parameters(
      paramLabel = "HOST:PORT",
      converter = Addresses.class,
      description = "The node's HTTP address.")
  private String address;

  @Option(
      names = "--dns",
      description =
          "Check only that the node answers DNS queries (/readyz/dns), which it also does without a leader.")
  private boolean dnsOnly;

  @Option(
      names = "--ca",
      paramLabel = "FILE",
      description = {
        "The certificate of the cluster's certificate authority (CA). Without a CA, the"
            + " connection is not encrypted.",
        "Default: $HOLDFAST_CA_FILE."
      })
  private Optional<Path> ca =
      Optional.ofNullable(System.getenv("HOLDFAST_CA_FILE"))
          .filter(file -> !file.isBlank())
          .map(Path::of);

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      converter = Durations.Positive.class,
      description = "How long to wait for the connection, and then for the response. Default: 10s.")
  private Duration timeout = Duration.ofSeconds(10);

  @Override
  public Integer call() {
    if (whyNotReady().isPresent()) {
      throw CommandException.refused(
          "The node at %s is not ready. 'holdfast status' shows why.".formatted(address));
    }
    spec.commandLine().getOut().println("The node at %s is ready.".formatted(address));
    return ExitCode.DONE.code();
  }

  private Optional<String> whyNotReady() {
    try {
      return new ReadinessProbe(ca.map(TlsFiles::trusting), timeout)
          .whyNotReady(address, dnsOnly ? Service.DNS : Service.ALL);
    } catch (IOException silent) {
      throw new CommandException(
          ExitCode.UNREACHABLE,
          "No node answers at %s: %s. Check that this is its HTTP address, and that you give --ca if and only if it uses TLS."
              .formatted(address, ErrorReport.chain(silent)),
          silent);
    }
  }
}
