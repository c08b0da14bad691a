package dev.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.lab.FreePorts;
import dev.holdfast.server.config.ConfigLoader;
import dev.holdfast.server.config.ConfigSources;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.testing.dns.SecondaryServer;
import dev.holdfast.v1.ListSecondariesRequest;
import dev.holdfast.v1.Secondary;
import dev.holdfast.v1.SecondaryState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Goal: an outside Knot that keeps its copy of a zone that has become private stays listed while
/// it answers, gets nothing more of the zone, and counts for no alert.
@Tag("thorough")
class ExposedSecondaryTest {
  private static final int PORT = FreePorts.next();
  private static final TestNodeFile FILE = TestNodeFile.single().withSecondary(PORT);
  private static final String WITH_ZONE =
      """
      remote:
        - id: holdfast
          address: 127.0.0.1@%d
      zone:
        - domain: example.
          master: holdfast
          acl: here
      """;

  @RegisterExtension private final OneNode one = new OneNode(_ -> FILE);
  @TempDir private Path directory;

  @Test
  void aSecondaryStaysListedWhileItAnswersForAZoneThatAReloadHasMadePrivate() throws IOException {
    Path configuration = one.config().dataDirectory().getParent();
    ConfigLoader loader = new ConfigLoader(ConfigSources.of(FILE.write(configuration)));
    one.planner().importZone(Planner.address("www.example.", "192.0.2.1"));
    try (SecondaryServer _ = knot("with", WITH_ZONE.formatted(one.config().self().dns().port()))) {
      int copied = awaitState(SecondaryState.SECONDARY_STATE_CURRENT).getSerial();

      FILE.with("dns.private_zones", "example.=10.0.0.0/8").write(configuration);
      one.node().reload(loader.reload());
      one.planner().importZone(Planner.address("secret.example.", "10.0.0.1"));

      Secondary exposed = awaitState(SecondaryState.SECONDARY_STATE_EXPOSED);
      assertThat(exposed.getSerial()).isEqualTo(copied).isLessThan(exposed.getCurrentSerial());
      assertThat(exposed.getNextStep()).contains("remove the private zone example.");
      assertThat(new Dig(PORT).ask("secret.example.", "A").rcode()).isEqualTo("NXDOMAIN");
      assertThat(one.node().currentMetrics())
          .contains("holdfast_secondary_zones 0.0", "holdfast_secondary_delay_max_seconds 0.0");
    }
    try (SecondaryServer _ = knot("without", "")) {
      await().atMost(TestTimeouts.WAIT).until(() -> listed().isEmpty());
    }
  }

  private SecondaryServer knot(String name, String zones) throws IOException {
    return SecondaryServer.start(SecondaryServer.Kind.KNOT, directory.resolve(name), PORT, zones);
  }

  private Secondary awaitState(SecondaryState state) {
    return await()
        .atMost(TestTimeouts.WAIT)
        .until(this::listed, all -> all.size() == 1 && all.getFirst().getState() == state)
        .getFirst();
  }

  private List<Secondary> listed() {
    return one.node()
        .zones()
        .listSecondaries(ListSecondariesRequest.getDefaultInstance())
        .getSecondariesList();
  }
}
