package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.lab.FreePorts;
import dev.holdfast.server.RunningNode;
import dev.holdfast.server.TestCluster;
import dev.holdfast.server.TestNodeFile;
import dev.holdfast.testing.TestTimeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/// Saves a running cluster while it takes changes, and restores the backup into a new cluster.
@Tag("thorough")
class BackupCommandIT {

  @TempDir static Path directory;
  private static Path backup;
  private static long plan;

  @BeforeAll
  static void saveUnderLoad() throws Exception {
    SharedNode.done("zone", "create", "saved.test.", "--name-server", "ns1.test.");
    SharedNode.done("records", "put", "www.saved.test.", "60", "A", "192.0.2.1");
    Path file = directory.resolve("plan/saved.test.yaml");
    Files.createDirectories(file.getParent());
    Files.writeString(file, "www: {type: A, ttl: 60, value: 192.0.2.66}\n");
    Cli submitted = SharedNode.done("plan", "submit", file.getParent().toString());
    plan = Long.parseLong(submitted.out().replaceAll("(?s)\\D*(\\d+).*", "$1"));
    AtomicBoolean enough = new AtomicBoolean();
    CompletableFuture<Void> load =
        CompletableFuture.runAsync(
            () -> {
              for (int i = 0; !enough.get(); i++) {
                SharedNode.done("records", "put", "w" + i + ".saved.test.", "60", "A", "192.0.2.9");
              }
            },
            Thread::startVirtualThread);
    backup = directory.resolve("under-load.backup");
    Cli save = SharedNode.done("backup", "save", backup.toString());
    enough.set(true);
    load.join();
    assertThat(save.out()).contains("Saved", "Cluster cli at revision", "saved.test.");
  }

  @Test
  void verifyPrintsTheContentsAndRefusesADamagedBackup() throws IOException {
    Cli verified = Cli.run("backup", "verify", backup.toString());
    assertThat(verified.exitCode()).as(verified.err()).isZero();
    assertThat(verified.out()).contains("is undamaged", "Cluster cli at revision", "saved.test.");
    assertThat(Cli.run("backup", "verify", backup.toString(), "--output", "json").out())
        .contains("\"cluster\": \"cli\"", "\"stateHash\": \"", "\"counts\": {");

    byte[] octets = Files.readAllBytes(backup);
    octets[octets.length / 2] ^= 1;
    Path damaged = Files.write(directory.resolve("damaged.backup"), octets);

    Cli refused = Cli.run("backup", "verify", damaged.toString());
    assertThat(refused.exitCode()).isEqualTo(1);
    assertThat(refused.err()).contains(damaged + " is damaged", "use another backup");
    assertThat(Cli.run("backup", "verify", directory.toString()).err()).contains("is a directory");
    Cli missing = Cli.run("backup", "verify", directory.resolve("none").toString());
    assertThat(missing.exitCode()).isEqualTo(2);
  }

  private static List<String> names(Path dated) throws IOException {
    try (Stream<Path> files = Files.list(dated)) {
      return files.map(file -> file.getFileName().toString()).toList();
    }
  }

  @Test
  void deletesOnlyTheOldestBackupsOfItsClusterAndOnlyAfterAGoodOne(@TempDir Path dated)
      throws IOException {
    List<String> kept =
        List.of(
            "cli-29990102T000000Z.backup",
            "other-20200101T000000Z.backup",
            "cli-monday.backup",
            "holdfast-backup.1.part");
    List<String> old = List.of("cli-20200101T000000Z.backup", "cli-29990101T000000Z.backup");
    for (String name : Stream.concat(kept.stream(), old.stream()).toList()) {
      Files.createFile(dated.resolve(name));
    }
    Files.setLastModifiedTime(
        Files.createFile(dated.resolve("holdfast-backup.2.part")), FileTime.fromMillis(0));

    Cli failed =
        Cli.run(
            "backup",
            "save",
            "--directory=" + dated,
            "--keep=2",
            "--timeout=100ms",
            "--server=127.0.0.1:" + FreePorts.next());
    assertThat(failed.exitCode()).isEqualTo(3);
    assertThat(names(dated)).hasSize(6).containsAll(kept).containsAll(old);

    Cli saved = SharedNode.done("backup", "save", "--directory=" + dated, "--keep=2");
    assertThat(names(dated)).hasSize(5).containsAll(kept).doesNotContainAnyElementsOf(old);
    Cli.run("backup", "verify", saved.lines().getFirst().replaceAll("Saved (.*)\\.", "$1"))
        .succeeded();
  }

  @Test
  void statusShowsTheSavedBackup() {
    assertThat(SharedNode.done("status", "--expiries").out())
        .containsPattern("last backup +cli +20");
    assertThat(SharedNode.done("status").out()).doesNotContain("WARNS FROM");
    assertThat(SharedNode.done("status", "--output", "json").out())
        .contains("\"kind\":\"EXPIRY_KIND_BACKUP\",\"name\":\"cli\"", "\"beganAt\"");
  }

  @Test
  void saveRefusesOptionsThatDoNotFit() {
    String file = directory.resolve("unused").toString();
    assertThat(
            List.of(
                SharedNode.run("backup", "save"),
                SharedNode.run("backup", "save", file, "--directory=" + directory),
                SharedNode.run("backup", "save", file, "--keep=1"),
                SharedNode.run("backup", "save", "--directory=" + directory, "--keep=0"),
                SharedNode.run("backup", "save", "--directory=" + file)))
        .allMatch(run -> run.exitCode() == 2 && run.err().contains("--directory"));
  }

  @Test
  void theRoleBackupCannotBeLimitedToAZone() {
    assertThat(SharedNode.run("access", "grant", "timer", "backup", "--zone=saved.test.").err())
        .contains("must be the whole store");
  }

  @Test
  void saveDoesNotOverwriteAFile() throws IOException {
    byte[] before = Files.readAllBytes(backup);

    Cli again = SharedNode.run("backup", "save", backup.toString());

    assertThat(again.exitCode()).isEqualTo(1);
    assertThat(again.err()).contains("is not overwritten");
    assertThat(Files.readAllBytes(backup)).isEqualTo(before);
    try (Stream<Path> files = Files.list(directory)) {
      assertThat(files).noneMatch(file -> file.toString().endsWith(".part"));
    }
  }

  @Test
  void aRestoredClusterAnswersLikeTheSavedOne() throws Exception {
    List<TestNodeFile> files = nodeFiles("restored");
    List<Path> configs = write(files);
    List<String> arguments = new ArrayList<>(List.of("backup", "restore", backup.toString()));
    configs.forEach(config -> arguments.addAll(List.of("--config", config.toString())));
    Cli restored = Cli.run(arguments.toArray(String[]::new));
    assertThat(restored.exitCode()).as(restored.err()).isZero();
    String hash = restored.out().replaceAll("(?s).*State hash (\\S+).*", "$1");
    try (TestCluster cluster = TestCluster.start(files)) {
      String servers = String.join(",", cluster.grpcAddresses());
      assertThat(Cli.run("status", "--hash", "--server", servers).out())
          .contains("All states are equal", hash);
      for (RunningNode node : cluster.all()) {
        assertThat(firstAnswer(node.config().self().dns().port(), "www.saved.test."))
            .contains("192.0.2.1");
      }

      Cli late = Cli.run("plan", "enact", Long.toString(plan), "--server", servers);
      Cli put =
          Cli.run("records", "put", "www.saved.test.", "60", "A", "192.0.2.2", "--server", servers);

      assertThat(late.exitCode()).isEqualTo(1);
      assertThat(late.err() + late.out()).contains("plan-cleaned");
      assertThat(put.exitCode()).as(put.err()).isZero();
      assertThat(put.out()).contains("1000000");
      assertThat(Cli.run("audit", "--since", "1h", "--server", servers).out())
          .contains("Restore", "from a backup of cluster cli at revision");
    }
  }

  @Test
  void aRefusedRestoreCreatesNoData() throws Exception {
    List<Path> sameName = write(nodeFiles("cli"));
    Cli refused =
        Cli.run("backup", "restore", backup.toString(), "--config", sameName.getFirst().toString());
    assertThat(refused.exitCode()).isEqualTo(1);
    assertThat(refused.err()).contains("choose another name");
    Path config = write(nodeFiles("leaping")).getFirst();
    Cli leap =
        Cli.run(
            "backup", "restore", backup.toString(), "--config", config.toString(), "--leap", "0");
    assertThat(leap.exitCode()).isEqualTo(2);
    Cli twice =
        Cli.run(
            "backup",
            "restore",
            backup.toString(),
            "--config",
            config.toString(),
            "--config",
            config.toString());
    assertThat(twice.exitCode()).isEqualTo(2);
    assertThat(config.resolveSibling("data-n1")).doesNotExist();
    assertThat(sameName.getFirst().resolveSibling("data-n1")).doesNotExist();
  }

  @Test
  void exportsAllZonesAsZoneFilesAndImportsThem() throws IOException {
    Path zones = directory.resolve("zones");
    Cli exported =
        SharedNode.done("backup", "export", zones.toString(), "--from", backup.toString());
    assertThat(exported.err()).contains("at revision", zones.toString());
    assertThat(zones.resolve("saved.test.zone")).content().contains("192.0.2.1");
    assertThat(SharedNode.run("backup", "export", zones.toString()).exitCode()).isEqualTo(1);
    Path now = directory.resolve("zones-now");
    SharedNode.done("backup", "export", now.toString());
    assertThat(now.resolve("saved.test.zone")).exists();

    Path moved = Files.createDirectories(directory.resolve("moved"));
    Files.writeString(
        moved.resolve("moved.test.zone"),
        Files.readString(zones.resolve("saved.test.zone")).replace("saved.test.", "moved.test."));
    Cli imported = SharedNode.done("backup", "import", moved.toString(), "--reason", "moving");
    assertThat(imported.out()).contains("Zone moved.test. is live with serial");
    assertThat(SharedNode.done("records", "get", "www.moved.test.").out()).contains("192.0.2.1");

    Files.writeString(moved.resolve("other.test.zone"), "this is no zone file\n");
    Files.writeString(
        moved.resolve("moved.test.zone"),
        Files.readString(moved.resolve("moved.test.zone")).replace("192.0.2.1", "192.0.2.8"));
    assertThat(SharedNode.run("backup", "import", moved.toString()).exitCode()).isEqualTo(1);
    assertThat(SharedNode.done("records", "get", "www.moved.test.").out()).contains("192.0.2.1");
  }

  /// The first answer other than SERVFAIL, which a node returns until it has a leader so that
  /// resolvers ask another node.
  private static String firstAnswer(int port, String name) throws IOException {
    SimpleResolver resolver = new SimpleResolver("127.0.0.1");
    resolver.setTimeout(TestTimeouts.WAIT);
    resolver.setPort(port);
    Message query = Message.newQuery(Record.newRecord(Name.fromString(name), Type.A, DClass.IN));
    return await()
        .atMost(Duration.ofSeconds(60))
        .until(() -> resolver.send(query), answer -> answer.getRcode() != Rcode.SERVFAIL)
        .toString();
  }

  /// Three nodes that can only start from restored data.
  private static List<TestNodeFile> nodeFiles(String cluster) {
    return TestNodeFile.cluster(3).stream()
        .map(file ->
            file.with("cluster", cluster)
                .with("initialise", false)
                .with("secret_file", secretFile())
                .with("data", directory.resolve(cluster, "data-" + file.id())))
        .toList();
  }

  /// Writes each file beside its node's data.
  private static List<Path> write(List<TestNodeFile> files) {
    return files.stream()
        .map(file -> file.write(directory.resolve(file.settings().get("cluster"))))
        .toList();
  }

  private static Path secretFile() {
    return SharedNode.config().keys().secretFile().orElseThrow();
  }
}
