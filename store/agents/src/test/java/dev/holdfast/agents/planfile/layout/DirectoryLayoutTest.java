package dev.holdfast.agents.planfile.layout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agents.planfile.PlanDirectory;
import dev.holdfast.agents.planfile.check.PlanCheck;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planfile.problem.InvalidPlanException;
import dev.holdfast.record.DomainName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Repositories whose zone files are named as for BIND, and which have other programs' files too.
class DirectoryLayoutTest {

  private static final String SOA = " IN SOA ns.test. root.test. (\n  1 7200 900 1209600 300 )\n";
  private static final String RECORDS = "@ NS ns.test.\nwww A 192.0.2.1\n";
  private static final String ZONE = "$TTL 60\n@" + SOA + RECORDS;
  private static final String COMPOSE = "services:\n  bind:\n    image: bind9\n    volumes: []\n";

  @TempDir Path directory;

  @Test
  void readsTheFilesWhoseSoaOrOriginConfirmsTheirZone() throws IOException {
    write("a.example", ZONE);
    write("db.b.example", "; dumped\n$ORIGIN .\nb.example 60" + SOA + " NS ns.test.\n");
    write("c.example.db", "$ORIGIN c.example.\n$TTL 60\n" + RECORDS);
    write("db.lan", "lan. 60" + SOA + RECORDS);
    write("d.example", "$INCLUDE common.soa\n$INCLUDE db.common.example\n");
    write("common.soa", "$TTL 60\n@" + SOA);
    write("db.common.example", RECORDS);

    PlannedContents contents = read();

    assertThat(contents.zones())
        .extracting(DomainName::toString)
        .containsExactlyInAnyOrder("a.example.", "b.example.", "c.example.", "d.example.", "lan.");
    assertThat(contents.ignored()).isEmpty();
    assertThat(contents.remarks()).noneMatch(it -> it.reason().contains("not read"));
  }

  @Test
  void withoutTheFlagOnlyANamedFileIsReadAndTheOthersGetAWarningWithTheFlag() throws IOException {
    Path file = write("db.eu.example", ZONE);
    write("us.example.zone", ZONE);

    assertThat(PlanDirectory.read(directory).zones()).containsOnly(DomainName.of("us.example."));
    assertThat(PlanCheck.of(PlanSource.of(directory)).warnings())
        .singleElement()
        .asString()
        .contains("db.eu.example: the file is not read", "add --bind-names");
    assertThat(PlanDirectory.read(file).zones()).containsOnly(DomainName.of("eu.example."));
  }

  @Test
  void skipsAndNamesTheFilesOfOtherPrograms() throws IOException {
    Map<String, String> others =
        Map.of(
            "Makefile", "check:\n\tnamed-checkconf\n",
            "zones.md", "# Zones\n```\n" + ZONE + "```\n",
            "new-zone.sh", "#!/bin/sh\ncat <<END\n" + ZONE + "END\n",
            "named.conf.local", "zone \"eu.example\" { type master; };\n",
            "LICENSE.zone", "Apache License\nVersion 2.0\n",
            "requirements.txt", "",
            "db.eu.example.signed", ZONE,
            "docker-compose.override.yml", COMPOSE,
            "mkdocs.yml", "theme: !!python/name:material\n",
            "deploy.yaml", "apiVersion: v1\nspec: {type: ClusterIP}\n---\napiVersion: v1\n");
    for (var other : others.entrySet()) {
      write(other.getKey(), other.getValue());
    }
    write("db.eu.example", ZONE);

    PlanCheck check = PlanCheck.of(PlanSource.of(directory).withBindNames());

    assertThat(check.errors()).isEmpty();
    assertThat(check.warnings()).isEmpty();
    assertThat(check.contents().zones()).containsOnly(DomainName.of("eu.example."));
    assertThat(check.contents().ignored())
        .map(it -> Path.of(it).getFileName().toString())
        .containsExactlyInAnyOrderElementsOf(others.keySet());
  }

  @Test
  void warnsOfFilesWithRecordsThatConfirmNoZone() throws IOException {
    write("db.192.0.2", ZONE);
    write("db.local", ZONE);
    write("eu.example.internal", "$ORIGIN eu.example.\n" + ZONE);
    write("hosts.example", "$TTL 60\n" + RECORDS);

    PlannedContents contents = read();

    assertThat(contents.zones()).isEmpty();
    assertThat(contents.remarks())
        .zipSatisfy(
            List.of("ZONE.zone", "ZONE.zone", "is that of zone eu.example.", "no SOA or $ORIGIN"),
            (remark, cause) -> assertThat(remark.reason()).contains("is not read", cause));
  }

  @ParameterizedTest
  @ValueSource(strings = {"eu.example", "db.eu.example", "eu.example.db"})
  void aZoneFileThatIsCutOffAnywhereIsNotSkipped(String name) throws IOException {
    for (String text : List.of(ZONE, "; Shop\n$ORIGIN eu.example.\n@" + SOA, "eu.example." + SOA)) {
      for (int length = 0; length <= text.length(); length++) {
        Path file = write(name, text.substring(0, length));
        assertThat(PlanLayout.ofDirectory(source()).skipped(List.of(file)))
            .as(text.substring(0, length))
            .isEmpty();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"lan.yaml", "eu.example.yaml", "compose.example.yaml"})
  void aYamlPlanFileThatIsCutOffAnywhereIsNotSkipped(String name) throws IOException {
    String text = "services:\n  type: A\n  value: 192.0.2.1\n  image: a note\n";
    for (int length = 0; length <= text.length(); length++) {
      Path file = write(name, text.substring(0, length));
      assertThat(PlanLayout.ofDirectory(source()).skipped(List.of(file)))
          .as(text.substring(0, length))
          .isEmpty();
    }
  }

  @Test
  void aDamagedFileIsAnError() throws IOException {
    assertError("eu.example", "<<<<<<< HEAD\n" + ZONE, "eu.example:1: ");
    assertError("eu.example", "\0".repeat(100), "eu.example:1: ");
    assertError("eu.example", ZONE.replace("SOA", "S0A"), "eu.example:2: ");
    assertError("eu.example", "$ORIGIN eu.exmaple.\n" + ZONE, "is that of zone eu.exmaple.");
    assertError("eu.example", "<html>Bad gateway</html>\n", "is no zone file");
    assertError("db.eu.example", "<html>Bad gateway</html>\n", "is no zone file");
    assertError("lan.zone", "<html>Bad gateway</html>\n", "lan.zone:1: ");
    assertError("db.lan", "", "holds no records");
    assertError("eu.example.yaml", COMPOSE, "eu.example.yaml:2: ");
    assertError("lan.yaml", "www: 192.0.2.1\napi: 192.0.2.2\n", "lan.yaml:1: ");
  }

  @Test
  void noFileIsSkippedInAZoneThatHasAnotherOne() throws IOException {
    write("eu.example.yaml", "api: {type: A, value: 192.0.2.2}");

    assertError("eu.example", "#!/bin/sh\n", "is no zone file");
    assertError("db.eu.example", "$TTL 60\n" + RECORDS, "no SOA or $ORIGIN");
  }

  private void assertError(String name, String text, String error) throws IOException {
    Path file = write(name, text);
    assertThatThrownBy(this::read)
        .isInstanceOf(InvalidPlanException.class)
        .hasMessageContaining(error);
    Files.delete(file);
  }

  private PlanSource source() {
    return PlanSource.of(directory).withBindNames();
  }

  private PlannedContents read() throws IOException {
    return PlanDirectory.read(source());
  }

  private Path write(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text);
  }
}
