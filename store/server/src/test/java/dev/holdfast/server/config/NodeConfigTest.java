package dev.holdfast.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Goal: a configuration is either read correctly, or refused with all its errors at once, each
/// with its line.
class NodeConfigTest {

  private static final String MEMBERS =
      """
      members:
        - id: n2
          raft: 127.0.0.1:7102
          grpc: 127.0.0.1:7202
          dns: 127.0.0.1:5302
          http: 127.0.0.1:7302
        - id: n1
          raft: "[::1]:7101"
          grpc: localhost:7201
          dns: 127.0.0.1:5301
          http: 127.0.0.1:7301
      """;
  private static final String SHORT = "cluster: demo\nnode: n1\ndata: data/n1\n" + MEMBERS;

  @TempDir private Path directory;

  private NodeConfig load(String text) {
    try {
      return NodeConfig.load(Files.writeString(directory.resolve("holdfast.yaml"), text));
    } catch (IOException failed) {
      throw new AssertionError(failed);
    }
  }

  private void assertProblems(String text, String... problems) {
    String file = directory.resolve("holdfast.yaml").toString();
    assertThatThrownBy(() -> load(text))
        .isInstanceOf(InvalidConfigException.class)
        .satisfies(thrown ->
            assertThat(thrown.getMessage().lines().map(line -> line.replace(file, "file")))
                .containsExactly(problems));
  }

  @Test
  void readsAShortFileAndUsesDefaults() {
    NodeConfig config = load(SHORT);

    assertThat(config.cluster()).isEqualTo("demo");
    assertThat(config.dataDirectory()).isEqualTo(directory.resolve("data/n1"));
    assertThat(config.mayInitialise()).isFalse();
    assertThat(config.members()).extracting(MemberConfig::id).containsExactly("n1", "n2");
    assertThat(config.self().raft()).isEqualTo(new HostPort("::1", 7101));
    assertThat(config.self().grpc()).hasToString("localhost:7201");
    assertThat(config.replication())
        .isEqualTo(
            new NodeConfig.Replication(
                Duration.ofMillis(600),
                Duration.ofMillis(1500),
                100_000,
                64L << 20,
                8L << 20,
                1L << 30,
                2L << 30,
                2L << 30));
    assertThat(config.dns())
        .isEqualTo(
            new NodeConfig.Dns(Optional.empty(), Duration.ofSeconds(5), 1, Optional.empty()));
    assertThat(config.limits())
        .isEqualTo(
            new NodeConfig.Limits(
                1_000, 12_000, 64 << 20, 256, 10_000, 100_000, Optional.empty(), 4096));
  }

  @Test
  void readsEveryKey() {
    NodeConfig config =
        load(
            SHORT
                + """
                initialise: true
                replication:
                  election_timeout_min: 150ms
                  election_timeout_max: 300 ms
                  snapshot_changes: 5000
                  log_kept: 700KiB
                  log_segment: 1MiB
                  free_space_min: 64MiB
                  free_space_alarm: 100MiB
                  state_quota: 1GiB
                dns:
                  max_age: 24h
                  start_wait: 3s
                  threads: 2
                limits:
                  calls: 1
                  streams: 2
                  request_octets: 2MiB
                  calls_per_connection: 3
                  watch_revisions: 4
                  watch_entries: 5
                trace:
                  file: trace.jsonl
                  max_octets: 1MiB
                log:
                  format: json
                  level: warn
                  levels:
                    - dev.holdfast.changes=debug
                """);

    assertThat(config.mayInitialise()).isTrue();
    assertThat(config.replication())
        .isEqualTo(
            new NodeConfig.Replication(
                Duration.ofMillis(150),
                Duration.ofMillis(300),
                5000,
                700L << 10,
                1L << 20,
                64L << 20,
                100L << 20,
                1L << 30));
    assertThat(config.dns().maxAge()).contains(Duration.ofHours(24));
    assertThat(config.dns().startWait()).isEqualTo(Duration.ofSeconds(3));
    assertThat(config.dns().threads()).isEqualTo(2);
    assertThat(config.limits())
        .isEqualTo(new NodeConfig.Limits(1, 2, 2 << 20, 3, 4, 5, Optional.empty(), 4096));
    assertThat(config.trace())
        .contains(new NodeConfig.Trace(directory.resolve("trace.jsonl"), 1 << 20));
    assertThat(config.log())
        .isEqualTo(
            new LogConfig(
                LogConfig.Format.JSON,
                LogConfig.Level.WARN,
                List.of(new LogConfig.LoggerLevel("dev.holdfast.changes", LogConfig.Level.DEBUG))));
  }

  @Test
  void theFreeSpaceAlarmIsAboveTheMinimum() {
    assertThat(
            load(SHORT + "replication: {free_space_min: 10MiB}\n").replication().freeSpaceAlarm())
        .isEqualTo(20L << 20);
    assertProblems(
        SHORT + "replication: {free_space_min: 2MiB, free_space_alarm: 1MiB}\n",
        "file:%d: replication.free_space_alarm: 1048576 bytes is less than free_space_min (2097152 bytes), so a node would stop before the alarm is raised"
            .formatted(SHORT.lines().count() + 1));
  }

  @Test
  void aTraceNeedsAFileAndAMinimumSize() {
    assertThat(load(SHORT).trace()).isEmpty();
    long line = SHORT.lines().count() + 1;
    assertProblems(
        SHORT + "trace: {max_octets: 1KiB}\n",
        "file:%d: trace.file: is missing".formatted(line),
        "file:%d: trace.max_octets: '1KiB' is outside the range 64KiB to 1024GiB".formatted(line));
  }

  @Test
  void dnsOverTlsNeedsACertificateAndItsOwnAddress() {
    long line = SHORT.lines().count() + 1;
    assertProblems(
        SHORT + "dns: {tls: '127.0.0.1:853'}\n",
        "file:%d: dns.tls: needs a certificate; give the node one (section 'tls')".formatted(line));
    assertProblems(
        SHORT
            + "tls: {certificate: n1.crt, key: n1.key, ca: ca.crt}\n"
            + "dns: {tls: '127.0.0.1:5301'}\n",
        "file:%d: dns.tls: has the same address as members[1].dns".formatted(line + 1));
  }

  @Test
  void readsTheCookieSecretFromItsFile() throws IOException {
    String text = SHORT + "dns: {cookie_secret_file: secret}\n";
    String at = "file:%d: dns.cookie_secret_file: ".formatted(SHORT.lines().count() + 1);
    Path secret = directory.resolve("secret");

    assertProblems(text, at + "cannot read '%s'".formatted(secret));
    Files.writeString(secret, "0123");
    assertProblems(
        text,
        at
            + "'%s' must have one or two lines of 32 hexadecimal digits;".formatted(secret)
            + " 'openssl rand -hex 16' makes one");
    for (String mark : new String[] {"", "\uFEFF", "# of all nodes\r\n"}) {
      Files.writeString(secret, mark + "e5e973e5a6b2a43f48e7dc849e37bfcf\r\n\n");
      assertThat(load(text).dns().limits().cookieSecretFile()).contains(secret);
    }
  }

  @Test
  void reportsAllErrorsWithLineKeyAndReason() {
    assertProblems(
        """
        cluster: a b
        node: n9
        nodes: 3
        members:
          - id: n1
            raft: 127.0.0.1
            grpc: 127.0.0.1:99999
            dns: 127.0.0.1:5301
            htttp: 127.0.0.1:7301
        dns:
          max_age: soon
          thread: 2
        limits:
          calls: many
        initialise: maybe
        """,
        "file:1: cluster: 'a b' is not a valid name; use 1 to 63 letters, digits, - and _",
        "file:1: data: is missing",
        "file:2: node: 'n9' is not among the members, n1",
        "file:3: nodes: is an unknown key; did you mean 'node'?",
        "file:5: members[0].http: is missing",
        "file:6: members[0].raft: '127.0.0.1' is not a host and port; write one such as"
            + " 127.0.0.1:7201",
        "file:7: members[0].grpc: '127.0.0.1:99999' is not a host and port; write one such as"
            + " 127.0.0.1:7201",
        "file:9: members[0].htttp: is an unknown key; did you mean 'http'?",
        "file:11: dns.max_age: 'soon' is not a duration; write one such as 500ms, 2s, 10m, 24h or 7d",
        "file:12: dns.thread: is an unknown key; did you mean 'threads'?",
        "file:14: limits.calls: 'many' is not a whole number from 1 to 100000",
        "file:15: initialise: 'maybe' is neither true nor false");
  }

  @Test
  void aNodeMustBeAmongTheMembers() {
    assertProblems(
        SHORT.replace("node: n1", "node: n3"),
        "file:2: node: 'n3' is not among the members, n1, n2");
  }

  @Test
  void aNodeCannotBothFormAndJoinACluster() {
    assertThat(load(SHORT + "join: true\n").join()).isTrue();
    assertThat(load(SHORT).join()).isFalse();
    assertProblems(
        SHORT + "join: true\ninitialise: true\n",
        "file:15: join: is true, and so is initialise: a node forms a new cluster or joins one, not"
            + " both");
  }

  @Test
  void refusesDuplicateMembersAndAddresses() {
    assertProblems(
        SHORT.replace("id: n2", "id: n1").replace("127.0.0.1:7202", "127.0.0.1:7102"),
        "file:7: members[0].grpc: has the same address as members[0].raft",
        "file:10: members[1].id: 'n1' is listed as a member twice");
  }

  @Test
  void anAddressBeyondLoopbackNeedsExplicitPermission() {
    String beyond = SHORT.replace("127.0.0.1:7202", "192.0.2.7:7202");

    assertThatThrownBy(() -> load(beyond))
        .hasMessageContaining("members[0].grpc: 192.0.2.7:7202 can be reached from other machines")
        .hasMessageContaining("write 'allow_non_loopback: true' beside it");
    assertThat(
            load(beyond.replace("  - id: n2", "  - id: n2\n    allow_non_loopback: true"))
                .members()
                .getLast()
                .allowNonLoopback())
        .isTrue();
  }

  @Test
  void otherHostNamesAndWildcardsAreBeyondLoopback() {
    for (String address : new String[] {"db.example:7202", "0.0.0.0:7202", "\"[::]:7202\""}) {
      assertThatThrownBy(() -> load(SHORT.replace("127.0.0.1:7202", address)))
          .hasMessageContaining("can be reached from other machines");
    }
  }

  @Test
  void listensAtOneAddressOrAtAList() {
    NodeConfig.Listen listen =
        load(SHORT + "listen: {dns: ['127.0.0.1:53', '[::1]:53'], grpc: '127.0.0.1:1'}\n").listen();

    assertThat(listen.dns()).map(HostPort::toString).containsExactly("127.0.0.1:53", "[::1]:53");
    assertThat(listen.grpc()).hasSize(1);
    assertThat(listen.raft()).isEmpty();
  }

  @Test
  void refusesToListenUnprotectedOrTwiceAtOnePort() {
    assertThatThrownBy(() -> load(SHORT + "listen: {raft: '0.0.0.0:1', grpc: '127.0.0.1:1'}\n"))
        .hasMessageContainingAll(
            "can be reached from other machines",
            "127.0.0.1:1 overlaps with 0.0.0.0:1 in listen.raft");
  }

  @Test
  void electionTimeoutsMustDiffer() {
    assertProblems(
        SHORT + "replication: {election_timeout_min: 1s, election_timeout_max: 1s}\n",
        "file:15: replication.election_timeout_max: election_timeout_max, 1s, is not above"
            + " election_timeout_min, 1s");
  }

  @Test
  void acceptsAnUnlimitedAge() {
    assertThat(load(SHORT + "dns: {max_age: unlimited}\n").dns().maxAge()).isEmpty();
  }

  @Test
  void refusesDuplicateKeys() {
    assertProblems(SHORT + "node: n2\n", "file:15: node: is given twice");
  }

  @Test
  void refusesAFileThatIsNoConfiguration() {
    assertProblems("", "file: is empty");
    assertProblems(
        "- a\n- b\n",
        "file:1: must contain lines of the form `key: value`",
        "file:1: cluster: is missing",
        "file:1: data: is missing",
        "file:1: members: must list every node of the cluster, this one included",
        "file:1: node: is missing");
    assertThatThrownBy(() -> load("cluster: [")).hasMessageContaining(": is not valid YAML: ");
    assertThatThrownBy(() -> NodeConfig.load(directory.resolve("none.yaml")))
        .hasMessageEndingWith("none.yaml: cannot be read: there is no such file");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "dns:\n  identity:\u00a0auto\n  version: auto\n",
        "dns:\n  identity:\u00a0auto\n",
        "dns:\n\u00a0\u00a0identity: auto\n",
        "cluster: one\nnode:\u00a0n1\n\n\n\ndata: data\n",
        "dns:\n  max_age: 30s\u00a0\n",
        "dns:\n  notify:\n    - 127.0.0.1:53\u00a0key ns2\n",
        "members:\n  -\u00a0id:\u00a0n1\n"
      })
  void anErrorNamesAnInvisibleCharacter(String text) {
    assertThatThrownBy(() -> load(text)).hasMessageContaining("invisible character (U+00A0)");
  }
}
