package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.lab.FreePorts;
import dev.holdfast.lab.NameServer;
import dev.holdfast.server.RunningNode;
import dev.holdfast.server.TestCluster;
import dev.holdfast.server.TestNodeFile;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.testing.dns.SecondaryServer;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// Goal: all that a network of only IPv6 needs works there. It needs `named` on the PATH.
@Tag("thorough")
class Ipv6IT {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private static final int SECONDARY_PORT = FreePorts.next();

  @AutoClose private static TestCluster cluster;

  @TempDir Path directory;

  @BeforeAll
  static void startThreeNodes() {
    List<TestNodeFile.Member> members =
        Stream.of("a", "b", "c").map(id -> TestNodeFile.Member.onFreePorts(id, "[::1]")).toList();
    cluster = TestCluster.start(members.stream().map(it -> file(it.id(), members)).toList());
  }

  private static TestNodeFile file(String id, List<TestNodeFile.Member> members) {
    return TestNodeFile.of(id, members)
        .with("dns.transfer_to", "::1/128")
        .with("dns.local_updates", true)
        .with("dns.notify", "[::1]:" + SECONDARY_PORT);
  }

  /// The address of a node without its brackets: commands take both forms.
  private Cli done(String... arguments) {
    String server = cluster.grpcAddresses().get(1).replaceAll("[\\[\\]]", "");
    Cli run = Cli.run(Cli.with(arguments, "--server", server));
    assertThat(run.exitCode()).as("%s: %s", List.of(arguments), run).isZero();
    return run;
  }

  @Test
  void recordsGoToClientsSecondariesAndOtherServers() throws Exception {
    done("zone", "create", "six.test.", "--name-server", "ns1.six.test.");
    String primaries =
        "zone \"six.test\" { type secondary; file \"six\"; primaries { ::1 port %d; }; };"
            .formatted(dnsAddress(cluster.all().getFirst()).getPort());
    try (SecondaryServer bind =
        SecondaryServer.start(
            SecondaryServer.Kind.BIND, directory.resolve("secondary"), SECONDARY_PORT, primaries)) {
      InetSocketAddress behind = new InetSocketAddress("::1", bind.address().getPort());
      await()
          .atMost(TIMEOUT)
          .ignoreException(PortUnreachableException.class)
          .until(() -> answers(behind, "six.test.", Type.SOA));

      done("records", "put", "www.six.test.", "60", "AAAA", "2001:db8::1");
      for (RunningNode node : cluster.all()) {
        update(dnsAddress(node), "of-%s.six.test.".formatted(node.config().node()));
      }

      await().atMost(TIMEOUT).until(() -> answers(behind, "of-c.six.test.", Type.A));
      assertThat(answers(behind, "www.six.test.", Type.AAAA)).isTrue();
      assertThat(done("zone", "secondaries").out()).contains("[::1]:" + SECONDARY_PORT);
    }
  }

  @Test
  void zonesAreFollowedAndWrittenAtOtherServers() throws Exception {
    try (NameServer bind =
        NameServer.start(
            NameServer.Kind.BIND,
            directory,
            List.of("from.test.", "to.test."),
            "api A 192.0.2.1")) {
      String server = "[::1]:" + bind.address().getPort();
      String key = Files.writeString(directory.resolve("key"), NameServer.KEY).toString();
      CompletableFuture<Cli> follower =
          CompletableFuture.supplyAsync(
              () ->
                  done(
                      "zone",
                      "follow",
                      "from.test.",
                      "--from",
                      server,
                      "--tsig",
                      key,
                      "--notify",
                      "[::1]:" + FreePorts.next()),
              Executors.newVirtualThreadPerTaskExecutor());
      await().atMost(TIMEOUT).until(() -> done("zone", "list").out().contains(server));
      done("zone", "take-over", "from.test.", "--from", server, "--tsig", key);
      follower.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);

      done("zone", "create", "to.test.", "--name-server", "ns1.test.");
      done("records", "put", "api.to.test.", "60", "A", "192.0.2.7");
      done(
          "target",
          "adopt",
          "edge-6",
          "--dns-server",
          server,
          "--tsig-key",
          key,
          "--zone",
          "to.test.",
          "--yes");
      assertThat(
              resolver(new InetSocketAddress("::1", bind.address().getPort()))
                  .send(query("api.to.test.", Type.A))
                  .toString())
          .contains("192.0.2.7");
    }
  }

  private static InetSocketAddress dnsAddress(RunningNode node) {
    return new InetSocketAddress("::1", node.config().self().dns().port());
  }

  private static void update(InetSocketAddress node, String name) throws Exception {
    Update update = new Update(Name.fromConstantString("six.test."));
    update.add(Name.fromConstantString(name), Type.A, 60, "192.0.2.2");
    assertThat(resolver(node).send(update).getRcode()).isZero();
  }

  private static boolean answers(InetSocketAddress server, String name, int type) throws Exception {
    return !resolver(server).send(query(name, type)).getSection(Section.ANSWER).isEmpty();
  }

  private static Message query(String name, int type) {
    return Message.newQuery(Record.newRecord(Name.fromConstantString(name), type, DClass.IN));
  }

  private static SimpleResolver resolver(InetSocketAddress server) {
    SimpleResolver resolver = new SimpleResolver(server);
    resolver.setTimeout(TestTimeouts.WAIT);
    return resolver;
  }
}
