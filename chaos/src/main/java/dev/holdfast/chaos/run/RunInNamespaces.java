package dev.holdfast.chaos.run;

import dev.holdfast.chaos.answer.Stopwatch;
import dev.holdfast.chaos.cluster.ClusterException;
import dev.holdfast.chaos.cluster.TemporaryDirectory;
import dev.holdfast.chaos.fault.Capabilities;
import dev.holdfast.chaos.fault.Fault;
import dev.holdfast.chaos.fault.schedule.Faults;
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
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A whole run inside its namespaces, from the schedule to the report.
final class RunInNamespaces {

  private static final Logger LOG = LoggerFactory.getLogger(RunInNamespaces.class);

  static final int PASSED = 0;
  private static final int BROKEN = 10;
  private static final int CRASHED = 1;

  private final RunOptions options;
  private final Capabilities capabilities;
  private final Optional<Network> network;
  private final Consumer<String> output;
  private final Soak soak;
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
    this.soak = new Soak(options);
  }

  /// Only for a process in its own namespaces.
  public static void main(String[] arguments) {
    int code;
    try (Network network = Network.here()) {
      RunInNamespaces inside =
          new RunInNamespaces(
              RunOptions.parse(arguments),
              Capabilities.inside(),
              Optional.of(network),
              System.out::println);
      code = inside.run() ? PASSED : BROKEN;
    } catch (Exception problem) {
      // The threads of the clients would keep this process alive for ever.
      LOG.error("The run has failed", problem);
      code = CRASHED;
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
    TemporaryDirectory directory = TemporaryDirectory.create("holdfast-chaos-run-");
    try {
      RunReport report = run(faults, directory.path());
      output.accept("Report: " + options.report());
      return report.passed();
    } finally {
      directory.delete();
    }
  }

  /// Runs the segments until one fails, and returns the last report.
  private RunReport run(List<Fault> faults, Path directory) throws Exception {
    Segment segment = Segment.first(options);
    output.accept(
        "seed %d:%n%s".formatted(options.seed(), segment.schedule(options, faults).text()));
    leftOut().forEach(each -> output.accept("left out: " + each));
    output.accept("starting three nodes");
    Stopwatch starting = Stopwatch.start();
    Testbed testbed;
    try {
      testbed = Testbed.start(options, faults, network, directory);
    } catch (ClusterException failure) {
      output.accept("a node has failed, so the run ends here");
      return publish(
          report(
              new ClusterRun.Aborted(
                  failure.getMessage(), List.of(), starting.elapsed(), Duration.ofSeconds(1)),
              faults));
    }
    try (testbed) {
      RunReport report = publish(run(segment, faults, testbed));
      while (report.passed() && !segment.isLast()) {
        segment = segment.next(options, soak.elapsed());
        report = publish(run(segment, faults, testbed));
      }
      return report;
    }
  }

  private RunReport run(Segment segment, List<Fault> faults, Testbed testbed) throws Exception {
    if (options.segment().isPresent()) {
      output.accept(
          "segment %d, %s restarts, begins after %d of %d minutes"
              .formatted(
                  segment.number(),
                  segment.mayEndNodes() ? "with" : "without",
                  soak.elapsed().toMinutes(),
                  options.time().toMinutes()));
    }
    return new ClusterRun(options, segment, segment.schedule(options, faults), testbed, output)
        .run(
            recorded -> judge(recorded, segment, faults, testbed),
            aborted -> report(aborted, faults));
  }

  private RunReport judge(
      ClusterRun.Recorded recorded, Segment segment, List<Fault> faults, Testbed testbed)
      throws IOException, InterruptedException {
    output.accept("checking %,d recorded operations".formatted(recorded.history().size()));
    MeasurementChecks figures = new MeasurementChecks(recorded);
    List<Check> checks = new ArrayList<>(HistoryChecks.judge(recorded.history(), recorded.log()));
    checks.add(figures.answers());
    checks.addAll(recorded.additions());
    checks.add(figures.states());
    checks.add(figures.convergence());
    if (segment.beginsWithStart()) {
      checks.add(Traces.check(testbed.directory()));
    }
    checks.add(ConsensusRecords.check(testbed.consensusRecords(segment)));
    checks.add(figures.enough(segment.faults(faults).stream().map(Fault::name).toList()));
    List<String> leftOut = new ArrayList<>(leftOut());
    if (recorded.measured().isPresent()) {
      testbed.conclude(recorded);
      checks = soak.add(segment, checks, recorded.measured().get(), testbed.checkpoint().state());
      leftOut.addAll(soak.leftOut(segment));
    }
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
        leftOut,
        soak.samples());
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
            .toList(),
        soak.samples());
  }

  private String command(List<Fault> faults) {
    return Advice.command(
            "holdfast chaos run --seed %d --for %ds --faults %s",
            options.seed(),
            options.time().toSeconds(),
            String.join(",", faults.stream().map(Fault::name).toList()))
        + (options.region() ? " --region" : "")
        + (options.signed() ? " --signed" : "")
        + (options.staged() ? " --staged" : "")
        + (options.accessControl() ? " --access-control" : "")
        + options.segment().map(time -> " --segment %ds".formatted(time.toSeconds())).orElse("");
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

  private RunReport publish(RunReport report) throws IOException {
    Path page = options.report().toAbsolutePath();
    Files.createDirectories(page.getParent());
    Files.writeString(page, Page.of(report));
    Files.writeString(RunOptions.jsonBeside(page), report.json() + "\n");
    output.accept(report.text());
    return report;
  }
}
