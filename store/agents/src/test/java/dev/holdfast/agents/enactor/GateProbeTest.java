package dev.holdfast.agents.enactor;

import static dev.holdfast.v1.GateVerdict.GATE_VERDICT_FAILED;
import static dev.holdfast.v1.GateVerdict.GATE_VERDICT_PASSED;
import static dev.holdfast.v1.GateVerdict.GATE_VERDICT_UNCLEAR;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.holdfast.v1.GateAnswer;
import dev.holdfast.v1.GateKind;
import dev.holdfast.v1.GateVerdict;
import dev.holdfast.v1.RollOutPolicy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The results on the answers of a real HTTP server.
class GateProbeTest {

  private final List<String> asked = new CopyOnWriteArrayList<>();
  private final GateProbe probe = new GateProbe(Duration.ofMinutes(1), Map.of());
  private final List<String> credentials = new CopyOnWriteArrayList<>();
  private HttpServer server;
  private volatile int status;
  private volatile String body = "";
  private volatile boolean stalls;

  @BeforeEach
  void startServer() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          asked.add(exchange.getRequestURI().toString());
          credentials.add(String.valueOf(exchange.getRequestHeaders().getFirst("Authorization")));
          exchange.getResponseHeaders().add("Location", "/elsewhere");
          exchange.sendResponseHeaders(status, 0);
          exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
          exchange.getResponseBody().flush();
          if (!stalls) {
            exchange.close();
          }
        });
    server.start();
  }

  @AfterEach
  void stopServer() {
    probe.close();
    server.stop(0);
  }

  private RollOutPolicy.Builder gate(GateKind kind) {
    return RollOutPolicy.newBuilder()
        .setGate(kind)
        .setGateUrl("http://127.0.0.1:%d/gate".formatted(server.getAddress().getPort()));
  }

  private GateAnswer ofUrl(int code, String text) throws InterruptedException {
    status = code;
    body = text;
    return probe.ask(gate(GateKind.GATE_KIND_HTTP).build());
  }

  private GateVerdict ofQuery(int code, String result) throws InterruptedException {
    status = code;
    body = "{\"status\": \"success\", \"data\": {\"result\": %s}}".formatted(result);
    return probe
        .ask(gate(GateKind.GATE_KIND_PROMETHEUS).setGateQuery("a > bool 1").build())
        .getVerdict();
  }

  @Test
  void theStatusOfAUrlDecidesAndNoRedirectIsFollowed() throws Exception {
    assertThat(ofUrl(200, "down").getVerdict()).isEqualTo(GATE_VERDICT_PASSED);
    assertThat(ofUrl(404, "").getVerdict()).isEqualTo(GATE_VERDICT_FAILED);
    assertThat(ofUrl(503, "ok").getVerdict()).isEqualTo(GATE_VERDICT_FAILED);
    assertThat(ofUrl(302, "").getVerdict()).isEqualTo(GATE_VERDICT_UNCLEAR);
    assertThat(asked).containsOnly("/gate");
  }

  @Test
  void anAnswerIsOneShortLineAndIsBoundedInTime() throws Exception {
    stalls = true;
    assertThat(ofUrl(500, "a\n\u001b[2J" + "x".repeat(1_000)).getText())
        .startsWith("HTTP 500: a  [2Jx")
        .hasSize(210);
    body = "";
    try (GateProbe hasty = new GateProbe(Duration.ofMillis(100), Map.of())) {
      assertThat(hasty.ask(gate(GateKind.GATE_KIND_HTTP).build()).getVerdict())
          .isEqualTo(GATE_VERDICT_UNCLEAR);
    }
  }

  @Test
  void aPartialResultHoldsTheStage() throws Exception {
    status = 200;
    for (String mark : List.of("\"warnings\": [\"remote_read: 404\"]", "\"isPartial\": true")) {
      body = "{%s, \"data\": {\"result\": [1, \"1\"]}}".formatted(mark);
      assertThat(
              probe
                  .ask(gate(GateKind.GATE_KIND_PROMETHEUS).setGateQuery("up").build())
                  .getVerdict())
          .isEqualTo(GATE_VERDICT_UNCLEAR);
    }
  }

  @Test
  void aTokenGoesOnlyToItsGateAndIsNeverShown(@TempDir Path directory) throws Exception {
    RollOutPolicy own = gate(GateKind.GATE_KIND_HTTP).build();
    Path file = Files.writeString(directory.resolve("token"), "secret\r\n");
    try (GateProbe sending =
        new GateProbe(Duration.ofMinutes(1), Map.of(own.getGateUrl() + "/", file))) {
      status = 200;
      body = "you have sent secret";
      assertThat(sending.ask(own).getText()).isEqualTo("HTTP 200");
      sending.ask(own.toBuilder().setGateUrl(own.getGateUrl() + "/other").build());
      status = 401;
      Files.writeString(file, "renewed");
      assertThat(sending.ask(own).getVerdict()).isEqualTo(GATE_VERDICT_UNCLEAR);
    }
    assertThat(credentials).containsExactly("Bearer secret", "null", "Bearer renewed");
  }

  @Test
  void aQueryFailsByAZeroAndIsUnclearWithoutData() throws Exception {
    String one = "{\"value\": [1, \"1\"]}";
    assertThat(ofQuery(200, "[%s, %s]".formatted(one, one))).isEqualTo(GATE_VERDICT_PASSED);
    assertThat(ofQuery(200, "[1, \"+Inf\"]")).isEqualTo(GATE_VERDICT_PASSED);
    assertThat(ofQuery(200, "[%s, {\"value\": [1, \"0\"]}]".formatted(one)))
        .isEqualTo(GATE_VERDICT_FAILED);
    String large = "[" + (one + ",").repeat(GateProbe.MAX_BYTES / one.length()) + one + "]";
    for (String result : List.of("[]", "[1, \"NaN\"]", "[{\"values\": []}]", "7", "[", large)) {
      assertThat(ofQuery(200, result)).isEqualTo(GATE_VERDICT_UNCLEAR);
    }
    assertThat(ofQuery(503, "[1, \"0\"]")).isEqualTo(GATE_VERDICT_UNCLEAR);
    assertThat(asked).containsOnly("/gate/api/v1/query?query=a+%3E+bool+1");
  }
}
