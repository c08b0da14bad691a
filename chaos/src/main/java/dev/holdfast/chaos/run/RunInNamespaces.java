package dev.holdfast.chaos.run;

import dev.holdfast.chaos.cluster.TemporaryDirectory;
import dev.holdfast.chaos.fault.Capabilities;
import dev.holdfast.chaos.fault.Fault;
import dev.holdfast.chaos.fault.schedule.Faults;
import dev.holdfast.chaos.fault.schedule.Schedule;
import dev.holdfast.chaos.net.Network;
import dev.holdfast.chaos.report.Check;
import dev.holdfast.chaos.report.Page;
import dev.holdfast.chaos.report.RunReport;
import dev.holdfast.chaos.report.WorkSeries;
import dev.holdfast.chaos.run.client.Samples;
import dev.holdfast.chaos.run.client.Work;
import dev.holdfast.mapping.Advice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// A whole run inside its namespaces, from the schedule to the report.
final class RunInNamespaces {

  private static final int PASSED = 0;
  private static final int BROKEN = 10;

  private final RunOptions options;
  private final Capabilities capabilities;
  private final Optional<Network> network;
  private final Consumer<String> output;
  private final Instant startedAt = Instant.now().truncatedTo(ChronoUnit.SECONDS);

  RunInNamespaces(
      RunOptions options,
      Capabilities capabilities,
      Optional<Network> network,
      Consumer<String> output) {
    this.options = options;
    this.capabilities = capabilities;
    this.network = network;
    this.output = output;
  }

  /// Only for a process in its own namespaces.
  public static void main(String[] arguments) throws Exception {
    int code;
    try (Network network = Network.here()) {
      RunInNamespaces inside =
          new RunInNamespaces(
              RunOptions.parse(arguments),
              Capabilities.inside(),
              Optional.of(network),
              System.out::println);
      code = inside.run() ? PASSED : BROKEN;
    }
    System.exit(code);
  }

  /// @param last the last line of its output, for the message
  /// @throws IllegalStateException if it ended without a result
  static boolean hasPassed(int exitCode, Supplier<String> last) {
    return switch (exitCode) {
      case PASSED -> true;
      case BROKEN -> false;
      default ->
          throw new IllegalStateException(
              "the run ended with exit code %d before it had checked its results%n%s"
                  .formatted(exitCode, last.get()));
    };
  }

  boolean run() throws Exception {
    List<Fault> faults = ChaosRun.chosen(options, capabilities);
    Schedule schedule = Schedule.of(options.seed(), options.time(), faults);
    output.accept("seed %d:%n%s".formatted(options.seed(), schedule.text()));
    leftOut().forEach(each -> output.accept("left out: " + each));
    TemporaryDirectory directory = TemporaryDirectory.create("holdfast-chaos-run-");
    try {
      RunReport report =
          new ClusterRun(
                  schedule,
                  network,
                  options.region(),
                  options.signed(),
                  options.staged(),
                  directory.path(),
                  output)
              .run(
                  recorded -> judge(recorded, faults, directory.path()),
                  aborted -> report(aborted, faults),
                  options.keep().map(KeptFiles::new));
      write(report);
      output.accept(report.text());
      output.accept("Report: " + options.report());
      return report.passed();
    } finally {
      directory.delete();
    }
  }

  private RunReport judge(ClusterRun.Recorded recorded, List<Fault> faults, Path traces)
      throws IOException, InterruptedException {
    output.accept("checking %,d recorded operations".formatted(recorded.history().size()));
    MeasurementChecks figures = new MeasurementChecks(recorded);
    List<Check> checks = new ArrayList<>(HistoryChecks.judge(recorded.history(), recorded.log()));
    checks.add(figures.answers());
    checks.addAll(recorded.additions());
    checks.add(figures.states());
    checks.add(figures.convergence());
    checks.add(Traces.check(traces));
    checks.add(ConsensusRecords.check(traces));
    checks.add(figures.enough(faults.stream().map(Fault::name).toList()));
    return new RunReport(
        options.seed(),
        command(faults),
        startedAt.toString(),
        recorded.time(),
        recorded.interval(),
        recorded.faults(),
        Stream.of(Work.values()).map(work -> series(recorded, work)).toList(),
        recorded.dns().series(),
        checks,
        leftOut());
  }

  /// The other checks need a cluster that has recovered, so the failed node is the only violation.
  private RunReport report(ClusterRun.Aborted aborted, List<Fault> faults) {
    Check nodes =
        Check.of(
            "running nodes",
            "Every node starts, and ends only when the run or a fault ends it.",
            Map.of(),
            aborted.error().lines().toList());
    return new RunReport(
        options.seed(),
        command(faults),
        startedAt.toString(),
        aborted.time(),
        aborted.interval(),
        aborted.faults(),
        List.of(),
        List.of(),
        List.of(nodes),
        Stream.concat(
                leftOut().stream(),
                Stream.of("the remaining faults and all other checks, because a node failed"))
            .toList());
  }

  private String command(List<Fault> faults) {
    return Advice.command(
            "holdfast chaos run --seed %d --for %ds --faults %s",
            options.seed(),
            options.time().toSeconds(),
            String.join(",", faults.stream().map(Fault::name).toList()))
        + (options.region() ? " --region" : "")
        + (options.signed() ? " --signed" : "")
        + (options.staged() ? " --staged" : "");
  }

  private static WorkSeries series(ClusterRun.Recorded recorded, Work work) {
    List<Samples.Interval> all = recorded.samples().of(work);
    double seconds = recorded.interval().toMillis() / 1e3;
    return new WorkSeries(
        work.toString(),
        recorded.samples().total(work),
        all.stream().map(it -> it.done() / seconds).toList(),
        all.stream().map(it -> it.failed() / seconds).toList(),
        all.stream().map(Samples.Interval::p50Millis).toList(),
        all.stream().map(Samples.Interval::p99Millis).toList());
  }

  private List<String> leftOut() {
    return Faults.all().stream()
        .filter(fault -> options.faults().isEmpty())
        .flatMap(fault ->
            capabilities.obstacle(fault.needs()).stream().map(why -> fault.name() + ": " + why))
        .toList();
  }

  private void write(RunReport report) throws IOException {
    Path page = options.report().toAbsolutePath();
    Files.createDirectories(page.getParent());
    Files.writeString(page, Page.of(report));
    Files.writeString(RunOptions.jsonBeside(page), report.json() + "\n");
  }
}
