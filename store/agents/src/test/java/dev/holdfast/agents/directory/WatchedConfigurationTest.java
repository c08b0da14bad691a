package dev.holdfast.agents.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.agents.planfile.layout.PlanSource;
import dev.holdfast.record.DomainName;
import dev.holdfast.testing.TestTimeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/// A planner follows a configuration file of octoDNS, and the files that it names.
class WatchedConfigurationTest extends DirectoryFixture {

  private static final String CONFIGURATION =
      """
      providers:
        files:
          class: octodns.provider.yaml.YamlProvider
          directory: zones
          split_extension: .d
          shared_filename: all.yaml
          default_ttl: %d
        unshared: {class: octodns.provider.yaml.YamlProvider, directory: zones}
      processors: {mine: {class: my.Filter}}
      zones: {%s}
      """;

  private static final String ALL = "'*': {sources: [files]}";
  private static final String EU = "eu.example.: {sources: [files]}";

  @Test
  void followsTheFilesAndTheConfiguration() throws Exception {
    startWithAllZones();
    assertThat(names(poll()))
        .containsExactly(
            "all.eu.example.", "www.eu.example.", "all.us.example.", "www.us.example.");

    rename("zones/us.example.d/www.yaml", entry("www", 2));
    assertThat(ttl(pollUntil("www.us.example.", 2), "www.us.example.")).isEqualTo(60);
    rename("zones/all.yaml", entry("all", 3));
    pollUntil("all.us.example.", 3);
    pollUntil("all.eu.example.", 3);

    rename("main.yaml", CONFIGURATION.formatted(30, EU));
    DirectoryContents read =
        pollUntil(it -> it.zones().size() == 1 && ttl(it, "www.eu.example.") == 30);
    assertThat(names(read)).containsExactly("all.eu.example.", "www.eu.example.");
  }

  @Test
  void aZoneStillFollowsTheSharedFileAfterAnEditOfItsOnlyFile() throws Exception {
    startWithAllZones();
    // A file that was written within the last tick is read twice, and the whole zone with it.
    FileStamp newest = FileStamp.of(directory.resolve("main.yaml"));
    await().atMost(TestTimeouts.WAIT).until(() -> !newest.isRecentAt(Instant.now()));
    poll();
    rename("zones/eu.example.yaml", entry("www", 2));
    pollUntil("www.eu.example.", 2);

    rename("zones/all.yaml", entry("all", 3));

    pollUntil("all.eu.example.", 3);
  }

  @Test
  void anErrorInTheEntryOfAZoneStopsOnlyThatZone() throws Exception {
    startWithAllZones();
    poll();

    rename(
        "main.yaml",
        CONFIGURATION.formatted(
            30,
            EU
                + ", us.example.: {sources: [files], processors: [mine]}, no.example.: {sources: [unshared]}, parked.example.: {sources: [files]}"));
    DirectoryContents read =
        pollUntil(it ->
            zone(it, "us.example.").problem().isPresent() && ttl(it, "www.eu.example.") == 30);

    assertThat(zone(read, "us.example.").problem().orElseThrow()).contains("'mine'");
    assertThat(ttl(read, "www.us.example.")).isEqualTo(60);
    assertThat(logged("zones.no.example.")).hasSize(1);
    pollUntil("all.parked.example.", 1);
  }

  @Test
  void anEmptiedOrMissingConfigurationLeavesTheContents() throws Exception {
    Path file = startWithAllZones();
    DirectoryContents first = poll();

    rename("main.yaml", "");
    assertThat(pollUntil(it -> it.problem().isPresent()).contents()).isSameAs(first.contents());
    Files.delete(file);
    pollUntil(it -> it.problem().orElseThrow().contains("does not exist"));

    rename("main.yaml", CONFIGURATION.formatted(60, ALL));
    assertThat(pollUntil(it -> it.problem().isEmpty()).contents()).isSameAs(first.contents());
  }

  @Test
  void aReloadReadsAConfigurationThatHasNotSettled() throws Exception {
    Path file = startWithAllZones();
    start(
        new PlanSource(file, directory, OptionalInt.empty(), false),
        Duration.ofDays(1),
        FileEvents.ofSystem());
    assertThat(poll().problem()).isPresent();

    watched.reload();

    pollUntil("www.eu.example.", 1);
  }

  private Path startWithAllZones() throws IOException {
    write("zones/eu.example.yaml", entry("www", 1));
    write("zones/us.example.d/www.yaml", entry("www", 1));
    write("zones/all.yaml", entry("all", 1));
    Path file = write("main.yaml", CONFIGURATION.formatted(60, ALL));
    start(
        new PlanSource(file, directory, OptionalInt.empty(), false),
        Duration.ZERO,
        FileEvents.ofSystem());
    return file;
  }

  private static int ttl(DirectoryContents read, String name) {
    return read.contents().endpoints().get(DomainName.of(name)).asList().getFirst().ttlSeconds();
  }
}
