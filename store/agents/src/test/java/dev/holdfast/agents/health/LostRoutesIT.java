package dev.holdfast.agents.health;

import static dev.holdfast.agents.health.TestPools.OFTEN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.lab.NetworkLab;
import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.JavaCommand;
import dev.holdfast.process.Program;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.HealthCheck.Options;
import dev.holdfast.wanted.HealthCheck.Protocol;
import dev.holdfast.wanted.HealthCheck.Schedule;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: with the errors of a real kernel, a dead site is voted down and a planner's own fault is
/// no vote.
///
/// The checks run in one network namespace, and a second one is the router that has the addresses
/// of all sites.
@Tag("thorough")
class LostRoutesIT {

  private static final int PLANNER = 1;
  private static final int ROUTER = 2;
  private static final String REACHED = "= up";
  private static final String LOST = "the planner has lost its route";
  private static final String NO_VOTE = "no vote";

  @TempDir Path directory;

  private NetworkLab lab;
  private ChildProcess planner;

  /// Reads addresses, starts the check of each new one, and prints its present result.
  static final class Checker {
    private Checker() {}

    public static void main(String[] arguments) {
      HealthChecks checks = new HealthChecks(OFTEN, TestTimeouts.WAIT);
      Schedule schedule = new Schedule(Optional.empty(), 1, 1);
      Options options = new Options(Protocol.TCP, 80, "", "", schedule, Optional.empty());
      new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII))
          .lines()
          .forEach(line -> {
            String address = line.replace("start ", "");
            HealthCheck check = new HealthCheck(InetAddress.ofLiteral(address), options);
            if (!address.equals(line)) {
              checks.start(List.of(check), _ -> "Backend");
            }
            String result =
                checks
                    .result(check)
                    .map(it -> it.isDown() ? it.problem() : "up")
                    .orElseGet(() -> NO_VOTE + ": " + checks.trouble().orElse(""));
            System.out.println("= " + result);
          });
    }
  }

  /// Accepts connections at all addresses of the router.
  static final class Sites {
    private Sites() {}

    public static void main(String[] arguments) throws IOException {
      try (ServerSocket server = new ServerSocket(80)) {
        while (true) {
          server.accept().close();
        }
      }
    }
  }

  private ChildProcess start(int host, Class<?> main) throws IOException {
    List<String> java =
        JavaCommand.of(List.of("-Xmx64m", "-XX:TieredStopAtLevel=1"), main, List.of());
    return lab.start(host, java, directory.resolve("errors-" + host));
  }

  @BeforeEach
  void connect() throws Exception {
    lab = NetworkLab.open();
    start(ROUTER, Sites.class);
    planner = start(PLANNER, Checker.class);
    run(
        ROUTER,
        "ip address add 10.1.0.5/32 dev lo; ip address add 10.2.0.5/32 dev lo",
        "ip address add fd77::2/64 dev eth0 nodad; ip address add fd01::5/128 dev lo nodad");
    run(
        PLANNER,
        "ip address add fd77::1/64 dev eth0 nodad; ip route add fd01::/64 via fd77::2",
        "ip route add 10.1.0.0/16 via 10.77.0.2; ip route add 10.2.0.0/16 via 10.77.0.2");
    for (String site : List.of("10.1.0.5", "10.2.0.5", "fd01::5")) {
      ask("start " + site);
      awaitResult(site, REACHED);
    }
  }

  @AfterEach
  void close() {
    lab.close();
  }

  @Test
  void aWithdrawnRouteCountsOnlyWhileThePlannerReachesAnotherSite() throws Exception {
    ask("start 10.3.0.5");
    awaitResult("10.3.0.5", "has no IPv4 route to 10.3.0.5");

    for (String withdrawal :
        List.of("del", "replace unreachable", "replace prohibit", "replace blackhole")) {
      run(PLANNER, "ip route %1$s 10.1.0.0/16; ip route %1$s fd01::/64".formatted(withdrawal));
      awaitResult("10.1.0.5", LOST);
      awaitResult("fd01::5", LOST);
      run(PLANNER, "ip route replace 10.1.0.0/16 via 10.77.0.2");
      run(PLANNER, "ip route replace fd01::/64 via fd77::2");
      awaitResult("10.1.0.5", REACHED);
      awaitResult("fd01::5", REACHED);
    }
    assertThat(ask("10.3.0.5")).contains(NO_VOTE);

    run(PLANNER, "ip link set eth0 down");
    awaitResult("10.1.0.5", "4 backends are not checked");
  }

  @Test
  void aRoutersProhibitionCountsButALackOfLocalPortsDoesNot() throws Exception {
    run(PLANNER, "ip route add fd03::/64 via fd77::2");
    run(ROUTER, "ip address add fd03::5/128 dev lo nodad");
    lab.filter(ROUTER, List.of("ip6 daddr fd03::5 reject with icmpv6 admin-prohibited"));
    ask("start fd03::5");
    awaitResult("fd03::5", "the network prohibits the connection");

    run(PLANNER, "echo 1-65535 >/proc/sys/net/ipv4/ip_local_reserved_ports");
    awaitResult("10.1.0.5", NO_VOTE);
    awaitResult("fd01::5", NO_VOTE);
  }

  private void run(int host, String... commands) throws IOException, InterruptedException {
    Program.of(lab.at(host, List.of("sh", "-ec", String.join("; ", commands)))).output();
  }

  private String ask(String line) throws IOException {
    planner.input().write(line + "\n");
    planner.input().flush();
    return planner.output().lines().filter(it -> it.startsWith("= ")).findFirst().orElseThrow();
  }

  private void awaitResult(String address, String part) {
    await().atMost(TestTimeouts.WAIT).untilAsserted(() -> assertThat(ask(address)).contains(part));
  }
}
