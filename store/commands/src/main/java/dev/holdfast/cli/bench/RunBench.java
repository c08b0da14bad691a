package dev.holdfast.cli.bench;

import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Texts;
import dev.holdfast.cli.load.HoldfastTarget;
import dev.holdfast.cli.load.Load;
import dev.holdfast.cli.load.LoadReport;
import dev.holdfast.cli.load.Target;
import dev.holdfast.cli.load.Values;
import dev.holdfast.client.ClientOptions;
import dev.holdfast.client.HoldfastClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Puts load on a cluster and prints throughput and latency.
@Command(
    name = "bench",
    description = {
      "Puts load on a cluster, and measures throughput and latency (p50 to p99.9).",
      "The command writes to the zone load.example., which it creates if necessary and"
          + " does not delete afterwards.",
      "Without --rate, each worker starts its next operation when the previous one has"
          + " ended. With --rate, operations start on a schedule, and their latency counts"
          + " from the scheduled time.",
      "An operation that the cluster refuses because of overload is counted as refused,"
          + " and is not repeated."
    },
    footer = {
      "  holdfast bench",
      "  holdfast bench --mix write=20,read=70,local-read=10 --in-flight 64",
      "  holdfast bench --rate 20000 --in-flight 4000 --clients 16 --duration 30s",
      "  holdfast bench --output json",
      "  holdfast bench against-etcd",
      "  holdfast bench dns",
      "  holdfast bench region",
      "  holdfast bench restarts"
    })
public final class RunBench extends ClusterCommand {

  @Option(
      names = "--clients",
      paramLabel = "N",
      description = "The number of clients, each with its own connections. Default: 1.")
  private int clients = 1;

  @Mixin private LoadFlags flags = new LoadFlags();

  @Override
  protected ExitCode run(HoldfastClient client, Console console)
      throws IOException, InterruptedException {
    if (clients < 1 || clients > 1000) {
      throw CommandException.usage("--clients is %d. It must be 1 to 1000.".formatted(clients));
    }
    var options = flags.options();
    console.note("preparing %s".formatted(Texts.counted(options.keys(), "record set")));
    new HoldfastTarget(List.of(client)).prepare(new Values(options.valueBytes()), options.keys());
    UnaryOperator<ClientOptions> howToCall =
        flags.atRate() ? ClientOptions::withoutWaitingForRoom : UnaryOperator.identity();
    List<HoldfastClient> all = new ArrayList<>();
    for (int index = 0; index < clients; index++) {
      all.add(another(howToCall));
    }
    try (Target target = new HoldfastTarget(all)) {
      console.note(
          "warming up for %d s, then measuring for %d s"
              .formatted(options.warmUp().toSeconds(), options.measured().toSeconds()));
      LoadReport report = Load.run(target, options);
      console.out().println(console.isJson() ? report.json() : table(report));
      console.out().flush();
      return report.failed() == 0 ? ExitCode.DONE : ExitCode.REFUSED;
    }
  }

  private static String table(LoadReport report) {
    StringBuilder table = new StringBuilder();
    table.append(
        String.format(
            "%-12s %10s %10s %9s %9s %9s %9s %9s%n",
            "", "done", "per s", "p50 ms", "p90 ms", "p99 ms", "p99.9 ms", "max ms"));
    report
        .nanosByWork()
        .forEach((work, nanos) ->
            table.append(
                String.format(
                    Locale.ROOT,
                    "%-12s %10d %10.0f %9.2f %9.2f %9.2f %9.2f %9.2f%n",
                    work.text(),
                    nanos.getTotalCount(),
                    nanos.getTotalCount() / report.seconds(),
                    nanos.getValueAtPercentile(50) / 1e6,
                    nanos.getValueAtPercentile(90) / 1e6,
                    nanos.getValueAtPercentile(99) / 1e6,
                    nanos.getValueAtPercentile(99.9) / 1e6,
                    nanos.getMaxValue() / 1e6)));
    return table
        .append("%d refused as overload, %d failed".formatted(report.refused(), report.failed()))
        .toString();
  }
}
