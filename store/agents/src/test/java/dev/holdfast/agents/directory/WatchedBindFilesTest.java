package dev.holdfast.agents.directory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.agents.planfile.layout.PlanSource;
import dev.holdfast.record.DomainName;
import java.nio.file.Files;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// A planner on a directory whose zone files are named as for BIND.
class WatchedBindFilesTest extends DirectoryFixture {

  private static final String ZONE =
      "$TTL 60\n@ SOA ns.test. root.test. 1 7200 900 1209600 300\n" + APEX + "www A 192.0.2.%d\n";

  @Test
  void withoutTheFlagThePlannerPublishesNoSuchFileAndLogsHowToOptIn() throws Exception {
    write("db.eu.example", ZONE.formatted(1));
    write("us.example.yaml", entry("www", 1));
    write("docker-compose.yml", "services: {}\n");
    start();

    assertThat(poll().zones()).containsOnlyKeys(DomainName.of("us.example."));
    pollUntil(_ -> !logged("add --bind-names").isEmpty());
    assertThat(logged("docker-compose.yml")).hasSize(1);
  }

  @Test
  void otherFilesAreNoZonesWhileTheyAreWrittenOrDeleted() throws Exception {
    write("notes.md", "# Notes\n");
    write("scripts/check.sh", "");
    startWithFlag(Duration.ofMinutes(1));
    assertThat(poll().zones()).isEmpty();

    write("notes.md", "# More notes\n");
    assertThat(poll().zones()).isEmpty();
    Files.delete(directory.resolve("notes.md"));
    assertThat(poll().zones()).isEmpty();
    assertThat(logged("notes.md")).singleElement().asString().contains("not a plan file");
  }

  @Test
  void aFileThatWasReadOnceKeepsItsNamesWhateverIsWrittenIntoIt() throws Exception {
    write("eu.example", "#!/bin/sh\n");
    startWithFlag(Duration.ZERO);
    assertThat(poll().zones()).isEmpty();
    write("eu.example", ZONE.formatted(1));
    pollUntil("www.eu.example.", 1);

    rename("eu.example", "#!/bin/sh\n");
    DirectoryContents read = pollUntil(it -> zone(it, "eu.example.").problem().isPresent());

    assertThat(zone(read, "eu.example.").problem().orElseThrow()).contains("is no zone file");
    assertThat(addresses(read, "www.eu.example.")).containsExactly(1);
    rename("eu.example", ZONE.formatted(2));
    pollUntil("www.eu.example.", 2);
  }

  @Test
  void aReverseFileFollowsItsSoaAndKeepsItsZoneWhileItIsDamaged() throws Exception {
    String first = "2.0.192.in-addr.arpa.";
    String second = "3.0.192.in-addr.arpa.";
    write("db.192.0.2", ZONE.formatted(1));
    start(
        PlanSource.of(directory).with(PlanSource.Naming.SOA), Duration.ZERO, FileEvents.ofSystem());
    assertThat(poll().zones()).isEmpty();

    rename("db.192.0.2", "$ORIGIN " + first + "\n" + ZONE.formatted(1));
    assertThat(pollUntil("www." + first, 1).zones()).containsOnlyKeys(DomainName.of(first));

    rename("db.192.0.2", ZONE.formatted(2));
    DirectoryContents read = pollUntil(it -> zone(it, first).problem().isPresent());
    assertThat(zone(read, first).problem().orElseThrow()).contains("no longer has the SOA");
    assertThat(addresses(read, "www." + first)).containsExactly(1);

    rename("db.192.0.2", "$ORIGIN " + second + "\n" + ZONE.formatted(3));
    pollUntil("www." + second, 3);
    pollUntil(it -> it.zones().values().stream().allMatch(zone -> zone.problem().isEmpty()));
  }

  private void startWithFlag(Duration settle) {
    start(PlanSource.of(directory).with(PlanSource.Naming.BIND), settle, FileEvents.ofSystem());
  }
}
