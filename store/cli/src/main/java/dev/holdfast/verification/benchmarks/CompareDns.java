package dev.holdfast.verification.benchmarks;

import dev.holdfast.chaos.bench.DnsComparison;
import dev.holdfast.chaos.bench.DnsTable;
import dev.holdfast.chaos.bench.NameServer;
import dev.holdfast.chaos.bench.WrongResultException;
import dev.holdfast.chaos.cluster.ClusterException;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Durations;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.dns.signer.Algorithm;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Runs a node and other name servers side by side.
@Command(
    name = "dns",
    description = {
      "Compares how fast one thread answers DNS, here and in other name servers.",
      "Starts a node and the servers that are installed on this machine, binds them to one"
          + " processor and the client to another, measures them in turn, and prints the median of"
          + " the ratios of all rounds. Needs Linux, two processors and taskset."
    },
    footer = {"  holdfast bench dns", "  holdfast bench dns --against gdnsd,nsd --rounds 9"})
public final class CompareDns implements Callable<Integer> {

  @Option(
      names = "--against",
      paramLabel = "SERVER",
      split = ",",
      description = "Servers to compare with: gdnsd, knot, nsd, bind, powerdns. Default: all.")
  private List<NameServer> against = List.of(NameServer.values());

  @Option(
      names = "--endpoints",
      paramLabel = "N",
      description = "Names in the zone. Default: 10000.")
  private int endpoints = 10_000;

  @Option(names = "--rounds", paramLabel = "N", description = "Measured rounds. Default: 5.")
  private int rounds = 5;

  @Option(
      names = "--warm-up",
      paramLabel = "TIME",
      converter = Durations.class,
      description = "Time under load before the first round. Default: 15s.")
  private Duration warmUp = Duration.ofSeconds(15);

  @Option(
      names = "--duration",
      paramLabel = "TIME",
      converter = Durations.class,
      description = "Measured time of each server in a round. Default: 3s.")
  private Duration measured = Duration.ofSeconds(3);

  @Option(
      names = "--tcp",
      description = "Measure queries over one TCP connection, sent without waiting for responses.")
  private boolean tcp;

  @Option(
      names = "--signed",
      paramLabel = "ALGORITHM",
      arity = "0..1",
      fallbackValue = "13",
      description = "Sign the zone with algorithm 13 (default) or 15, and ask for signatures.")
  private Optional<Integer> signed = Optional.empty();

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (endpoints < 1 || rounds < 1 || !measured.isPositive()) {
      throw CommandException.usage("--endpoints, --rounds and --duration must be greater than 0.");
    }
    if (signed.filter(number -> tcp || Algorithm.of(number).isEmpty()).isPresent()) {
      throw CommandException.usage("--signed takes 13 or 15, and excludes --tcp.");
    }
    try {
      DnsTable table =
          DnsComparison.run(
              new DnsComparison.Options(against, endpoints, rounds, warmUp, measured, tcp, signed),
              spec.commandLine().getErr());
      spec.commandLine().getOut().print(table.markdown());
      spec.commandLine().getOut().flush();
      return (table.allMet() ? ExitCode.DONE : ExitCode.REFUSED).code();
    } catch (ClusterException | WrongResultException unfinished) {
      throw CommandException.unreachable(unfinished.getMessage());
    }
  }
}
