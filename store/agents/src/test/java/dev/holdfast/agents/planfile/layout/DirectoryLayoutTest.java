package dev.holdfast.agents.planfile.layout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agents.planfile.PlanDirectory;
import dev.holdfast.agents.planfile.check.PlanCheck;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planfile.problem.InvalidPlanException;
import dev.holdfast.record.DomainName;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Repositories whose zone files are named as for BIND, and which have other programs' files too.
class DirectoryLayoutTest {

  private static final String SOA = " IN SOA ns.test. root.test. (\n  1 7200 900 1209600 300 )\n";
  private static final String RECORDS = "@ NS ns.test.\nwww A 192.0.2.1\n";
  private static final String ZONE = "$TTL 60\n@" + SOA + RECORDS;
  private static final String REVERSE =
      "$ORIGIN 2.0.192.in-addr.arpa.\n$TTL 60\n@" + SOA + "@ NS ns.test.\n1 PTR www.test.\n";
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

    PlanCheck check = PlanCheck.of(PlanSource.of(directory).with(PlanSource.Naming.BIND));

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
  @ValueSource(
      strings = {
        "db.192.0.2",
        "db.2.0.192",
        "192.0.2",
        "192.0.2.db",
        "192.0.2.rev",
        "rev.192.0.2",
        "db.192.0.2.0_24",
        "db.192:0:2",
        "lan.rev",
        "db.reverse",
        "2.0.192.in-addr.arpa.rev"
      })
  void theSoaGivesAReverseFileItsZoneOnlyWithTheOption(String name) throws IOException {
    write(name, REVERSE);
    write("eu.example.zone", ZONE);

    assertThat(PlanDirectory.read(bySoa()).endpoints())
        .containsKey(DomainName.of("1.2.0.192.in-addr.arpa."));
    for (PlanSource before : List.of(PlanSource.of(directory), source())) {
      PlanCheck check = PlanCheck.of(before);
      assertThat(check.errors()).isEmpty();
      assertThat(check.contents().zones()).containsOnly(DomainName.of("eu.example."));
      assertThat(check.warnings())
          .singleElement()
          .asString()
          .contains("add --zone-from-soa to read it into zone 2.0.192.in-addr.arpa.");
    }
  }

  @Test
  void aNetworkWithTheExtensionZoneStaysAnErrorWithoutTheOptionUnlessTheUserNamesIt()
      throws IOException {
    assertError("192.0.2.zone", REVERSE, "add --zone-from-soa");

    Path file = write("192.0.2.zone", REVERSE);
    DomainName zone = DomainName.of("2.0.192.in-addr.arpa.");
    assertThat(PlanDirectory.read(bySoa()).zones()).containsOnly(zone);
    assertThat(PlanDirectory.read(file).zones()).containsOnly(zone);
  }

  @ParameterizedTest
  @ValueSource(strings = {"192.0.2.zone", "192-0-2.zone", "10.zone", "reverse.zone"})
  void aNetworkIsNoZoneAndTheWarningAsksForTheOrigin(String name) throws IOException {
    Path file = write(name, ZONE);
    write("eu.example.zone", ZONE);

    assertThat(PlanDirectory.read(file).zones()).isEmpty();
    for (PlanSource source : List.of(PlanSource.of(directory), bySoa())) {
      PlanCheck check = PlanCheck.of(source);
      assertThat(check.errors()).isEmpty();
      assertThat(check.contents().zones()).containsOnly(DomainName.of("eu.example."));
      assertThat(check.warnings())
          .singleElement()
          .matches(it -> it.isStrict() && it.reason().contains("$ORIGIN"));
    }
  }

  @Test
  void aYamlFileThatIsNamedAfterANetworkIsSkippedWithAWarning() throws IOException {
    write("192.0.2.yaml", "'1': {type: PTR, value: www.eu.example.}");

    assertThat(read().zones()).isEmpty();
    assertThat(read().remarks()).singleElement().asString().contains("2.0.192.in-addr.arpa.yaml");
  }

  @Test
  void aFileThatStatesAZoneOfNumbersKeepsIt() throws IOException {
    write("42.zone", "$ORIGIN 42.\n" + ZONE);

    assertThat(PlanDirectory.read(directory).zones()).containsOnly(DomainName.of("42."));
  }

  @Test
  void aZoneWhoseNameResemblesANetworkOrANumberedCopyIsRead() throws IOException {
    write("db-1.zone", ZONE);
    write("db_2.yaml", "'': {type: A, value: 192.0.2.1}");
    write("db.lab.old2", "$ORIGIN lab.old2.\n" + ZONE);
    write("db.eu.example.bak2", ZONE);
    write("db.eu.example.old.1", "$ORIGIN eu.example.\n" + ZONE);
    write("db.eu.example.orig-2026", "");

    assertThat(read().zones())
        .map(DomainName::toString)
        .containsOnly("db-1.", "db_2.", "lab.old2.");
    assertThat(PlanCheck.of(source()).warnings()).isEmpty();
  }

  @Test
  void aReverseFileGetsItsZoneOnceItsMissingIncludeHasArrived() throws IOException {
    Path file = write("db.192.0.2", "$ORIGIN 2.0.192.in-addr.arpa.\n$INCLUDE head.inc\n");
    PlanLayout layout = new DirectoryLayout(bySoa());
    assertThat(layout.zoneOfSoa(file)).isEmpty();

    write("head.inc", ZONE);

    assertThat(layout.zoneOfSoa(file)).contains(DomainName.of("2.0.192.in-addr.arpa."));
  }

  @Test
  void theOptionReadsNoLeftoverOrTemplateAndHidesNoMistake() throws IOException {
    List<String> endings = List.of(".dpkg-old", ".ucf-dist", ".rpmnew", ".bak2", ".tmp", ".j2");
    for (String ending : endings) {
      write("db.192.0.2" + ending, REVERSE);
    }
    write("db.eu.example.dpkg-old", ZONE);
    assertThat(PlanDirectory.read(bySoa()).zones()).isEmpty();
    assertThat(PlanDirectory.read(bySoa()).ignored()).hasSize(endings.size() + 1);

    write("3.0.192.in-addr.arpa.zone", REVERSE);
    write("db.198.51.100", "");
    assertThatThrownBy(() -> PlanDirectory.read(bySoa()))
        .hasMessageContaining("the file is named after zone 3.0.192.in-addr.arpa.")
        .hasMessageContaining("db.198.51.100");
  }

  @ParameterizedTest
  @CsvSource({"2, 600, true", "1, 600, false", "-5, 600, false", "2, 512, false"})
  void aJournalThatIsAheadOfItsFileGetsAWarningThatIsNotStrict(int serial, int end, boolean warns)
      throws IOException {
    write("eu.example.zone", ZONE);
    ByteBuffer header =
        ByteBuffer.allocate(64).put(";BIND LOG V9.2\n\0".getBytes(StandardCharsets.US_ASCII));
    header.putInt(1).putInt(512).putInt(serial).putInt(end);
    Files.write(directory.resolve("eu.example.zone.jnl"), header.array());

    assertThat(PlanCheck.of(source()).warnings())
        .hasSize(warns ? 1 : 0)
        .allMatch(it -> !it.isStrict() && it.reason().contains("rndc sync"));
  }

  private PlanSource bySoa() {
    return PlanSource.of(directory).with(PlanSource.Naming.SOA);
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
    return PlanSource.of(directory).with(PlanSource.Naming.BIND);
  }

  private PlannedContents read() throws IOException {
    return PlanDirectory.read(source());
  }

  private Path write(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text);
  }
}
