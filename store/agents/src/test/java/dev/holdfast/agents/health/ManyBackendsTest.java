package dev.holdfast.agents.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.management.OperatingSystemMXBean;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.JavaCommand;
import dev.holdfast.process.Program;
import dev.holdfast.testing.TestSize;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.HealthCheck.Options;
import dev.holdfast.wanted.HealthCheck.Protocol;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// One planner's checks of thousands of backends, which are web servers in another process, so that
/// the printed CPU time is that of the checks alone.
@Tag("long")
class ManyBackendsTest {

  private static final int BACKENDS = TestSize.choose(1_000, 10_000);

  /// A closed connection keeps its two ports for a minute, so one server could not serve them all.
  private static final int SERVERS = 20;

  /// With the usual timeout, some backend would always count as down on a busy machine.
  private static final Duration WAIT_LIMIT = Duration.ofMinutes(1);

  @Test
  void checksEachBackendOncePerInterval() throws IOException {
    try (ChildProcess servers =
            Program.of(JavaCommand.of(List.of(), WebServers.class, List.of()))
                .showErrors()
                .start();
        HealthChecks checks = new HealthChecks(HealthChecks.INTERVAL, WAIT_LIMIT)) {
      Set<HealthCheck> all = checks(ports(servers.output()));
      long start = System.nanoTime();
      checks.start(List.copyOf(all), _ -> "Backend");
      await().atMost(Duration.ofMinutes(2)).until(() -> areUp(checks, all));
      long earlier = requests(servers);
      long before = cpuTime();
      await()
          .atMost(Duration.ofMinutes(2))
          .pollInterval(Duration.ofMillis(500))
          .until(() -> requests(servers) >= earlier + BACKENDS);
      long millis = (cpuTime() - before) / 1_000_000;
      long total = requests(servers);

      System.gc();
      long heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() >> 20;
      System.out.printf(
          "%d checks: %d ms of CPU time, %d MiB of heap%n", total - earlier, millis, heap);
      // Counted from the start: a late check moves into the next interval, but adds none.
      Callable<Double> perInterval =
          () ->
              (double) requests(servers)
                  * HealthChecks.INTERVAL.toNanos()
                  / (System.nanoTime() - start);
      // A pause of this JVM lowers the rate, which then needs some intervals to recover.
      assertThat(
              await()
                  .pollDelay(Duration.ZERO)
                  .atMost(TestTimeouts.WAIT)
                  .until(perInterval, it -> it >= BACKENDS * 0.5))
          .isLessThanOrEqualTo(BACKENDS * 1.1);
      assertThat(areUp(checks, all)).isTrue();
    }
  }

  private static boolean areUp(HealthChecks checks, Set<HealthCheck> all) {
    return all.stream().allMatch(it -> checks.result(it).filter(own -> !own.isDown()).isPresent());
  }

  private static long requests(ChildProcess servers) throws IOException {
    servers.input().write('?');
    servers.input().flush();
    return Long.parseLong(servers.output().readLine());
  }

  private static long cpuTime() {
    return ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
        .getProcessCpuTime();
  }

  private static List<Integer> ports(BufferedReader out) throws IOException {
    List<Integer> ports = new ArrayList<>();
    while (ports.size() < SERVERS) {
      ports.add(Integer.parseInt(out.readLine()));
    }
    return ports;
  }

  private static Set<HealthCheck> checks(List<Integer> ports) {
    Set<HealthCheck> checks = new HashSet<>();
    for (int i = 0; i < BACKENDS; i++) {
      Options options = new Options(Protocol.HTTP, ports.get(i % SERVERS), "www.example", "/" + i);
      checks.add(new HealthCheck(InetAddress.ofLiteral("127.0.0.1"), options));
    }
    return checks;
  }

  /// Prints its ports, and then for each octet of input how many requests have come.
  static final class WebServers {

    private static final AtomicLong REQUESTS = new AtomicLong();

    private WebServers() {}

    public static void main(String... none) throws IOException {
      for (int i = 0; i < SERVERS; i++) {
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 1000);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", WebServers::answer);
        server.start();
        System.out.println(server.getAddress().getPort());
      }
      while (System.in.read() >= 0) {
        System.out.println(REQUESTS.get());
      }
    }

    private static void answer(HttpExchange exchange) throws IOException {
      REQUESTS.incrementAndGet();
      exchange.sendResponseHeaders(204, -1);
      exchange.close();
    }
  }
}
