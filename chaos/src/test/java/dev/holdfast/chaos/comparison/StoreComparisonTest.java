package dev.holdfast.chaos.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import dev.holdfast.chaos.measure.Comparison;
import dev.holdfast.chaos.measure.Comparison.Quantity;
import dev.holdfast.chaos.measure.Rounds;
import java.io.PrintWriter;
import java.io.Writer;
import org.junit.jupiter.api.Test;

class StoreComparisonTest {

  @Test
  void theJsonKeepsItsReleasedKeysAndTheirTypes() {
    Comparison results =
        new Comparison("holdfast", "etcd", new Rounds(new PrintWriter(Writer.nullWriter())));
    results.add(new Quantity("writes", "/s"), 300, 100);
    results.add(new Quantity("one write", "ms"), 3, 2);

    assertThat(StoreComparison.json(results))
        .isEqualTo(
            JsonParser.parseString(
                """
                [{"work": "writes", "unit": "/s", "goal": ">= 1.0", "holdfast": [300],
                  "etcd": [100], "median_ratio": 3, "reached": true},
                 {"work": "one write", "unit": "ms", "goal": "<= 1.0", "holdfast": [3],
                  "etcd": [2], "median_ratio": 1.5, "reached": false}]
                """));
  }
}
