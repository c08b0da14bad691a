package dev.holdfast.agents.planner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.agents.health.HealthChecks;
import dev.holdfast.agents.health.PoolHealth;
import dev.holdfast.agents.health.ReportedHealth;
import dev.holdfast.agents.health.TestBackend;
import dev.holdfast.agents.planfile.PlanDirectory;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.TestCluster;
import dev.holdfast.testing.LogLines;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Backends with invalid answers.
class BadBackendsTest {

  private static final long GIBIBYTE = 1L << 30;

  @TempDir Path directory;

  /// Only the silent backend has a short timeout. On a busy machine, it would hide the other
  /// causes.
  @ParameterizedTest
  @CsvSource({
    "60000, 1: moved: .* is down: status 302 .*; redirects are not followed",
    "500, 2: silent: .* is down: no answer within 500 ms",
    "60000, 3: endless: .* keeps its weight: the answer is longer than 65536 bytes"
  })
  void logsFileRecordAndCause(int timeoutMillis, String message) throws IOException {
    InetAddress loopback = InetAddress.ofLiteral("127.0.0.1");
    try (TestBackend redirecting = new TestBackend("127.0.0.1", 0);
        ServerSocket silent = new ServerSocket(0, 50, loopback);
        ServerSocket endless = new ServerSocket(0, 50, loopback);
        LogLines log = LogLines.of(HealthChecks.class);
        HoldfastClient client = TestCluster.shared().client("bad-backends");
        PoolHealth health =
            new ReportedHealth(
                new HealthChecks(Duration.ofMillis(50), Duration.ofMillis(timeoutMillis)),
                client,
                "bad-backends")) {
      redirecting.answerWith(302);
      Thread.ofVirtual().start(() -> answerWithGibibyte(endless));
      Path file = directory.resolve("eu.example.yaml");
      Files.writeString(
          file,
          record("moved", redirecting.port(), "")
              + record("silent", silent.getLocalPort(), "")
              + record("endless", endless.getLocalPort(), "capacity: {pointer: /free}"));
      PlannedContents contents = PlanDirectory.read(file);
      SortedMap<DomainName, List<PoolHealth.Checked>> all = new TreeMap<>();
      contents
          .pooled()
          .forEach(it ->
              all.put(it.owner(), List.of(new PoolHealth.Checked(it.source(), it.definition()))));
      health.check(SortedTable.copyOf(all));
      health.exchange();

      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(() ->
              assertThat(log.lines())
                  .anyMatch(line -> line.matches(".*/eu.example.yaml:" + message)));
    }
  }

  private static String record(String name, int port, String options) {
    return """
    %s: {type: A, value: 127.0.0.1, dynamic: {pools: {a: {values: [{value: 127.0.0.1}]}}, rules: [{pool: a}]}, octodns: {healthcheck: {protocol: HTTP, port: %d}}, holdfast: {%s}}
    """
        .formatted(name, port, options);
  }

  private static void answerWithGibibyte(ServerSocket server) {
    byte[] block = new byte[1 << 16];
    while (!server.isClosed()) {
      try (Socket client = server.accept()) {
        client
            .getOutputStream()
            .write("HTTP/1.1 200 OK\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        for (long sent = 0; sent < GIBIBYTE; sent += block.length) {
          client.getOutputStream().write(block);
        }
      } catch (IOException _) {
        // The planner has closed the connection, or the test is over.
      }
    }
  }
}
