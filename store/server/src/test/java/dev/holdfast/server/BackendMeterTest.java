package dev.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.server.metrics.BackendMeter;
import dev.holdfast.server.metrics.Metrics;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Goal: a meter that looks only at changed backends counts the same as a new one, whichever states
/// its scrapes skip.
class BackendMeterTest {

  private final MemoryReplica replica = new MemoryReplica("a");

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(ints = {0, 1, 2})
  void countsWhatANewMeterCounts(int seed) {
    Random random = new Random(seed);
    RandomReports.START.forEach(replica::submit);
    try (Metrics following = metrics()) {
      for (int scrape = 0; scrape < 30; scrape++) {
        do {
          if (random.nextInt(6) == 0) {
            replica.skip(Duration.ofSeconds(45));
          } else {
            replica.submit(RandomReports.next(random)).join();
          }
        } while (random.nextBoolean());
        try (Metrics fresh = metrics()) {
          assertThat(counts(following)).as("scrape %d", scrape).isEqualTo(counts(fresh));
        }
      }
    }
  }

  private Metrics metrics() {
    Metrics metrics = new Metrics("test");
    BackendMeter.bind(replica, metrics);
    return metrics;
  }

  private static List<Double> counts(Metrics metrics) {
    return Stream.of("", ".down", ".disputed", ".old")
        .map(it -> metrics.registry().get("holdfast.backends" + it).gauge().value())
        .toList();
  }
}
