package dev.holdfast.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.lab.NetworkLab;
import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.Program;
import dev.holdfast.server.TestNodeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: nodes answer at service addresses, behind NAT, and while their own names do not resolve.
/// Each test has a network of its own.
@Tag("thorough")
class AddressesEndToEnd {

  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final int CLIENT = 9;
  private static final List<String> FLOATING = List.of("10.77.0.53", "fd00::53");

  @TempDir Path directory;

  private NetworkLab lab;
  private final List<ChildProcess> nodes = new ArrayList<>();

  @BeforeEach
  void openNetwork() throws Exception {
    lab = NetworkLab.open();
    for (int host : List.of(1, 2, CLIENT)) {
      lab.add(host);
      run(host, "ip addr add fd00::%d/64 dev eth0 nodad".formatted(host));
    }
    Files.writeString(directory.resolve("hosts"), "");
  }

  @AfterEach
  void closeNetwork() {
    nodes.forEach(ChildProcess::kill);
    lab.close();
  }

  /// Node 2 is reached at an address and ports that a router translates, and cannot reach that
  /// address itself.
  @Test
  void aFloatingAddressMovesBetweenANodeWithAListAndANodeBehindNat() throws Exception {
    lab.add(3);
    run(
        3,
        "echo 1 >/proc/sys/net/ipv4/ip_forward; nft 'add table ip nat; add chain ip nat in { type nat hook prerouting priority -100; }; add chain ip nat out { type nat hook postrouting priority 100; };"
            + " add rule ip nat in ip saddr 10.77.0.2 drop; add rule ip nat in tcp dport 7101 dnat to 10.77.0.2:8101; add rule ip nat in tcp dport 7201 dnat to 10.77.0.2:8201; add rule ip nat out masquerade'");
    List<TestNodeFile.Member> members = List.of(member(1, "10.77.0.1"), member(2, "10.77.0.3"));
    start(
        1,
        members,
        Map.of(
            "dns",
            "10.77.0.1:53, 10.77.0.53:53, [fd00::53]:53",
            "grpc",
            "10.77.0.1:7201, [fd00::1]:7201",
            "http",
            "10.77.0.1:7301, [fd00::1]:7301"));
    start(
        2,
        members,
        Map.of(
            "dns",
            "0.0.0.0:53, [::]:53, 0.0.0.0:54",
            "raft",
            "127.0.0.1:8101, 10.77.0.2:8101",
            "grpc",
            "0.0.0.0:8201",
            "http",
            "0.0.0.0:8301"));
    holdfast("zone create eu.example. --name-server ns1.example.net. --server '[fd00::1]:7201'");
    eventually(() -> holdfast("cluster transfer n2 --server 10.77.0.3:7201"));
    eventually(() ->
        assertThat(holdfast("status --server '[fd00::1]:7201'"))
            .containsOnlyOnce("10.77.0.1:53")
            .contains("DNS is healthy")
            .doesNotContain("Read locally"));
    eventually(() -> run(2, update("127.0.0.53")));
    eventually(() -> run(CLIENT, "curl -sf --noproxy '*' 'http://[fd00::1]:7301/readyz'"));

    for (int host : List.of(1, 2, 1)) {
      // The kernel would not choose these addresses as the source of a response.
      run(
          host,
          "ip addr add 10.77.0.53/24 dev eth0 && ip addr add fd00::53/64 dev eth0 nodad preferred_lft 0");
      run(CLIENT, "ip neigh flush all");
      for (String address : FLOATING) {
        for (String transport : List.of("+notcp", "+tcp")) {
          answers(
              address + " +nsid www.eu.example. " + transport,
              "192.0.2.1",
              "(\"n%d\")".formatted(host));
        }
        // The response to an update is sent by another thread.
        assertThat(run(CLIENT, update(address) + " || true")).contains("REFUSED");
      }
      if (host == 2) {
        answers("10.77.0.53 -p 54 www.eu.example.", "192.0.2.1");
      }
      run(host, "ip addr del 10.77.0.53/24 dev eth0 && ip addr del fd00::53/64 dev eth0");
    }
  }

  @Test
  void aNodeWaitsForItsNameAndRestartsWithoutIt() throws Exception {
    List<TestNodeFile.Member> members = List.of(member(1, "one.test"), member(2, "two.test"));
    start(1, members, Map.of());
    eventually(() ->
        assertThat(directory.resolve("n1.log"))
            .content()
            .contains("waits until its name one.test resolves"));
    Files.writeString(directory.resolve("hosts"), "10.77.0.1 one.test\n10.77.0.2 two.test\n");
    start(2, members, Map.of());
    holdfast("zone create eu.example. --name-server ns1.example.net. --server 10.77.0.1:7201");
    answers("10.77.0.1 eu.example. NS", "ns1.example.net.");

    nodes.forEach(ChildProcess::kill);
    Files.writeString(directory.resolve("hosts"), "");
    start(1, members, Map.of());

    answers("10.77.0.1 eu.example. NS", "ns1.example.net.");
  }

  private static TestNodeFile.Member member(int number, String host) {
    return new TestNodeFile.Member("n" + number, host, 7101, 7201, 53, 7301);
  }

  private static String update(String server) {
    return "printf 'server %s\\nzone eu.example.\\nadd www.eu.example. 60 A 192.0.2.1\\nsend\\n' | nsupdate"
        .formatted(server);
  }

  private void start(int number, List<TestNodeFile.Member> members, Map<String, String> listen)
      throws IOException {
    String id = "n" + number;
    TestNodeFile file = TestNodeFile.of(id, members).with("dns.local_updates", true);
    for (Map.Entry<String, String> port : listen.entrySet()) {
      file = file.with("listen." + port.getKey(), port.getValue());
    }
    file.write(directory);
    nodes.add(
        at(number, "exec \"$HOLDFAST\" node --config %s.yaml".formatted(id))
            .logTo(directory.resolve(id + ".log"))
            .start());
  }

  private Program at(int host, String script) {
    return Program.of(lab.at(host, List.of("sh", "-c", script)))
        .in(directory)
        .withVariables(
            Map.of(
                "HOLDFAST",
                Distribution.LAUNCHER.toString(),
                "HOLDFAST_JAVA_OPTIONS",
                "-XX:TieredStopAtLevel=1 -Djdk.net.hosts.file=hosts"));
  }

  private String run(int host, String script) throws Exception {
    Program.Result result = at(host, script).run();
    assertThat(result.exitCode()).as("%s: %s", script, result.output()).isZero();
    return result.output();
  }

  private String holdfast(String arguments) throws Exception {
    return run(CLIENT, "\"$HOLDFAST\" %s --timeout 3m".formatted(arguments));
  }

  private void answers(String query, String... texts) {
    eventually(() -> assertThat(run(CLIENT, "dig +tries=1 @" + query)).contains(texts));
  }

  private static void eventually(ThrowingRunnable check) {
    await()
        .atMost(TIMEOUT)
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(check);
  }
}
