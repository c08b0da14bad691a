package dev.holdfast.agents.enactor;

import static dev.holdfast.v1.GateVerdict.GATE_VERDICT_FAILED;
import static dev.holdfast.v1.GateVerdict.GATE_VERDICT_PASSED;
import static dev.holdfast.v1.GateVerdict.GATE_VERDICT_UNCLEAR;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.lab.FreePorts;
import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.Program;
import dev.holdfast.v1.GateAnswer;
import dev.holdfast.v1.GateKind;
import dev.holdfast.v1.GateVerdict;
import dev.holdfast.v1.RollOutPolicy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The verdicts on the answers of a real Prometheus, which scrapes only itself. It needs
/// `prometheus` on the PATH.
@Tag("thorough")
class PrometheusGateTest {
  private final String address = "127.0.0.1:" + FreePorts.next();

  @Test
  void aQueryPassesFailsOrIsUnclearAsTheManualStates(@TempDir Path directory) throws Exception {
    Files.writeString(
        directory.resolve("prometheus.yml"),
        """
        global: {scrape_interval: 200ms}
        scrape_configs: [{job_name: self, static_configs: [{targets: ['%s']}]}]
        """
            .formatted(address));
    Program server =
        Program.of(
                "prometheus",
                "--config.file=prometheus.yml",
                "--storage.tsdb.path=data",
                "--web.listen-address=" + address)
            .in(directory)
            .logTo(directory.resolve("log"));
    try (ChildProcess _ = server.start()) {
      await()
          .atMost(Duration.ofMinutes(2))
          .until(() ->
              ask("min(max_over_time(up[2m])) > bool 0.9").getVerdict() == GATE_VERDICT_PASSED);

      assertThat(ask("up{job=\"self\"} + 1 > bool 5").getVerdict()).isEqualTo(GATE_VERDICT_FAILED);
      assertThat(ask("1").getVerdict()).isEqualTo(GATE_VERDICT_PASSED);
      assertThat(ask("0").getVerdict()).isEqualTo(GATE_VERDICT_FAILED);
      assertThat(bounded("0")).isEqualTo(GATE_VERDICT_PASSED);
      assertThat(bounded("0.1")).isEqualTo(GATE_VERDICT_PASSED);
      assertThat(bounded("0.2")).isEqualTo(GATE_VERDICT_FAILED);
      assertThat(bounded("up - 2 or vector(0)")).isEqualTo(GATE_VERDICT_FAILED);
      assertThat(bounded("(up - up) / (up - up)")).isEqualTo(GATE_VERDICT_UNCLEAR);
      assertThat(ask("up > 5").getText()).isEqualTo("the query has no result");
      assertThat(ask("0 / 0").getText()).isEqualTo("a value is NaN");
      assertThat(ask("up[1m]").getVerdict()).isEqualTo(GATE_VERDICT_UNCLEAR);
      assertThat(ask("up >"))
          .returns(GATE_VERDICT_UNCLEAR, GateAnswer::getVerdict)
          .extracting(GateAnswer::getText)
          .asString()
          .startsWith("HTTP 400");
    }
    assertThat(ask("1").getVerdict()).isEqualTo(GATE_VERDICT_UNCLEAR);
  }

  private GateVerdict bounded(String query) throws InterruptedException {
    return ask(query, RollOutPolicy.newBuilder().setGateAtLeast(0).setGateAtMost(0.1)).getVerdict();
  }

  private GateAnswer ask(String query) throws InterruptedException {
    return ask(query, RollOutPolicy.newBuilder());
  }

  private GateAnswer ask(String query, RollOutPolicy.Builder policy) throws InterruptedException {
    try (GateProbe probe = new GateProbe(Duration.ofMinutes(1), Map.of())) {
      return probe.ask(
          policy
              .setGate(GateKind.GATE_KIND_PROMETHEUS)
              .setGateUrl("http://" + address)
              .setGateQuery(query)
              .build());
    }
  }
}
