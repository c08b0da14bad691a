package dev.holdfast.agents.planfile.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agents.health.TestPools;
import dev.holdfast.agents.planfile.PlanDirectory;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planfile.contents.PlannedViews;
import dev.holdfast.agents.planfile.problem.InvalidPlanException;
import dev.holdfast.protocol.selection.Selection;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.wanted.Capacity;
import dev.holdfast.wanted.Fact;
import dev.holdfast.wanted.FailurePolicy;
import dev.holdfast.wanted.FailurePolicy.Action;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.HealthCheck.Options;
import dev.holdfast.wanted.HealthCheck.Protocol;
import dev.holdfast.wanted.HealthCheck.Schedule;
import dev.holdfast.wanted.PooledSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HoldfastOptionsTest {

  private static final DomainName OWNER = DomainName.of("www.eu.example.");

  private static final String POOL =
      "dynamic: {pools: {a: {values: [{value: 192.0.2.1}, {value: 192.0.2.2}]}}, rules: [{pool:"
          + " a}]}";

  @TempDir Path directory;

  @Test
  void readsOptionsThatOctodnsLacks() throws IOException {
    PlannedContents contents =
        read(
            "{protocol: grpc, service: shop.Cart, interval: 2s, rise: 4, fall: 2, min_healthy: 30%,"
                + " policy: keep-last}");
    assertThat(contents.remarks()).isEmpty();
    assertThat(pooled(contents).policy()).isEqualTo(new FailurePolicy(30, Action.KEEP_LAST));
    assertThat(PlannedViews.checks(contents))
        .extracting(HealthCheck::options)
        .containsOnly(
            new Options(
                Protocol.GRPC,
                443,
                "www.eu.example",
                "shop.Cart",
                new Schedule(Optional.of(Duration.ofSeconds(2)), 4, 2),
                Optional.empty()));
  }

  @Test
  void readsCapacityAtPortAndHostOfCheckByDefault() throws IOException {
    assertThat(PlannedViews.checks(read("{capacity: {path: /load, pointer: /free}}")))
        .extracting(check -> check.options().capacity().orElseThrow())
        .containsOnly(new Capacity(true, "www.eu.example", 443, "/load", "/free"));
  }

  @Test
  void publishesWeightsThatBackendsReport() throws IOException {
    PlannedContents contents = read("{capacity: {pointer: /free}}");
    Map<Rdata, Fact> facts = new HashMap<>();
    pooled(contents)
        .checks()
        .keySet()
        .forEach(value ->
            facts.put(value, new Fact(Fact.Health.UP, 20 + facts.size(), Fact.Drained.NO)));

    RecordSet published =
        Selection.of(pooled(contents), facts, Optional.empty(), _ -> true).orElseThrow();
    assertThat(published.weights()).containsExactlyInAnyOrder(20, 21);
  }

  @Test
  void hasDefaultForEveryKey() throws IOException {
    PlannedContents contents = read("{}");
    assertThat(pooled(contents).policy()).isEqualTo(FailurePolicy.STANDARD);
    assertThat(PlannedViews.checks(contents))
        .allSatisfy(check -> {
          assertThat(check.options().protocol()).isEqualTo(Protocol.HTTPS);
          assertThat(check.options().schedule()).isEqualTo(Schedule.STANDARD);
        });
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{protocol: HTTP} | protocol | write GRPC or GRPCS",
        "{service: a} | service | add 'protocol: GRPC'",
        "{interval: 10} | interval | write it as 500ms, 10s or 5m",
        "{interval: 50ms} | interval | 50ms is not between 100 ms and 60 minutes",
        "{rise: 0} | rise | 0 is not in 1..100",
        "{fall: 101} | fall | 101 is not in 1..100",
        "{min_healthy: 101%} | min_healthy | write 0% to 100%",
        "{policy: open} | policy | fail-open, keep-last, fallback or fail-closed",
        "{capacity: /load} | capacity | write a mapping",
        "{capacity: {path: /load}} | capacity | it lacks 'pointer'",
        "{capacity: {pointer: free}} | capacity.pointer | write it as /free/requests",
        "{capacity: {pointer: /free, port: 0}} | capacity.port | 0 is not in 1..65535",
        "{capacity: {pointer: /free, path: load}} | capacity.path | 'load' is not a path",
        "{polcy: fail-open} | polcy | no such key",
      })
  void refusesValueWithPlaceAndCause(String options, String key, String cause) {
    assertThatThrownBy(() -> read(options))
        .isInstanceOf(InvalidPlanException.class)
        .hasMessageContainingAll("eu.example.yaml:1: www.holdfast." + key + ": ", cause);
  }

  @Test
  void refusesOptionsOfRecordWithoutPools() {
    assertThatThrownBy(() -> readFile("www: {type: A, value: 192.0.2.1, holdfast: {rise: 2}}"))
        .isInstanceOf(InvalidPlanException.class)
        .hasMessageContaining("www.holdfast: it only has options of health checks");
  }

  @Test
  void keepsLiveAddressesWithKeepLast() throws IOException {
    PlannedContents contents = read("{policy: keep-last}");
    PooledSet set = pooled(contents);
    Map<Rdata, Fact> facts = new HashMap<>();
    set.values().forEach(value -> facts.put(value, new Fact(Fact.Health.DOWN, 0, Fact.Drained.NO)));

    assertThat(Selection.of(set, facts, Optional.of(set.lastResort()), _ -> true))
        .contains(set.lastResort());
    assertThat(Selection.of(set, facts, Optional.empty(), _ -> true)).contains(set.whole());
  }

  @Test
  void deletesRecordSetWithFailClosed() throws IOException {
    PlannedContents contents = read("{policy: fail-closed}");
    assertThat(TestPools.select(pooled(contents), _ -> true, _ -> false)).isEmpty();
  }

  private PlannedContents read(String options) throws IOException {
    return readFile("www: {type: A, value: 192.0.2.9, %s, holdfast: %s}".formatted(POOL, options));
  }

  private PlannedContents readFile(String yaml) throws IOException {
    Path file = directory.resolve("eu.example.yaml");
    Files.writeString(file, yaml);
    return PlanDirectory.read(file);
  }

  private static PooledSet pooled(PlannedContents contents) {
    return contents.definition(OWNER).pooled().getFirst();
  }
}
