package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.testing.dns.GeoIpDatabaseFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The commands on configurations, as an operator uses them before a node is started.
class ConfigCommandsTest {

  private static final String FILE =
      """
      cluster: demo
      node: n1
      data: data
      members:
        - {id: n1, raft: 127.0.0.1:7101, grpc: 127.0.0.1:7201, dns: 127.0.0.1:5301, http: 127.0.0.1:7301}
      """;

  @TempDir Path directory;

  private String file(String text) throws IOException {
    return Files.writeString(directory.resolve("n1.yaml"), text).toString();
  }

  @Test
  void createWritesWhatEachMachineNeeds() {
    Path target = directory.resolve("files");
    Cli run =
        Cli.run(
            "config",
            "create",
            "--cluster",
            "main",
            "--admin",
            "ada",
            "--folder",
            target.toString(),
            "n1=192.0.2.1",
            "n2=2001:db8::2",
            "n3=ns3.example.net");

    assertThat(run.exitCode()).as(run.err()).isZero();
    for (String node : List.of("n1", "n2", "n3")) {
      Path file = target.resolve(node).resolve("node.yaml");
      assertThat(Cli.run("config", "check", "--config", file.toString()).out())
          .isEqualTo("No errors: node %s of cluster main, one of 3.%n".formatted(node));
    }
    assertThat(target.resolve("n2/planner.env"))
        .content()
        .contains(
            "HOLDFAST_SERVERS=192.0.2.1:7201,[2001:db8::2]:7201,ns3.example.net:7201\n",
            "'/etc/holdfast/certs/planner-n2.crt'",
            "OPTIONS='--check-networks 10.0.0.0/8,");
    assertThat(target.resolve("n2/backup.env")).content().contains("backup-n2.crt", "--keep 14");
    assertThat(target.resolve("ada.env")).content().contains("export ", target + "/ada/ada.key'");
    assertThat(target.resolve("n1/certs/ca.key")).doesNotExist();
  }

  @Test
  void createGivesThePlannersTheirBranch() {
    Path target = directory.resolve("git");
    Cli.run("config", "create", "--cluster=c", "--directory=" + target, "--branch=main", "n1=::1")
        .succeeded();
    assertThat(target.resolve("n1/planner.env")).content().contains(" --branch main'");
  }

  @Test
  void createRefusesWhatWouldNotWork() {
    String there = directory.toString();
    assertThat(
            Cli.run(
                    "config",
                    "create",
                    "--cluster=main",
                    "--folder",
                    there,
                    "--check-networks=all",
                    "n1=192.0.2.1")
                .err())
        .contains("--check-networks: ");
    assertThat(Cli.run("config", "create", "--cluster", "c", "--folder", there, "n1=::1").err())
        .contains("exists already");
    String other = directory.resolve("c").toString();
    assertThat(Cli.run("config", "create", "--cluster", "c", "--folder", other, "n1").err())
        .contains("'n1' is not a node and its machine");
    assertThat(Cli.run("config", "create", "--cluster", "c", "--folder", other, "n1=a:1").err())
        .contains("not a host name or address");
    assertThat(
            Cli.run("config", "create", "--cluster", "c", "--folder", other, "n=::1", "n=::2")
                .err())
        .contains("Node n is listed twice");
    assertThat(Path.of(other)).doesNotExist();
  }

  @Test
  void checkAcceptsAValidFileAndStartsNothing() throws IOException {
    Cli run = Cli.run("config", "check", "--config", file(FILE));

    assertThat(run.exitCode()).isZero();
    assertThat(run.out()).isEqualTo("No errors: node n1 of cluster demo, one of 1.%n".formatted());
    assertThat(directory.resolve("data")).doesNotExist();
  }

  @Test
  void checkShowAndNodeReportEachErrorWithItsPlace() throws IOException {
    String file = file(FILE + "dns: {thread: 2}\nlimits: {calls: 0}\n");
    String age = "dns.max_age=soon";

    Cli check = Cli.run("config", "check", "--config", file, "--set", age);

    assertThat(check.exitCode()).isEqualTo(2);
    assertThat(check.out()).isEmpty();
    assertThat(check.err().lines())
        .containsExactly(
            file + ":6: dns.thread: is an unknown key; did you mean 'threads'?",
            file + ":7: limits.calls: '0' is not a whole number from 1 to 100000",
            "--set dns.max_age=soon: dns.max_age: 'soon' is not a duration; write one such as 500ms,"
                + " 2s, 10m, 24h or 7d");
    assertThat(Cli.run("node", "--config", file, "--set", age)).isEqualTo(check);
    assertThat(Cli.run("config", "show", "--config", file, "--set", age)).isEqualTo(check);
  }

  @Test
  void checkReportsCertificatesThatTheNodeCannotUse() throws IOException {
    String file = file(FILE + "tls: {certificate: n1.crt, key: n1.key, ca: ca.crt}\n");

    Cli missing = Cli.run("config", "check", "--config", file);
    assertThat(missing.exitCode()).isEqualTo(2);
    assertThat(missing.err()).contains("ca.crt", "n1.crt", "n1.key");

    String certs = directory.toString();
    Cli.run("certs", "init", "--cluster", "demo", "--folder", certs);
    Cli.run("certs", "node", "n2", "--host", "127.0.0.1", "--folder", certs);
    Files.move(directory.resolve("n2.crt"), directory.resolve("n1.crt"));
    Files.move(directory.resolve("n2.key"), directory.resolve("n1.key"));
    Cli another = Cli.run("config", "check", "--config", file);
    assertThat(another.exitCode()).isEqualTo(2);
    assertThat(another.err()).contains("is not for node n1 of cluster demo");
  }

  @Test
  void checkReportsADnstapPathThatTheNodeCannotUse() throws IOException {
    Files.writeString(directory.resolve("notes"), "not dnstap");
    Map<String, String> causes =
        Map.of(
            "file: missing/tap", "dnstap.file: there is no directory %s/missing;",
            "file: notes", "dnstap.file: %s/notes exists and is not a dnstap file;",
            "file: .", "dnstap.file: %s exists and is not a dnstap file;",
            "socket: notes", "dnstap.socket: %s/notes is not a socket;");
    for (Map.Entry<String, String> wrong : causes.entrySet()) {
      String file = file(FILE + "dnstap: {" + wrong.getKey() + "}\n");
      Cli check = Cli.run("config", "check", "--config", file);
      assertThat(check.exitCode()).isEqualTo(2);
      assertThat(check.err()).startsWith(file + ":6: " + wrong.getValue().formatted(directory));
    }

    for (String usable : List.of("tap", "data/tap")) {
      Cli.run("config", "check", "--config", file(FILE + "dnstap: {file: " + usable + "}\n"))
          .succeeded();
    }
    Cli later = Cli.run("config", "check", "--config", file(FILE + "dnstap: {socket: s}\n"));
    assertThat(later.exitCode()).isZero();
    assertThat(later.err()).contains("does not exist", "until a reader creates it");
    assertThat(directory.toFile().list()).containsExactlyInAnyOrder("n1.yaml", "notes");
  }

  @Test
  void showPrintsEachValueWithItsSource() throws IOException {
    String file = file(FILE);
    Cli run = Cli.run("config", "show", "--config", file, "--set", "dns.threads=2");

    assertThat(run.exitCode()).isZero();
    assertThat(run.lines())
        .anyMatch(line -> line.matches("KEY +VALUE +FROM"))
        .anyMatch(
            line -> line.matches("data +\\Q%s/data\\E +\\Q%s\\E:3".formatted(directory, file)))
        .anyMatch(line -> line.matches("dns\\.threads +2 +--set dns\\.threads=2"))
        .anyMatch(line -> line.matches("members\\[0]\\.grpc +127\\.0\\.0\\.1:7201 +.*:5"))
        .anyMatch(line -> line.matches("limits\\.calls +1000 +default"));
  }

  @Test
  void allKeysAreListedInPlainText() {
    Cli run = Cli.run("config", "keys");

    assertThat(run.exitCode()).isZero();
    assertThat(run.lines())
        .anyMatch(line -> line.matches("cluster +required +1 to 63 letters.*"))
        .anyMatch(
            line -> line.matches("trace\\.file +none +path +.*\\(see docs/tasks/traces\\.md\\).*"));
    assertThat(run.out()).doesNotContain("`", "](");
  }

  @Test
  void checkReadsTheFileOfPlaces() throws IOException {
    String config = file(FILE + "dns: {places: places.mmdb}\n");

    Cli missing = Cli.run("config", "check", "--config", config);
    assertThat(missing.exitCode()).isEqualTo(2);
    assertThat(missing.err()).contains("dns.places", "does not exist");

    Path places = Files.writeString(directory.resolve("places.mmdb"), "an error page");
    assertThat(Cli.run("config", "check", "--config", config).err()).contains("damaged");

    GeoIpDatabaseFile.write(places, 1, Map.of("10.0.0.0/8", "EU"));
    assertThat(Cli.run("config", "check", "--config", config).exitCode()).isZero();
  }
}
