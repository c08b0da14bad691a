package dev.holdfast.verification.benchmarks;

import dev.holdfast.chaos.bench.DnsComparison;
import dev.holdfast.chaos.bench.NameServer;
import dev.holdfast.chaos.bench.TrafficCost;
import dev.holdfast.chaos.cluster.ClusterException;
import dev.holdfast.chaos.measure.WrongResultException;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Durations;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.dns.signer.Algorithm;
import java.io.IOException;
import java.io.PrintWriter;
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
      "Compares the queries per second (QPS) of a node with those of other name servers.",
      "Starts one node, and those of the other servers that are installed on this"
          + " machine. All servers hold the same zone and answer with one thread on one"
          + " CPU. The client runs on a second CPU, sends from many source ports, and measures the servers in turn"
          + " for several rounds. Prints the median rate of each server, and the ratio of"
          + " Holdfast's rate to it.",
      "CoreDNS answers from etcd, with and without its cache, and needs the programs coredns and"
          + " etcd. With it, a second table gives the time from a write to the new answer at three"
          + " servers.",
      "Needs Linux, two CPUs and the program taskset. The exit code is 3 if a"
          + " server does not start or gives a wrong answer."
    },
    footer = {"  holdfast bench dns", "  holdfast bench dns --against gdnsd,nsd --rounds 9"})
public final class CompareDns implements Callable<Integer> {

  @Option(
      names = "--against",
      paramLabel = "SERVER",
      split = ",",
      description =
          "The servers to compare with, separated by commas: gdnsd, knot, nsd, bind,"
              + " powerdns, coredns. Default: all that are installed.")
  private List<NameServer> against = List.of(NameServer.values());

  @Option(
      names = {"--names", "--endpoints"},
      paramLabel = "N",
      description = "The number of names in the zone. Default: 10000.")
  private int endpoints = 10_000;

  @Option(
      names = "--rounds",
      paramLabel = "N",
      description = "How many times each server is measured. Default: 5.")
  private int rounds = 5;

  @Option(
      names = "--warm-up",
      paramLabel = "TIME",
      converter = Durations.class,
      description = "How long the node answers queries before the first round. Default: 15s.")
  private Duration warmUp = Duration.ofSeconds(15);

  @Option(
      names = "--duration",
      paramLabel = "TIME",
      converter = Durations.class,
      description = "How long each server is measured in a round. Default: 3s.")
  private Duration measured = Duration.ofSeconds(3);

  @Option(
      names = "--tcp",
      description =
          "Send the queries over one TCP connection instead of UDP, without waiting for each"
              + " response.")
  private boolean tcp;

  @Option(
      names = "--signed",
      paramLabel = "ALGORITHM",
      arity = "0..1",
      fallbackValue = "13",
      description =
          "Sign the zone with DNSSEC, and ask for the signatures too. The algorithm is 13"
              + " (ECDSA P-256, the default) or 15 (Ed25519).")
  private Optional<Integer> signed = Optional.empty();

  @Option(
      names = "--variants",
      description =
          "Measure split-horizon answers: give every name four rules with four subnets each, and"
              + " send a random EDNS Client Subnet. Only gdnsd is compared.")
  private boolean variants;

  @Option(
      names = {"--traffic-stats", "--traffic-lists"},
      description =
          "Instead of other servers, compare a node that keeps traffic statistics (see 'holdfast"
              + " traffic') with a node that does not.")
  private boolean trafficLists;

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws IOException, InterruptedException {
    Arguments.requireAtLeast("--names", endpoints, 1);
    Arguments.requireAtLeast("--rounds", rounds, 1);
    Arguments.requireTime("--warm-up", warmUp);
    Arguments.requireTime("--duration", measured);
    if (signed.isPresent()
        && Algorithm.of(signed.get()).filter(it -> it != Algorithm.RSASHA256).isEmpty()) {
      throw CommandException.usage(
          "--signed is %d. It must be 13 (ECDSA P-256) or 15 (Ed25519).".formatted(signed.get()));
    }
    if (signed.isPresent() && variants) {
      throw CommandException.usage(
          "--signed cannot be combined with --variants, because gdnsd has no DNSSEC.");
    }
    if (signed.isPresent() && tcp) {
      throw CommandException.usage(
          "--signed cannot be combined with --tcp. Signed answers are measured over UDP only.");
    }
    if (trafficLists
        && (signed.isPresent()
            || variants
            || spec.commandLine().getParseResult().hasMatchedOption("--against"))) {
      throw CommandException.usage(
          "--traffic-lists cannot be combined with --signed, --variants or --against.");
    }
    DnsComparison.Options options =
        new DnsComparison.Options(
            against, endpoints, rounds, warmUp, measured, tcp, signed, variants);
    PrintWriter progress = spec.commandLine().getErr();
    try {
      String table =
          trafficLists ? TrafficCost.run(options, progress) : DnsComparison.run(options, progress);
      spec.commandLine().getOut().print(table);
      spec.commandLine().getOut().flush();
      return ExitCode.DONE.code();
    } catch (ClusterException | WrongResultException unfinished) {
      throw CommandException.unreachable(unfinished.getMessage());
    }
  }
}
