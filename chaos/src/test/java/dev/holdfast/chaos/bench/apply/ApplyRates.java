package dev.holdfast.chaos.bench.apply;

import dev.holdfast.chaos.measure.Rounds;
import dev.holdfast.chaos.measure.Series;
import dev.holdfast.chaos.measure.Table;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/// Prints a Markdown table of each command's cost in stores of 1 000, 100 000 and 1 000 000
/// endpoints.
///
/// The sizes alternate over several rounds, so that a machine that is slow for a while affects all
/// of them, and ratios are computed within a round. Each run has its own JVM; with FORKS 0 all runs
/// use this one, which fills each store only once.
///
/// ```
/// ./mvnw -q -Pbenchmark -pl chaos -am process-test-classes -Dbenchmark.arguments='PART ROUNDS FORKS'
/// ```
///
/// runs the commands whose name contains PART, or `all`. All three arguments are optional.
public final class ApplyRates {

  private static final int ROUNDS = 3;
  private static final List<String> SIZES = List.of("1000", "100000", "1000000");

  /// The distribution's settings, with room for a million endpoints.
  private static final String[] JVM = {
    "--sun-misc-unsafe-memory-access=allow",
    "-XX:+UseG1GC",
    "-XX:+UseCompactObjectHeaders",
    "-Xms4g",
    "-Xmx4g"
  };

  /// @param method the benchmark's class and method
  /// @param parameters of the benchmark, beside the number of endpoints
  record Row(String name, String method, Map<String, String> parameters) {}

  static final List<Row> ROWS =
      List.of(
          new Row("put of one record set", "PutBenchmark.putRecordSet", Map.of()),
          new Row("enact of 1 endpoint", "EnactBenchmark.enactPlan", Map.of("slice", "1")),
          new Row("enact of 100 endpoints", "EnactBenchmark.enactPlan", Map.of("slice", "100")),
          new Row(
              "enact of 10 000 endpoints", "EnactBenchmark.enactPlan", Map.of("slice", "10000")),
          new Row(
              "cleanup of 1 000 plans, a newer one live",
              "CleanUpBenchmark.cleanUp",
              Map.of("newest", "LIVE")),
          new Row(
              "cleanup of 1 000 plans, a newer one sealed",
              "CleanUpBenchmark.cleanUp",
              Map.of("newest", "SEALED")),
          new Row("sum moved by a put", "SumBenchmark.moveByOnePut", Map.of()),
          new Row("sum of the whole state", "SumBenchmark.countAll", Map.of()));

  /// The rounds of one command in a store of one size.
  ///
  /// @param micros the elapsed time of a command
  /// @param cpuMicros its CPU time
  /// @param bytes the memory that it allocates
  private record Cost(Series micros, Series cpuMicros, Series bytes) {

    Cost() {
      this(new Series(), new Series(), new Series());
    }

    void add(RunResult result) {
      micros.add(result.getPrimaryResult().getScore());
      cpuMicros.add(result.getSecondaryResults().get(CpuTime.LABEL).getScore());
      bytes.add(result.getSecondaryResults().get("gc.alloc.rate.norm").getScore());
    }
  }

  private ApplyRates() {}

  public static void main(String[] args) throws RunnerException, InterruptedException {
    String part = args.length > 0 && !args[0].equals("all") ? args[0] : "";
    int rounds = args.length > 1 ? Integer.parseInt(args[1]) : ROUNDS;
    int forks = args.length > 2 ? Integer.parseInt(args[2]) : 1;
    System.out.print(
        Table.heading(
            "command",
            "endpoints in state",
            "per second",
            "CPU time each, µs",
            "against 1 000",
            "bytes allocated"));
    for (Row row : ROWS) {
      if (row.name().contains(part)) {
        print(row, measure(row, rounds, forks));
      }
    }
  }

  private static Map<String, Cost> measure(Row row, int rounds, int forks)
      throws RunnerException, InterruptedException {
    Map<String, Cost> bySize = new LinkedHashMap<>();
    new Rounds(new PrintWriter(System.err))
        .repeat(
            row.name() + ", round",
            rounds,
            _ -> {
              for (String size : SIZES) {
                RunResult result = new Runner(timed(row, size, forks).build()).runSingle();
                bySize.computeIfAbsent(size, _ -> new Cost()).add(result);
              }
            });
    return bySize;
  }

  private static void print(Row row, Map<String, Cost> bySize) {
    Cost smallest = bySize.get(SIZES.getFirst());
    bySize.forEach((size, cost) -> {
      Series ratios = cost.cpuMicros().dividedBy(smallest.cpuMicros());
      System.out.print(
          Table.row(
              row.name(),
              size,
              Table.number(1e6 / cost.micros().median()),
              Table.number(cost.cpuMicros().median()),
              cost == smallest
                  ? ""
                  : "%s (%s)".formatted(Table.number(ratios.median()), ratios.range()),
              Table.number(cost.bytes().median())));
    });
  }

  private static ChainedOptionsBuilder timed(Row row, String size, int forks) {
    return options(row, size)
        .mode(Mode.AverageTime)
        .forks(forks)
        .jvmArgs(JVM)
        .warmupIterations(3)
        .warmupTime(TimeValue.seconds(2))
        .measurementIterations(5)
        .measurementTime(TimeValue.seconds(2))
        .addProfiler(GCProfiler.class)
        .addProfiler(CpuTime.class);
  }

  static ChainedOptionsBuilder options(Row row, String size) {
    // A lock file left by an ended run must not stop this one.
    System.setProperty("jmh.ignoreLock", "true");
    ChainedOptionsBuilder options =
        new OptionsBuilder()
            .include(Pattern.quote(ApplyRates.class.getPackageName() + "." + row.method()) + "$")
            .param("endpoints", size)
            .timeUnit(TimeUnit.MICROSECONDS)
            .verbosity(VerboseMode.SILENT)
            .shouldFailOnError(true);
    row.parameters().forEach(options::param);
    return options;
  }
}
