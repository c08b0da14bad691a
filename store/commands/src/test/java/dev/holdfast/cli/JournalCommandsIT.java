package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.client.ClientOptions;
import dev.holdfast.client.Credentials;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.record.RecordType;
import dev.holdfast.server.Node;
import dev.holdfast.server.TestCluster;
import dev.holdfast.server.TestNodeFile;
import dev.holdfast.server.certificate.CertificateAuthority;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.tls.TlsFiles;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.ReportBackendsRequest;
import dev.holdfast.wanted.HealthCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: `records history` and `audit` show what a name had and who changed it, or a gap.
@Tag("thorough")
class JournalCommandsIT {
  private static final String ZONE = "eu.example.";
  private static final String WWW = "www." + ZONE;
  private static final Duration DAY = Duration.ofDays(1);

  @TempDir private Path plans;
  @AutoClose private TestCluster cluster;
  private String[] credentials = {};

  private void start(TestCluster started) {
    cluster = started;
    done("zone", "create", ZONE, "--name-server", "ns1.example.net.");
  }

  @Test
  void theAuditLogAndTheHistoryShowThePlanThatChangedAName() throws IOException {
    start(TestCluster.start());
    submit("www: {type: A, ttl: 5, value: 192.0.2.1}");
    String between = Instant.now().toString();
    submit("www: {type: A, ttl: 5, value: 192.0.2.66}");
    submit("www: {type: A, ttl: 5, value: 192.0.2.66}\napi: {type: A, ttl: 5, value: 192.0.2.3}");

    assertThat(done("audit", "--since", between))
        .contains("    www.eu.example.\n      - 5 A 192.0.2.1\n      + 5 A 192.0.2.66\n");
    assertThat(done("audit", WWW, "--until", between))
        .contains("+ 5 A 192.0.2.1")
        .doesNotContain("192.0.2.66", "CreateZone");
    assertThat(done("records", "history", WWW, "--since", between, "--until", between))
        .contains("192.0.2.1")
        .doesNotContain("192.0.2.66");
    assertThat(done("records", "history", WWW, "--limit", "1"))
        .contains("192.0.2.66", "Earlier versions are not shown")
        .doesNotContain("192.0.2.1");
    assertThat(done("records", "history", WWW, "--limit", "2")).doesNotContain("not shown");
    String live =
        Pattern.compile("(\\d+) \\(live\\)")
            .matcher(done("records", "history", WWW))
            .results()
            .findFirst()
            .orElseThrow()
            .group(1);
    done("plan", "rollback", "--plan", live, "--reason", "wrong address");
    assertThat(done("records", "get", WWW)).contains("192.0.2.1");
  }

  @Test
  void theHistoryHasAnOutageAfterLaterFlapsAndARestart() throws IOException {
    start(TestCluster.start());
    report(2, "");
    submit(
        """
        www:
          type: A
          ttl: 5
          value: 127.0.0.2
          octodns: {healthcheck: {protocol: TCP, port: 80}}
          dynamic:
            pools: {main: {values: [{value: 127.0.0.2}, {value: 127.0.0.3}, {value: 127.0.0.4}]}}
            rules: [{pool: main}]
        """);
    Stream.of(2, 4, 4, 4, 4, 4, 4).forEach(this::flap);

    cluster.restart(it -> it);

    String history = done("records", "history", WWW);
    assertThat(history)
        .containsOnlyOnce("127.0.0.2 is down")
        .contains("check of 127.0.0.2: connection refused")
        .doesNotContain("gap");
    assertThat(history.lines().filter(it -> it.contains("(health)")))
        .hasSize(14)
        .allMatch(it -> it.startsWith("- "));
  }

  @Test
  void aNodeAsksAnotherForItsGapAndShowsItWhenAlone() {
    start(
        TestCluster.startThree(
            it -> it.id().equals("n1") ? it.with("journal.max_size", "off") : it));
    done("zone", "keep-history", ZONE, "1");
    Stream.of(1, 2, 3).forEach(host -> done("records", "put", WWW, "5", "A", "192.0.2." + host));
    List<String> first = cluster.grpcAddresses().subList(0, 1);

    await()
        .atMost(TestTimeouts.WAIT)
        .untilAsserted(() ->
            assertThat(Cli.at(first, "records", "history", WWW).out())
                .containsPattern("\\[\\d+] .*192.0.2.1")
                .doesNotContain("gap"));

    cluster.all().subList(1, 3).forEach(cluster::stop);
    assertThat(Cli.at(first, "records", "history", WWW, "--local").out())
        .containsSubsequence("192.0.2.3", "192.0.2.2", "gap", "are missing")
        .doesNotContain("192.0.2.1");
    Cli audit = Cli.at(first, "audit", "--local").succeeded();
    assertThat(audit.out()).contains("PutRecordSets");
    assertThat(audit.err()).contains("lack the records before and after");
  }

  @Test
  void statusAndMetricsShowAJournalThatCannotWriteWhileChangesGoOn() throws IOException {
    cluster = TestCluster.start();
    Path directory = cluster.leader().config().dataDirectory().resolve("journal");
    cluster.stop(cluster.leader());
    Files.move(directory, directory.resolveSibling("away"));
    Files.createFile(directory);
    cluster.startStopped();

    await()
        .atMost(TestTimeouts.WAIT)
        .untilAsserted(() ->
            assertThat(Cli.at(cluster.grpcAddresses(), "status").out())
                .contains("the audit log cannot be written"));
    assertThat(cluster.leader().currentMetrics()).contains("\nholdfast_journal_failing 1.0\n");
    start(cluster);
  }

  /// The members with a journal are learners, because a removed voter would end this process. TLS
  /// and access control are on.
  @Test
  void aMemberStaysUntilAnotherHasCopiedItsJournalOrTheCommandSaysWhatIsLost(@TempDir Path data)
      throws IOException {
    CertificateAuthority authority = CertificateAuthority.create("test", DAY);
    authority.write(data);
    authority.caller("ada", DAY).write(data, "ada");
    for (String id : List.of("n1", "n2", "n3")) {
      authority.node("test", id, List.of("127.0.0.1"), DAY).write(data, id);
    }
    credentials =
        new String[] {
          "--ca=" + data.resolve("ca.crt"),
          "--cert=" + data.resolve("ada.crt"),
          "--key=" + data.resolve("ada.key")
        };
    TestNodeFile voter =
        TestNodeFile.single()
            .withTls(tls(data, "n1"))
            .with("journal.max_size", "off")
            .with("replication.snapshot_changes", 100)
            .with("replication.log_kept", "0B")
            .with("replication.log_segment", "64KiB");
    start(TestCluster.start(voter));
    done("access", "grant", "ada", "admin", "--store");
    done("access", "enable");
    done("records", "put", WWW, "5", "A", "192.0.2.66");
    Path obstacle = data.resolve("n3/journal/copy.data.tmp/file");
    TestNodeFile old = learner("n2", voter).withTls(tls(data, "n2"));
    TestNodeFile next = learner("n3", voter).withTls(tls(data, "n3"));
    try (Node _ = Node.start(old.load(data))) {
      done("cluster", "add", "--config", old.write(data).toString());
      writeUntilTheLogIsCut(tls(data, "ada"));
      try (Node _ = Node.start(next.load(data))) {
        Files.createDirectories(obstacle);
        done("cluster", "add", "--config", next.write(data).toString());
        await()
            .atMost(TestTimeouts.WAIT)
            .pollInterval(Duration.ofMillis(500))
            .until(() -> done("status"), it -> it.contains("WARNING: Node n3 cannot copy"));

        Cli early = run("cluster", "remove", "n2", "--wait", "1s");
        assertThat(early.exitCode()).isOne();
        assertThat(early.err())
            .containsSubsequence(
                "Only the audit log of n2 has", "was not removed", "--skip-journal");

        Files.delete(obstacle);
        Files.deleteIfExists(obstacle.getParent());
        assertThat(run("cluster", "remove", "n2").succeeded().err()).doesNotContain("loses");
        assertThat(done("audit", WWW)).contains("+ 5 A 192.0.2.66").doesNotContain("Gap");
        assertThat(run("cluster", "remove", "n3").succeeded().err())
            .containsSubsequence("Only the audit log of n3 has", "(1 to ", "the cluster loses");
      }
    }
  }

  private static TlsFiles tls(Path directory, String name) {
    return TlsFiles.of(
        directory.resolve("ca.crt"),
        directory.resolve(name + ".crt"),
        directory.resolve(name + ".key"));
  }

  private static TestNodeFile learner(String id, TestNodeFile voter) {
    TestNodeFile.Member first = voter.members().getFirst();
    return TestNodeFile.of(id, List.of(first, TestNodeFile.Member.onFreePorts(id, first.host())))
        .with("initialise", false)
        .with("join", true);
  }

  /// A node that joins afterwards gets a snapshot.
  private void writeUntilTheLogIsCut(TlsFiles caller) {
    ClientOptions options =
        new ClientOptions("ada", TestTimeouts.WAIT, TestTimeouts.WAIT)
            .withCredentials(Credentials.of(caller));
    try (HoldfastClient client = HoldfastClient.connect(cluster.grpcAddresses(), options)) {
      for (int i = 0; i < 220; i++) {
        PutRecordSetsRequest.Builder put = PutRecordSetsRequest.newBuilder();
        var set = put.addRecordSetsBuilder().setName("t." + ZONE).setType("TXT").setTtlSeconds(5);
        for (int value = 0; value < 10; value++) {
          set.addValues("%0200d".formatted(10 * i + value));
        }
        client.recordSets().put(put.build());
      }
    }
    await()
        .atMost(TestTimeouts.WAIT)
        .ignoreExceptions()
        .until(() -> {
          try (Stream<Path> files = Files.walk(cluster.leader().config().dataDirectory())) {
            return files.noneMatch(it -> it.getFileName().toString().startsWith("log_0-"));
          }
        });
  }

  private void flap(int host) {
    for (String problem : List.of("connection refused", "")) {
      report(host, problem);
      try (HoldfastClient client = cluster.client("ada")) {
        await()
            .atMost(TestTimeouts.WAIT)
            .until(() ->
                client
                        .recordSets()
                        .find(WWW)
                        .orElseThrow()
                        .getRecordSets(0)
                        .getValuesList()
                        .contains("127.0.0." + host)
                    == problem.isEmpty());
      }
    }
  }

  /// Reports the three backends as a planner does. The other two are up.
  private void report(int host, String problem) {
    HealthCheck.Options check = new HealthCheck.Options(HealthCheck.Protocol.TCP, 80, "", "");
    ReportBackendsRequest.Builder report =
        ReportBackendsRequest.newBuilder().setPlanner("planner-1");
    for (int each : List.of(2, 3, 4)) {
      report
          .addBackendsBuilder()
          .setCheck(check.at(RdataText.parse(RecordType.A, "127.0.0." + each)).key())
          .setProblem(each == host ? problem : "");
    }
    try (HoldfastClient client = cluster.client("ada")) {
      client.backends().report(report.build());
    }
  }

  private void submit(String file) throws IOException {
    Files.writeString(plans.resolve(ZONE + "yaml"), file);
    done("plan", "submit", plans.toString(), "--enact");
  }

  private String done(String... arguments) {
    return run(arguments).succeeded().out();
  }

  private Cli run(String... arguments) {
    return Cli.at(cluster.grpcAddresses(), Cli.with(arguments, credentials));
  }
}
