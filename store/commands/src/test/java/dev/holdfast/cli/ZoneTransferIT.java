package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.agents.outside.TsigKey;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.lab.FreePorts;
import dev.holdfast.lab.NameServer;
import dev.holdfast.server.config.HostPort;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.FreezeRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// Zones taken from a running BIND. It needs `named` on the PATH.
@Tag("thorough")
class ZoneTransferIT {

  private static final String ZONE = "moving.test.";
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @TempDir Path directory;

  private NameServer bind;
  private Path key;

  @BeforeEach
  void start() throws Exception {
    bind =
        NameServer.start(
            NameServer.Kind.BIND,
            directory,
            List.of(ZONE, "second.test.", "third.test.", "refused.test."),
            "api A 192.0.2.1\nalias CNAME api\ndown A 192.0.2.2");
    key = Files.writeString(directory.resolve("transfer.key"), NameServer.KEY);
  }

  @AfterEach
  void stop() {
    bind.close();
  }

  private String[] from(String... arguments) {
    return Cli.with(
        arguments, "--from", "127.0.0.1:" + bind.address().getPort(), "--tsig", key.toString());
  }

  @Test
  void importsZonesFromARunningPrimary() throws Exception {
    Cli shown = SharedNode.done(from("zone", "import", ZONE, "--dry-run"));
    assertThat(shown.out()).contains("Zone moving.test. would be new, with 4 names.");

    Cli imported = SharedNode.done(from("zone", "import", ZONE, "third.test"));

    assertThat(imported.out()).contains("Zone moving.test. is live", "Zone third.test. is live");
    assertThat(SharedNode.done("records", "get", "api." + ZONE).out()).contains("192.0.2.1");
    assertThat(SharedNode.done(from("zone", "import", ZONE, "--dry-run")).out())
        .contains("Zone moving.test. would not change.");
  }

  @Test
  void followsAPrimaryUntilTheZoneIsTakenOver() throws Exception {
    String notify = "127.0.0.1:" + FreePorts.next();
    CompletableFuture<Cli> follower =
        CompletableFuture.supplyAsync(
            () -> SharedNode.run(from("zone", "follow", "second.test.", "--notify", notify)),
            Executors.newVirtualThreadPerTaskExecutor());
    await().atMost(TIMEOUT).until(() -> listed().contains("follows 127.0.0.1:"));
    Cli refused = SharedNode.run("records", "put", "x.second.test.", "60", "A", "192.0.2.9");

    update("delete", "down.second.test.");
    update("add", "new.second.test.");
    sendNotify(notify);
    await().atMost(TIMEOUT).until(() -> values("new.second.test.").contains("192.0.2.7"));
    Cli takenOver = SharedNode.done(from("zone", "take-over", "second.test."));

    assertThat(refused.exitCode()).isEqualTo(1);
    assertThat(refused.err()).contains("'holdfast zone take-over second.test.' ends this");
    assertThat(values("down.second.test.")).doesNotContain("192.0.2.2");
    assertThat(takenOver.out()).contains("Zone second.test. is taken over with serial 3.");
    assertThat(follower.get(60, TimeUnit.SECONDS).exitCode()).isZero();
    SharedNode.done("records", "put", "x.second.test.", "60", "A", "192.0.2.9");
    assertThat(SharedNode.run(from("zone", "follow", "second.test.")).err())
        .contains("To replace it by the zone of the primary, add --replace.");
  }

  @Test
  void failOnWarningsEndsAFollowerBeforeACopyWithAWarning() throws Exception {
    Update update = new Update(Name.fromConstantString("refused.test."));
    update.add(Name.fromConstantString("typo.refused.test."), Type.TXT, 60, "\" space\"");
    send(update);

    Cli follower = SharedNode.run(from("zone", "follow", "refused.test.", "--fail-on-warnings"));

    assertThat(follower.exitCode()).isOne();
    assertThat(follower.err()).contains("fail-on-warnings");
    assertThat(listed()).doesNotContain("refused.test.");
  }

  @Test
  void neverEndsAnOperatorsFreezeWhateverItsReason() {
    SharedNode.done("zone", "create", "unfollowed.test.", "--name-server", "ns1.example.");
    SharedNode.done(
        "freeze", "--zone", "unfollowed.test.", "--reason", followerReason("unfollowed.test."));

    Cli follower = SharedNode.run(from("zone", "follow", "unfollowed.test."));

    assertThat(follower.exitCode()).isEqualTo(1);
    assertThat(follower.err()).contains("frozen");
    SharedNode.done("unfreeze", "--zone", "unfollowed.test.", "--reason", "the test is over");
  }

  private static String followerReason(String zone) {
    return "follows 127.0.0.1:1; 'holdfast zone take-over %s' ends this".formatted(zone);
  }

  @Test
  void leavesAZoneAloneThatWasTakenOverBeforeTheFirstTransfer() throws Exception {
    SharedNode.done(from("zone", "import", "third.test."));
    // Followers of earlier releases state no purpose.
    try (HoldfastClient client = SharedNode.cluster().client("ada")) {
      FreezeRequest.Builder freeze = FreezeRequest.newBuilder().setZone("third.test.");
      freeze.getHeaderBuilder().setReason(followerReason("third.test."));
      client.freezes().freeze(freeze.build());
    }
    String primary = "127.0.0.1:" + bind.address().getPort();
    CompletableFuture<Cli> follower =
        CompletableFuture.supplyAsync(
            // Without the key BIND answers the query for the SOA and refuses the transfer.
            () -> SharedNode.run("zone", "follow", "third.test.", "--from", primary),
            Executors.newVirtualThreadPerTaskExecutor());
    await()
        .atMost(TIMEOUT)
        .until(() ->
            Files.readString(directory.resolve("log")).contains("'third.test/AXFR/IN' denied"));

    SharedNode.done("zone", "take-over", "third.test.", "--unchecked");

    assertThat(follower.get(60, TimeUnit.SECONDS).exitCode()).isZero();
  }

  private static String listed() {
    return SharedNode.done("zone", "list").out();
  }

  private static String values(String name) {
    return SharedNode.run("records", "get", name).out();
  }

  private void update(String action, String name) throws IOException {
    Update update = new Update(Name.fromConstantString("second.test."));
    Name owner = Name.fromConstantString(name);
    if (action.equals("add")) {
      update.add(owner, Type.A, 60, "192.0.2.7");
    } else {
      update.delete(owner);
    }
    send(update);
  }

  private void send(Update update) throws IOException {
    SimpleResolver resolver = new SimpleResolver(bind.address());
    resolver.setTimeout(TestTimeouts.WAIT);
    resolver.setTCP(true);
    resolver.setTSIGKey(TsigKey.read(key).tsig());
    assertThat(resolver.send(update).getRcode()).isZero();
  }

  private static void sendNotify(String address) throws IOException {
    Message notify =
        Message.newQuery(
            Record.newRecord(Name.fromConstantString("second.test."), Type.SOA, DClass.IN));
    notify.getHeader().setOpcode(Opcode.NOTIFY);
    SimpleResolver resolver = new SimpleResolver(HostPort.parse(address).toSocketAddress());
    resolver.setTimeout(TestTimeouts.WAIT);
    assertThat(resolver.send(notify).getHeader().getOpcode()).isEqualTo(Opcode.NOTIFY);
  }

  @Test
  void namesTheCauseIfThePrimaryRefuses() throws Exception {
    Files.writeString(key, NameServer.KEY.replace("\"holdfast\"", "\"other\""));

    Cli refused = SharedNode.run(from("zone", "import", ZONE));
    Cli notFollowed = SharedNode.run(from("zone", "follow", "refused.test."));
    Cli withoutServer = SharedNode.run("zone", "import", ZONE, "--tsig", key.toString());

    assertThat(refused.exitCode()).isEqualTo(1);
    assertThat(refused.err()).contains("the server does not have the key other. Add it there.");
    assertThat(notFollowed.err()).startsWith("Zone refused.test. at 127.0.0.1:");
    assertThat(notFollowed.exitCode()).isEqualTo(1);
    assertThat(withoutServer.exitCode()).isEqualTo(2);
    assertThat(withoutServer.err()).contains("--tsig needs --from.");
  }

  @Test
  void refusesOptionsThatDoNotApplyToTransfers() {
    Cli origin = SharedNode.run(from("zone", "import", ZONE, "--origin", "other.test."));
    Cli id = SharedNode.run(from("zone", "import", ZONE, "third.test.", "--request-id", "one"));

    assertThat(origin.exitCode()).isEqualTo(2);
    assertThat(origin.err()).contains("--origin applies to files.");
    assertThat(id.exitCode()).isEqualTo(2);
    assertThat(id.err()).contains("--request-id applies to one zone.");
  }
}
