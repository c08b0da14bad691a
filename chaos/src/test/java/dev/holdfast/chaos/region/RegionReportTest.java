package dev.holdfast.chaos.region;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

class RegionReportTest {

  @Test
  void onlyAKindOfChangeThatWasMeasuredHasTimes() {
    Map<Measured, Histogram> micros = new EnumMap<>(Measured.class);
    for (Measured measured : Measured.values()) {
      micros.put(measured, new Histogram(3));
    }
    micros.get(Measured.PUT).recordValue(12_000);
    RegionReport report =
        new RegionReport(
            new RegionOptions(1000, 30, 100, 1, Duration.ofSeconds(5)),
            micros,
            Map.of(),
            new AnswerChecks.Result(0, 0, 0, 0, List.of()),
            0,
            List.of(),
            Optional.empty());

    assertThat(report.text().lines())
        .contains(
            "| `records put` meanwhile | 1 | 12 ms | 12 ms |",
            "| a plan of 100 names, from submit to live | 0 | | |");
  }
}
