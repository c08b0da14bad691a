package dev.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.lab.FreePorts;
import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.Program;
import dev.holdfast.server.config.InvalidConfigException;
import dev.holdfast.testing.TestTimeouts;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// Goal: BIND's `dnstap-read` and `fstrm_capture` read what a node writes, and no file or reader
/// holds up an answer.
@Tag("thorough")
class DnstapTest {
  private static final String LONG_NAME = ("x".repeat(60) + ".").repeat(4) + "example.";

  @TempDir private Path directory;

  private static RunningNode start(TestNodeFile file) {
    return RunningNode.start(file.load(), config -> new MemoryReplica(config.node()));
  }

  /// Waits for each answer, and returns the client's port.
  private static int ask(RunningNode node, String name, int times) throws IOException {
    byte[] query = query(name).toWire();
    try (DatagramSocket socket = new DatagramSocket(new InetSocketAddress("127.0.0.1", 0))) {
      socket.connect(node.config().self().dns().toSocketAddress());
      socket.setSoTimeout((int) TestTimeouts.WAIT.toMillis());
      for (int i = 0; i < times; i++) {
        socket.send(new DatagramPacket(query, query.length));
        socket.receive(new DatagramPacket(new byte[512], 512));
      }
      return socket.getLocalPort();
    }
  }

  private static Message query(String name) throws IOException {
    return Message.newQuery(Record.newRecord(Name.fromString(name), Type.A, DClass.IN));
  }

  private static long metric(RunningNode node, String name) {
    return node.get("/metrics")
        .body()
        .lines()
        .filter(line -> line.startsWith("holdfast_dnstap_" + name + " "))
        .mapToLong(line -> (long) Double.parseDouble(line.replaceFirst(".* ", "")))
        .findFirst()
        .orElseThrow();
  }

  private static void awaitMetric(RunningNode node, String name, long value) {
    await()
        .atMost(TestTimeouts.WAIT)
        .untilAsserted(() -> assertThat(metric(node, name)).as(name).isEqualTo(value));
  }

  private static List<String> read(Path file) throws Exception {
    return Program.of("dnstap-read", file.toString()).output().lines().toList();
  }

  @Test
  void writesQueriesAndResponsesToAFile() throws Exception {
    Path file = directory.resolve("tap");
    try (RunningNode node =
        start(TestNodeFile.single().with("dnstap.file", file).with("traffic.lists", false))) {
      new Planner(node).importZone(Planner.address("api.example.", "192.0.2.1"));
      await().atMost(TestTimeouts.WAIT).until(() -> node.get("/readyz").statusCode() == 200);
      int port = ask(node, "api.example.", 1);
      SimpleResolver tcp = new SimpleResolver(node.config().self().dns().toSocketAddress());
      tcp.setTCP(true);
      tcp.setTimeout(TestTimeouts.WAIT);
      tcp.send(query("missing.example."));
      awaitMetric(node, "written_total", 4);

      assertThat(read(file))
          .satisfiesExactly(
              line ->
                  assertThat(line).contains(" AQ 127.0.0.1:" + port, " UDP ", "api.example/IN/A"),
              line ->
                  assertThat(line).contains(" AR 127.0.0.1:" + port, " UDP ", "api.example/IN/A"),
              line -> assertThat(line).contains(" AQ ", " TCP ", "missing.example/IN/A"),
              line -> assertThat(line).contains(" AR ", " TCP ", "missing.example/IN/A"));
    }
    assertThat(Program.of("dnstap-read", "-y", file.toString()).output())
        .contains("identity: n1", "version: Holdfast", "192.0.2.1", "status: NXDOMAIN")
        .containsPattern("response_time: !!timestamp 2");

    try (RunningNode node =
        start(TestNodeFile.single().with("dnstap.file", file).with("dnstap.one_in", 10))) {
      ask(node, "api.example.", 200);
      awaitMetric(node, "written_total", 40);
    }
    assertThat(read(file)).hasSize(40);
    assertThat(read(directory.resolve("tap.1"))).hasSize(4);
  }

  @Test
  void staysWithinItsSizeAndReplacesNoOtherFile() throws Exception {
    Path file = Files.writeString(directory.resolve("tap"), "notes");
    Path previous = directory.resolve("tap.1");
    try (RunningNode node =
        start(TestNodeFile.single().with("dnstap.file", file).with("dnstap.max_size", "1MiB"))) {
      ask(node, "api.example.", 1);
      awaitMetric(node, "lost_total", 2);
      assertThat(file).hasContent("notes");
      Files.delete(file);
      awaitMetric(node, "disconnected", 0);

      ask(node, LONG_NAME, 4000);
      ask(node, "last.example.", 1);
      awaitMetric(node, "written_total", 8002);
    }
    assertThat(directory.toFile().list()).containsExactlyInAnyOrder("tap", "tap.1");
    assertThat(Files.size(file) + Files.size(previous)).isLessThanOrEqualTo(1 << 20);
    assertThat(read(previous).size()).isGreaterThan(1000);
    assertThat(read(file).getLast()).contains("last.example");
  }

  private void rotate(String method) throws Exception {
    Path settings =
        Files.writeString(
            directory.resolve("logrotate.conf"),
            "\"%s\" {\nrotate 9\n%s\n}\n".formatted(directory.resolve("tap"), method));
    Files.setPosixFilePermissions(settings, PosixFilePermissions.fromString("rw-------"));
    Program.Result result =
        Program.of("logrotate", "--force", "--state", "state", settings.toString())
            .in(directory)
            .runWithSeparateErrors();
    assertThat(result.exitCode()).as(result.errors()).isZero();
  }

  @Test
  void eachFileThatLogrotateKeepsHasTheQueriesOfItsPeriod() throws Exception {
    Path file = directory.resolve("tap");
    List<String> methods = List.of("nocreate", "copytruncate", "create 640", "copytruncate");
    try (RunningNode node = start(TestNodeFile.single().with("dnstap.file", file))) {
      for (int period = 0; period <= methods.size(); period++) {
        if (period > 0) {
          rotate(methods.get(period - 1));
        }
        ask(node, "period" + period + ".example.", 1);
        awaitMetric(node, "written_total", 2L * (period + 1));
      }
      assertThat(metric(node, "lost_total")).isZero();
    }
    for (int age = 0; age <= methods.size(); age++) {
      String name = "period" + (methods.size() - age);
      assertThat(read(age == 0 ? file : directory.resolve("tap." + age)))
          .hasSize(2)
          .allMatch(line -> line.contains(name));
    }
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-r-----");
  }

  @Test
  void sendsQueriesAndUpdatesToATcpCollectorThatStartsLater() throws Exception {
    String port = Integer.toString(FreePorts.next());
    try (RunningNode node = start(TestNodeFile.single().with("dnstap.tcp", "127.0.0.1:" + port));
        ChildProcess reader = capture("collected", List.of("-a", "127.0.0.1", "-p", port))) {
      awaitMetric(node, "disconnected", 0);
      ask(node, "api.example.", 1);
      awaitMetric(node, "written_total", 2);
      SimpleResolver client = new SimpleResolver(node.config().self().dns().toSocketAddress());
      client.setTimeout(TestTimeouts.WAIT);
      client.send(new Update(Name.fromString("example.")));
      awaitCaptured(reader, "collected", 4);
    }
    assertThat(read(directory.resolve("collected")))
        .map(line -> line.split(" ", -1)[2])
        .containsExactly("AQ", "AR", "UQ", "UR");
  }

  private ChildProcess capture(String file) throws IOException {
    return capture(file, List.of("-u", "socket"));
  }

  private ChildProcess capture(String file, List<String> listen) throws IOException {
    List<String> command =
        new ArrayList<>(List.of("fstrm_capture", "-t", "protobuf:dnstap.Dnstap", "-w", file));
    command.addAll(listen);
    return Program.of(command).in(directory).discardOutput().start();
  }

  /// The reader flushes its file at SIGHUP.
  private void awaitCaptured(ChildProcess reader, String file, long messages) {
    await()
        .atMost(TestTimeouts.WAIT)
        .ignoreExceptions()
        .untilAsserted(() -> {
          reader.signal("HUP");
          assertThat(read(directory.resolve(file)).size()).isEqualTo(messages);
        });
  }

  @Test
  void countsWhatAnAbsentOrStalledReaderLosesAndKeepsAnswering() throws Exception {
    try (RunningNode node =
        start(TestNodeFile.single().with("dnstap.socket", directory.resolve("socket")))) {
      ask(node, "api.example.", 5);
      awaitMetric(node, "lost_total", 10);
      assertThat(metric(node, "disconnected")).isOne();

      try (ChildProcess reader = capture("first")) {
        awaitMetric(node, "disconnected", 0);
        reader.pause();
        ask(node, LONG_NAME, 10_000);
        long lost = metric(node, "lost_total");
        assertThat(lost).isGreaterThan(10);
        reader.resume();
        awaitMetric(node, "written_total", 20_010 - lost);
        awaitCaptured(reader, "first", 20_010 - lost);
      }

      ask(node, "api.example.", 1);
      awaitMetric(node, "disconnected", 1);
      try (ChildProcess reader = capture("second")) {
        awaitMetric(node, "disconnected", 0);
        ask(node, "api.example.", 3);
        awaitCaptured(reader, "second", 6);
        reader.pause();
        ask(node, LONG_NAME, 1000);
        node.shutDown();
        await()
            .atMost(TestTimeouts.WAIT)
            .until(() ->
                Thread.getAllStackTraces().keySet().stream()
                    .noneMatch(thread -> thread.getName().contains("dnstap")));
        reader.resume();
      }
    }
  }

  @Test
  void refusesSettingsThatCannotWork() {
    TestNodeFile file = TestNodeFile.single();
    Map.of(
            "remove one of them",
            file.with("dnstap.file", "a").with("dnstap.socket", "b"),
            "too long for a Unix socket",
            file.with("dnstap.socket", "s".repeat(101)),
            "set dnstap.file too",
            file.with("dnstap.socket", "b").with("dnstap.max_size", "1MiB"),
            "dnstap.tcp: is set, and so is dnstap.socket",
            file.with("dnstap.socket", "b").with("dnstap.tcp", "127.0.0.1:6000"),
            "dnstap.tcp: 'collector' is not a host and port",
            file.with("dnstap.tcp", "collector"),
            "set dnstap.file, dnstap.socket or dnstap.tcp too",
            file.with("dnstap.one_in", 5))
        .forEach((message, wrong) ->
            assertThatThrownBy(() -> wrong.load(directory))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining(message));
  }
}
