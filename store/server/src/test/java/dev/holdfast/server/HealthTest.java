package dev.holdfast.server;

import static dev.holdfast.server.Planner.address;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.replica.NotLeaderException;
import dev.holdfast.v1.StatusRequest;
import dev.holdfast.v1.StatusResponse;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Goal: a node reports its health and readiness, and DNS answers without a leader for exactly the
/// configured time.
@Tag("thorough")
class HealthTest {

  private static final Duration MAX_AGE = Duration.ofSeconds(60);

  @RegisterExtension
  private final OneNode one =
      new OneNode(file -> file.with("dns.max_age", MAX_AGE).with("dns.start_wait", "60s"));

  private ServingStatus health(String service) {
    return HealthGrpc.newBlockingStub(one.node().channel())
        .check(HealthCheckRequest.newBuilder().setService(service).build())
        .getStatus();
  }

  private void awaitReady() {
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> one.node().get("/readyz").statusCode() == 200);
  }

  @Test
  void aNodeThatHasCaughtUpIsReadyAndHealthy() {
    awaitReady();

    assertThat(one.node().get("/readyz").body()).isEqualTo("ready\n");
    assertThat(health("")).isEqualTo(ServingStatus.SERVING);
    assertThat(health("linearizable")).isEqualTo(ServingStatus.SERVING);
  }

  @Test
  void aNodeWithoutALeaderIsAliveButNotReady() {
    awaitReady();
    one.replica().loseTheLeader(Duration.ofSeconds(5));

    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> one.node().get("/readyz").statusCode() == 503);

    assertThat(one.node().get("/readyz").body()).startsWith("not ready: no leader is known");
    assertThat(one.node().get("/livez").statusCode()).isEqualTo(200);
    assertThat(health("")).isEqualTo(ServingStatus.SERVING);
    assertThat(health("linearizable")).isEqualTo(ServingStatus.NOT_SERVING);
  }

  @Test
  void aNodeIsNotReadyBeforeItHasCaughtUp() {
    awaitReady();
    one.replica().loseTheLeader(Duration.ofSeconds(5));
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> one.node().get("/readyz").statusCode() == 503);
    one.replica().failConfirmations(new NotLeaderException("not yet"));
    one.replica().lead();

    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> one.node().get("/readyz").body().contains("has not caught up"));
  }

  @Test
  void dnsAnswersWithoutALeaderUntilTheConfiguredAge() {
    one.planner().importZone(address("api.example.", "192.0.2.1"));
    awaitReady();
    one.replica().loseTheLeader(MAX_AGE.minusSeconds(1));
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> one.node().get("/readyz").statusCode() == 503);
    assertThat(one.node().dig().values("api.example.", "A")).containsExactly("192.0.2.1");
    assertThat(one.node().get("/readyz/dns").statusCode()).isEqualTo(200);

    one.replica().loseTheLeader(MAX_AGE.plusSeconds(1));

    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> one.node().get("/readyz").body().contains("DNS answers SERVFAIL"));
    assertThat(one.node().dig().ask("api.example.", "A").rcode()).isEqualTo("SERVFAIL");
    assertThat(one.node().dig().ask("none.example.", "A").rcode()).isEqualTo("SERVFAIL");
    assertThat(one.node().get("/readyz/dns").statusCode()).isEqualTo(503);
  }

  @Test
  void aMissingPageListsTheExistingOnes() {
    HttpResponse<String> page = one.node().get("/missing");

    assertThat(page.statusCode()).isEqualTo(404);
    assertThat(page.body())
        .isEqualTo(
            "There are only /console, /holdfast.v1.*, /livez, /metrics, /readyz, /readyz/dns\n");
  }

  @Test
  void pagesAreReadOnly() {
    assertThat(one.node().request("POST", "/livez").statusCode()).isEqualTo(405);
    assertThat(one.node().request("HEAD", "/livez").statusCode()).isEqualTo(200);
  }

  @Test
  void statusAndMetricsShowAStoreWhoseTimeIsAhead() {
    one.replica().clock().reached(Instant.now().plus(Duration.ofDays(1)));

    StatusResponse status = one.node().cluster().status(StatusRequest.getDefaultInstance());

    assertThat(status.getClockWarning()).contains("the store's time is 86399 s ahead of");
    assertThat(status.getClockOffset().getSeconds()).isZero();
    assertThat(one.node().get("/metrics").body())
        .contains("holdfast_store_clock_ahead_seconds 86399.");
  }
}
