package dev.holdfast.chaos.bench.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.testing.OwnJvm;
import dev.holdfast.testing.TestSize;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.Options;

/// The benchmarks run and reach the outcomes they measure. Times are not checked; the heap per
/// endpoint does not depend on the machine, and is.
@Tag("long")
class ApplyBenchmarksIT {

  static Stream<ApplyRates.Row> rows() {
    return ApplyRates.ROWS.stream();
  }

  @ParameterizedTest
  @MethodSource("rows")
  void everyCommandOfTheTableCanBeMeasured(ApplyRates.Row row) throws RunnerException {
    Options once =
        ApplyRates.options(row, "1000")
            .mode(Mode.SingleShotTime)
            .forks(0)
            .warmupIterations(0)
            .measurementIterations(TestSize.choose(1, 3))
            .build();

    RunResult result = new Runner(once).runSingle();

    assertThat(result.getPrimaryResult().getScore()).isPositive();
  }

  @Test
  void theStoreDoesNotGrowWithTheNumberOfDeletedNames() throws IOException {
    List<Deletions.Row> rows = Deletions.measure(TestSize.choose(100_000, 200_000));

    assertThat(rows.getLast().bytes()).isLessThan(rows.get(1).bytes() * 11 / 10);
  }

  @Test
  void anEndpointWithFourAddressesOfEachFamilyTakesAtMostOneKibibyte() throws Exception {
    int endpoints = TestSize.choose(20_000, 50_000);

    OwnJvm.run(() -> assertThat(HeapPerEndpoint.measure(endpoints).live()).isBetween(300L, 1_024L));
  }
}
