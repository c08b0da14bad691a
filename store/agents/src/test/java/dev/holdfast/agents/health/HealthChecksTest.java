package dev.holdfast.agents.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.dns.text.RdataText;
import dev.holdfast.lab.FreePorts;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import dev.holdfast.testing.LogLines;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.wanted.Capacity;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.HealthCheck.Options;
import dev.holdfast.wanted.HealthCheck.Protocol;
import dev.holdfast.wanted.HealthCheck.Schedule;
import dev.holdfast.wanted.ProbeOptions;
import dev.holdfast.wanted.ProbeOptions.CheckAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HealthChecksTest {

  private final HealthChecks checks = new HealthChecks(TestPools.OFTEN, TestTimeouts.WAIT);

  @AfterEach
  void close() {
    checks.close();
  }

  @Test
  void followsBackendDownAndUp() throws IOException {
    try (TestBackend backend = new TestBackend("127.0.0.1", 0)) {
      HealthCheck check = check(backend.port());
      assertThat(checks.result(check)).isEmpty();
      checks.start(List.of(check), _ -> "Backend");
      awaitDown(check, false);
      backend.answerWith(503);
      awaitDown(check, true);
      backend.answerWith(200);
      awaitDown(check, false);
    }
  }

  /// A short failure must not count twice.
  @Test
  void checksNewBackendAgainOnlyAfterHalfAnInterval() throws IOException {
    Duration interval = Duration.ofSeconds(2);
    try (TestBackend backend = new TestBackend("127.0.0.1", 0);
        HealthChecks slow = new HealthChecks(interval, interval)) {
      long start = System.nanoTime();
      slow.start(List.of(check(backend.port())), _ -> "Backend");
      await().atMost(Duration.ofMinutes(1)).until(() -> backend.requests().size() >= 2);
      assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(interval.dividedBy(2));
    }
  }

  @Test
  void takesSilentBackendAsDown() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.ofLiteral("127.0.0.1"));
        HealthChecks hasty = new HealthChecks(TestPools.OFTEN, Duration.ofMillis(100))) {
      HealthCheck check = check(silent.getLocalPort());
      hasty.start(List.of(check), _ -> "Backend");
      await().atMost(TestTimeouts.WAIT).until(() -> hasty.result(check).isPresent());
      assertThat(hasty.result(check).orElseThrow().isDown()).isTrue();
    }
  }

  @Test
  void waitsOnlyForTheTimeoutOfTheCheckItself() throws IOException {
    ProbeOptions hasty =
        new ProbeOptions(
            List.of(), "", List.of(), Optional.of(Duration.ofMillis(20)), false, List.of());
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.ofLiteral("127.0.0.1"))) {
      HealthCheck check = ProbeTest.with(check(silent.getLocalPort()), hasty);
      checks.start(List.of(check), _ -> "Backend");
      awaitDown(check, true);
      assertThat(checks.result(check).orElseThrow().problem()).isEqualTo("no answer within 20 ms");
    }
  }

  /// Nothing listens at the backend's own address.
  @Test
  void connectsToAnotherAddressOnlyWithinItsNetworks() throws IOException {
    try (TestBackend backend = new TestBackend("127.0.0.1", 0)) {
      Rdata own = RdataText.parse(RecordType.A, "127.0.1.1");
      Rdata target = RdataText.parse(RecordType.CNAME, "cdn.example.");
      Rdata other = RdataText.parse(RecordType.A, "127.0.0.1");
      Options options =
          check(backend.port())
              .options()
              .with(
                  ProbeOptions.NONE.withAddresses(
                      List.of(new CheckAddress(own, other), new CheckAddress(target, other))));
      List<HealthCheck> both = List.of(options.at(own), options.at(DomainName.of("cdn.example.")));
      checks.limitTo(List.of(Network.of("127.0.1.0/24")));
      checks.start(both, _ -> "Backend");

      awaitTrouble(checks, "2 backends are not checked");
      assertThat(checks.trouble().orElseThrow()).contains("at 127.0.0.1", "--check-networks");
      assertThat(backend.requests()).isEmpty();

      checks.limitTo(List.of(Network.of("127.0.0.0/24")));
      both.forEach(check -> awaitDown(check, false));
    }
  }

  @Test
  void hasNoResultForAFailureWhileItsMachineHasNoRoute() throws IOException {
    AtomicBoolean hasRoute = new AtomicBoolean();
    Probe probe = new Probe(() -> TrustedAuthorities.OF_JAVA, Map.of(), _ -> hasRoute.get());
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.ofLiteral("::1"));
        HealthChecks cutOff = new HealthChecks(TestPools.OFTEN, Duration.ofMillis(20), probe)) {
      Options options = TestPools.check(silent.getLocalPort(), "/", TestPools.OFTEN).options();
      HealthCheck check = new HealthCheck(silent.getInetAddress(), options);
      cutOff.start(List.of(check), _ -> "Backend");

      awaitTrouble(cutOff, "the planner's machine has no IPv6 route to ::1");
      assertThat(cutOff.result(check)).isEmpty();

      hasRoute.set(true);
      await().atMost(TestTimeouts.WAIT).until(() -> cutOff.result(check).isPresent());
      assertThat(cutOff.result(check).orElseThrow().isDown()).isTrue();
    }
  }

  private static void awaitTrouble(HealthChecks checks, String part) {
    await()
        .atMost(TestTimeouts.WAIT)
        .untilAsserted(() -> assertThat(checks.trouble().orElse("")).contains(part));
  }

  @Test
  void forgetsBackendThatIsNoLongerWatched() throws IOException {
    try (TestBackend backend = new TestBackend("127.0.0.1", 0)) {
      HealthCheck check = check(backend.port());
      checks.start(List.of(check), _ -> "Backend");
      awaitDown(check, false);
      checks.stop(check);
      assertThat(checks.result(check)).isEmpty();
    }
  }

  @Test
  void keepsLastWeightWhileBackendReportsNone() throws IOException {
    try (TestBackend backend = new TestBackend("127.0.0.1", 0)) {
      HealthCheck check = checkWithCapacity(backend.port());
      backend.answerWith("{\"free\": 40}");
      checks.start(List.of(check), _ -> "Backend");
      awaitDown(check, false);
      assertThat(weightIfUp(check)).contains(40);
      for (String unusable : List.of("{\"free\": -1}", "{}", "x".repeat(100_000))) {
        backend.answerWith(unusable);
        awaitRequests(backend);
        assertThat(weightIfUp(check)).contains(40);
      }
      backend.answerWith("{\"free\": 80}");
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(() -> assertThat(weightIfUp(check)).contains(80));
    }
  }

  /// The silent backends hold all sockets of their queue for longer than the test takes.
  @Test
  void findsAFailureWhileOtherChecksWaitForTheirTimeouts() throws IOException {
    try (TestBackend backend = new TestBackend("127.0.0.1", 0);
        ServerSocket silent = new ServerSocket(0, 50, InetAddress.ofLiteral("127.0.0.1"));
        HealthChecks few =
            new HealthChecks(
                TestPools.OFTEN, Duration.ofHours(1), new Probe(), 2, System::nanoTime)) {
      HealthCheck web = check(backend.port());
      few.start(List.of(web), _ -> "Backend");
      await().atMost(Duration.ofMinutes(1)).until(() -> few.result(web).isPresent());
      few.start(many(silent.getLocalPort(), 10), _ -> "Backend");
      try (Socket _ = silent.accept();
          Socket _ = silent.accept()) {
        backend.answerWith(503);

        await().atMost(Duration.ofMinutes(1)).until(() -> few.result(web).orElseThrow().isDown());
        silent.setSoTimeout(1);
        assertThatThrownBy(silent::accept).isInstanceOf(SocketTimeoutException.class);
      }
    }
  }

  @Test
  void logsAFailureButNotEachOfManyBackendsThatAreDownFromTheStart() throws IOException {
    try (TestBackend backend = new TestBackend("127.0.0.1", 0);
        LogLines log = LogLines.of(HealthChecks.class);
        HealthChecks patient = new HealthChecks(TestPools.OFTEN, Duration.ofMinutes(1))) {
      HealthCheck web = check(backend.port());
      List<HealthCheck> all =
          new ArrayList<>(many(FreePorts.next(), 5 * HealthChecks.MAX_LINES_PER_KIND));
      all.add(web);
      patient.start(all, _ -> "Backend");
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> all.stream().allMatch(it -> patient.result(it).isPresent()));

      backend.answerWith(503);

      await()
          .atMost(Duration.ofMinutes(1))
          .until(
              () -> log.lines().stream().anyMatch(it -> it.contains(web + " is down: status 503")));
      assertThat(log.lines()).hasSizeLessThan(all.size());
    }
  }

  @Test
  void doesNotCountATimeoutDuringItsOwnPause() throws IOException {
    AtomicLong nanos = new AtomicLong();
    LongSupplier leaping = () -> nanos.addAndGet(Duration.ofMinutes(1).toNanos());
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.ofLiteral("127.0.0.1"));
        HealthChecks paused =
            new HealthChecks(TestPools.OFTEN, Duration.ofMillis(10), new Probe(), 1, leaping)) {
      HealthCheck check = TestPools.check(silent.getLocalPort(), "/", TestPools.OFTEN);
      paused.start(List.of(check), _ -> "Backend");

      await()
          .atMost(TestTimeouts.WAIT)
          .until(() -> paused.trouble().isPresent() || paused.result(check).isPresent());

      assertThat(paused.result(check)).isEmpty();
    }
  }

  private Optional<Integer> weightIfUp(HealthCheck check) {
    return checks.result(check).filter(it -> !it.isDown()).map(HealthChecks.Result::weight);
  }

  private static List<HealthCheck> many(int port, int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> TestPools.check(port, "/" + i, Duration.ofSeconds(1)))
        .toList();
  }

  /// Two checks, each with a request for the weight: the first may have begun before.
  private static void awaitRequests(TestBackend backend) {
    int before = backend.requests().size();
    await().atMost(Duration.ofMinutes(1)).until(() -> backend.requests().size() >= before + 5);
  }

  private void awaitDown(HealthCheck check, boolean expected) {
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() ->
            assertThat(checks.result(check).map(HealthChecks.Result::isDown)).contains(expected));
  }

  private static HealthCheck check(int port) {
    return new HealthCheck(
        InetAddress.ofLiteral("127.0.0.1"),
        new Options(Protocol.HTTP, port, "www.example", "/_dns"));
  }

  private static HealthCheck checkWithCapacity(int port) {
    Capacity capacity = new Capacity(false, "www.example", port, "/load", "/free");
    return new HealthCheck(
        InetAddress.ofLiteral("127.0.0.1"),
        new Options(
            Protocol.HTTP, port, "www.example", "/", Schedule.STANDARD, Optional.of(capacity)));
  }
}
