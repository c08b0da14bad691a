package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.lab.FreePorts;
import dev.holdfast.testing.Transcript;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: curl and lexicon print what the page on the PowerDNS API shows, with a writer's token and
/// the recommended guards, and DNS follows their changes.
@Tag("thorough")
class PowerDnsPageIT {

  private static final Path PAGE = Path.of("../../docs/tasks/powerdns-api.md");

  @Test
  void everyExamplePrintsWhatThePageShows(@TempDir Path directory) throws Exception {
    try (RecommendedZone zone = new RecommendedZone(directory)) {
      zone.createPowerDnsToken();
      zone.run("holdfast zone create example.org. --name-server ns1.eu.example.").succeeded();
      zone.run("holdfast access grant robot writer --zone example.org.").succeeded();
      StringBuilder exports = new StringBuilder();
      List<List<String>> notes = new ArrayList<>();

      for (Transcript step : Transcript.in(zone.withHttpAddress(Files.readString(PAGE)))) {
        if (step.command().startsWith("export ")) {
          exports.append(step.command()).append('\n');
          continue;
        }
        String printed =
            zone.program("sh", "-c", exports + step.command())
                .withVariables(offline(directory))
                .output();
        assertThat(step.shows(printed))
            .withFailMessage(
                "$ %s%n%s%nThe page shows:%n%s", step.command(), printed, step.output())
            .isTrue();
        if (step.command().startsWith("lexicon ")) {
          notes.add(zone.values("note.example.org.", "TXT"));
        }
      }

      assertThat(notes).containsExactly(List.of("hello"), List.of("hello"), List.of());
      assertThat(zone.values("app.eu.example.", "A")).containsExactly("192.0.2.10");
    }
  }

  /// Without a local list of public suffixes, lexicon would try to download one. So its HTTPS
  /// requests go to a proxy on loopback that does not exist.
  private static Map<String, String> offline(Path directory) {
    return Map.of(
        "https_proxy",
        "http://127.0.0.1:" + FreePorts.next(),
        "TLDEXTRACT_CACHE_PATH",
        directory.resolve("suffixes").toString());
  }
}
