package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.server.TestCluster;
import dev.holdfast.server.TestNodeFile;
import dev.holdfast.testing.TestTimeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: drains, diffs, drift and retirement see the records that outsiders get from the parent of
/// a private zone, and leave its delegation and glue alone.
@Tag("thorough")
class ParentRecordsIT {

  private static final String STEADY =
      """
      a: {type: A, value: 198.51.100.1}
      b: {type: A, value: 198.51.100.1}
      c: {type: A, value: 198.51.100.1}
      d: {type: A, value: 198.51.100.1}
      """;

  @AutoClose
  private static final TestCluster CLUSTER =
      TestCluster.start(
          TestNodeFile.single()
              .with("dns.private_zones", "corp.example.=10.0.0.0/8")
              .with("dns.parent_records", "publish"));

  @TempDir Path files;

  @Test
  void theRecordsOfTheParentAreTreatedLikeItsOtherNames() throws IOException {
    for (String zone : new String[] {"example.", "corp.example.", "open.example."}) {
      done("zone create %s --name-server ns1.example.net.".formatted(zone));
    }
    Files.writeString(files.resolve("corp.example.yaml"), "www: {type: A, value: 10.0.0.1}\n");
    Files.writeString(
        files.resolve("example.yaml"),
        STEADY
            + """
            corp: [{type: NS, value: ns.corp.example.}, {type: A, value: 192.0.2.1}]
            ns.corp: {type: A, value: 192.0.2.53}
            www.corp: {type: A, value: 192.0.2.2}
            """);
    done("plan submit %s --source dns --enact".formatted(files));
    assertThat(done("records put www.open.example.@example. 60 A 192.0.2.3"))
        .contains("\nwww.open.example.@example. A");

    assertThat(run("drain 192.0.2.0/24 --dry-run").out())
        .containsPattern("\ncorp.example.@example. +192.0.2.1 +stays: not in a pool")
        .containsPattern("\nwww.corp.example.@example. +192.0.2.2 +stays: not in a pool")
        .contains("2 would keep a drained address");

    Files.writeString(files.resolve("example.yaml"), STEADY);
    Cli diff = run("plan diff " + files);
    assertThat(diff.out() + diff.err())
        .contains("www.corp.example.@example.", "They lack 2 live names", "no permission")
        .doesNotContain("ns.corp");
    done("plan submit %s --source dns --enact".formatted(files));
    assertThat(run("drift").out())
        .contains("\ncorp.example.@example.", "\nwww.corp.example.@example.")
        .doesNotContain("ns.corp");
    assertThat(done("explain www.corp.example.")).doesNotContain("has left");

    done("retire allow example. --delay 1s --budget 10/1d");
    await()
        .atMost(TestTimeouts.WAIT)
        .until(() -> !done("zone export example.").contains("192.0.2.2"));
    assertThat(done("zone export example."))
        .contains("ns.corp.example.", "192.0.2.53")
        .doesNotContain("192.0.2.1\n");
    assertThat(done("records get www.corp.example.")).contains("10.0.0.1");
    assertThat(run("drift").out()).doesNotContain("corp.example.@");
  }

  private static String done(String line) {
    return run(line).succeeded().out();
  }

  private static Cli run(String line) {
    return Cli.run(
        Cli.with(
            line.split(" "), "--server", CLUSTER.grpcAddresses().getFirst(), "--timeout", "1m"));
  }
}
