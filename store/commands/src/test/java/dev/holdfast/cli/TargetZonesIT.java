package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.lab.NameServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The command adopts and releases zones of a real Knot server. It needs `knotd` on the PATH.
@Tag("thorough")
class TargetZonesIT {

  private static final String ZONE = "adopted.test.";
  private static final String GUARDED = "guarded-adoption.test.";

  @TempDir Path directory;

  private NameServer server;
  private Path key;

  @BeforeEach
  void start() throws Exception {
    server =
        NameServer.start(
            NameServer.Kind.KNOT, directory, List.of(ZONE, GUARDED), "api A 192.0.2.99");
    key = Files.writeString(directory.resolve("edge.key"), NameServer.KEY);
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private Cli run(String command, String... more) {
    return runIn(ZONE, command, more);
  }

  private Cli runIn(String zone, String command, String... more) {
    String[] arguments = {
      "target",
      command,
      "edge-9",
      "--dns-server",
      "127.0.0.1:" + server.address().getPort(),
      "--tsig-key",
      key.toString(),
      "--zone",
      zone
    };
    return SharedNode.run(Cli.with(arguments, more));
  }

  @Test
  void aZoneIsComparedAdoptedAndReleased() {
    SharedNode.done("zone", "create", ZONE, "--name-server", "ns1.test.");
    SharedNode.done("records", "put", "api." + ZONE, "60", "A", "192.0.2.1");

    Cli shown = run("adopt");
    Cli adopted = run("adopt", "--yes");
    Cli again = run("adopt");
    Cli held = run("show");
    Cli released = run("release");

    assertThat(shown.out()).contains("- 60 A 192.0.2.99", "+ 60 A 192.0.2.1", "1 name would");
    assertThat(shown.err()).contains("Nothing was changed");
    assertThat(adopted.err()).contains("adopted.test. is adopted at edge-9", "2 names written");
    assertThat(again.out()).contains("0 names would change, 0 would only be marked");
    assertThat(held.out()).containsPattern("api.adopted.test. +[0-9]+ +60 A 192.0.2.1");
    assertThat(SharedNode.run("target", "show", "edge-9").err())
        .contains("no target 'edge-9'", "direct changes never are", "--dns-server");
    assertThat(released.err()).contains("1 marker removed", "holdfast target forget edge-9");
  }

  @Test
  void aKeyThatTheServerDoesNotHaveIsRefused() throws Exception {
    Files.writeString(key, NameServer.KEY.replace("\"holdfast\"", "\"other\""));

    Cli run = run("release");

    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err()).contains("Target edge-9 (127.0.0.1:", "zone adopted.test.", "key other");
  }

  @Test
  void anAdoptionExitsWithOneWhileAGuardRefusesAName() {
    String api = "api." + GUARDED;
    SharedNode.done("zone", "create", GUARDED, "--name-server", "ns1.test.");
    SharedNode.done("records", "put", api, "60", "TXT", "moved");

    Cli shown = runIn(GUARDED, "adopt");
    Cli adopted = runIn(GUARDED, "adopt", "--yes");

    assertThat(shown.out()).contains("never-empty", "1 would be refused");
    assertThat(shown.exitCode()).isOne();
    assertThat(adopted.exitCode()).isOne();
    assertThat(runIn(GUARDED, "adopt").out()).contains("- 60 A 192.0.2.99");
    SharedNode.done("records", "put", api, "60", "A", "192.0.2.1");
    runIn(GUARDED, "adopt", "--yes").succeeded();
  }
}
