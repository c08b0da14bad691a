package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.util.JsonFormat;
import dev.holdfast.dns.zonefile.ZoneFile;
import dev.holdfast.dns.zonefile.ZoneFileReader;
import dev.holdfast.dns.zonefile.ZoneGenerator;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.ExportChunk;
import dev.holdfast.v1.ListZonesResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Zones and zone files by the command, against a real node.
@Tag("thorough")
class ZoneCommandsIT {

  @TempDir Path directory;

  @Test
  void createsAndChangesTheSoaRecord() {
    Cli created =
        SharedNode.done(
            "zone",
            "create",
            "soa.test.",
            "--name-server",
            "ns.soa.test.,ns.invalid.",
            "--mailbox",
            "a.b@example.com",
            "--retry",
            "7");
    SharedNode.done("records", "put", "www.soa.test.", "60", "A", "192.0.2.1");

    Cli changed = SharedNode.done("zone", "set-soa", "soa.test.", "--minimum", "300");
    Cli repeated = SharedNode.done("zone", "set-soa", "soa.test.", "--minimum", "300");

    long serial = Long.parseLong(created.lines().getFirst().replaceAll("\\D", ""));
    assertThat(created.err()).hasLineCount(1).contains("ns.soa.test. of soa.test. has no address");
    assertThat(created.out())
        .contains("SOA ns.soa.test. a\\.b.example.com. %d 3600 7 604800 60".formatted(serial));
    assertThat(changed.out())
        .contains("was changed", "a\\.b.example.com. %d 3600 7 604800 300".formatted(serial + 2));
    assertThat(repeated.out()).contains("is unchanged", " %d 3600 ".formatted(serial + 2));
    assertThat(SharedNode.done("zone", "export", "soa.test.").out())
        .contains("192.0.2.1", "ns.invalid.", "300");
  }

  @Test
  void aSerialCanOnlyBeRaised() {
    SharedNode.done("zone", "create", "serial.test.", "--name-server", "ns.invalid.");

    assertThat(SharedNode.done("zone", "set-soa", "serial.test.", "--serial", "2026120101").out())
        .contains("was changed", " 2026120101 ");
    assertThat(SharedNode.done("zone", "set-soa", "serial.test.", "--serial", "2026120101").out())
        .contains("is unchanged", " 2026120101 ");
    for (String older : List.of("2026120100", "4173603749")) {
      assertThat(SharedNode.run("zone", "set-soa", "serial.test.", "--serial", older).err())
          .contains("has serial 2026120101", "RFC 1982");
    }
    for (String wrong : List.of("0", "4294967296", "today")) {
      assertThat(SharedNode.run("zone", "set-soa", "serial.test.", "--serial", wrong).err())
          .contains("is not a serial from 1 to 4294967295");
    }
  }

  private Cli importSame(int serial, String records) throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("same.test.zone"),
            "$TTL 60\n@ SOA ns.invalid. root %d 3600 600 86400 60\n@ NS ns.invalid.\n%s"
                .formatted(serial, records));
    return SharedNode.done("zone", "import", file.toString(), "--output", "json");
  }

  private static String unchangedNames() {
    return SharedNode.done("records", "get", "same.test.", "a.same.test.").out();
  }

  @Test
  void anImportLeavesTheGenerationsOfUnchangedNames() throws IOException {
    importSame(1, "a A 192.0.2.1\nb A 192.0.2.2\n");
    String before = unchangedNames();

    Cli changed = importSame(2, "a A 192.0.2.1\nb A 192.0.2.3\nc A 192.0.2.4\n");
    Cli onlySerial = importSame(77, "a A 192.0.2.1\nb A 192.0.2.3\nc A 192.0.2.4\n");

    assertThat(changed.out()).containsPattern("\"enacted_?[cC]ount\": \"2\"");
    assertThat(onlySerial.out()).contains("\"serial\": 77");
    assertThat(unchangedNames()).isEqualTo(before);
    assertThat(SharedNode.done("records", "list", "--zone", "same.test.").lines()).hasSize(5);
  }

  @Test
  void theRollbackOfAnImportOfNewNamesIsRefusedInOneSentence() throws IOException {
    SharedNode.done("zone", "create", "new.test.", "--name-server", "ns.invalid.");
    Path file =
        Files.writeString(
            directory.resolve("new.test.zone"),
            "$TTL 60\n@ SOA ns.invalid. root 1 3600 600 86400 60\n@ 3600 NS ns.invalid.\n$GENERATE 1-90 h$ A 192.0.2.$\n");
    String plan =
        SharedNode.done("zone", "import", file.toString(), "--output", "json")
            .out()
            .replaceFirst("(?s).*\"generation\": \"([0-9]+)\".*", "$1");

    assertThat(SharedNode.run("plan", "rollback", "--plan", plan).err())
        .hasLineCount(1)
        .contains("plan %s only created names".formatted(plan), "Delete the names, or the zone.");
  }

  @Test
  void exportReproducesAnImportedZoneFile() throws IOException {
    Path in = directory.resolve("in.zone");
    StringBuilder text = new StringBuilder();
    new ZoneGenerator(DomainName.of("round.test."), 3000, 2, 7).write(text);
    Files.writeString(in, text);
    Cli imported = SharedNode.done("zone", "import", in.toString());
    assertThat(imported.out()).contains("Zone round.test. is live", "3003 names");
    Path out = directory.resolve("out.zone");
    var mode = PosixFilePermissions.fromString("rw-r-----");
    Files.setPosixFilePermissions(Files.createFile(out), mode);
    Path link = Files.createSymbolicLink(directory.resolve("link.zone"), out);
    SharedNode.done("zone", "export", "round.test.", "--file", link.toString());
    assertThat(Files.getPosixFilePermissions(out)).isEqualTo(mode);
    ZoneFile before = ZoneFileReader.read(in);
    ZoneFile after = ZoneFileReader.read(out);
    assertThat(after).isEqualTo(before);
    assertThat(SharedNode.done("zone", "export", "round.test.").out())
        .isEqualToIgnoringNewLines(Files.readString(out));
    assertThat(directory).isDirectoryNotContaining("glob:**.new");
  }

  @Test
  void onlyAnotherFrozenImportChangesAFrozenImport() throws IOException {
    Path file = directory.resolve("kept.zone");
    String text = "$ORIGIN kept.test.\n@ 60 SOA ns h %d 1 1 1 1\n@ 60 NS ns\nns 60 A 192.0.2.%d\n";
    Files.writeString(file, text.formatted(1, 1));
    SharedNode.done("zone", "import", file.toString(), "--freeze");

    Cli put = SharedNode.run("records", "put", "ns.kept.test.", "60", "A", "192.0.2.9");
    Files.writeString(file, text.formatted(2, 2));
    Cli plain = SharedNode.run("zone", "import", file.toString());
    Cli again = SharedNode.done("zone", "import", file.toString(), "--freeze");

    assertThat(put.exitCode()).isEqualTo(1);
    assertThat(put.err()).contains("only 'holdfast zone import --freeze' changes this zone");
    assertThat(plain.exitCode()).isEqualTo(1);
    assertThat(again.out()).contains("Zone kept.test. is live with serial 2");
    assertThat(SharedNode.done("records", "get", "ns.kept.test.").out()).contains("192.0.2.2");
    assertThat(SharedNode.run("records", "delete", "ns.kept.test.").exitCode()).isEqualTo(1);
  }

  @Test
  void anImportLeavesTheFreezesOfOperators() throws IOException {
    Path file = directory.resolve("held.zone");
    Files.writeString(
        file, "$ORIGIN held.test.\n@ 60 SOA ns h 1 1 1 1 1\n@ 60 NS ns\nns 60 A 192.0.2.1\n");
    SharedNode.done("freeze", "--zone", "held.test.", "--reason", "an incident");

    Cli refused = SharedNode.run("zone", "import", file.toString(), "--freeze");

    assertThat(refused.exitCode()).isEqualTo(1);
    assertThat(refused.err()).contains("an incident");
    assertThat(SharedNode.done("freezes").out()).contains("an incident");
  }

  @Test
  void exportReportsOmittedWeights() throws IOException {
    SharedNode.done("zone", "create", "heavy.test.", "--name-server", "ns1.test.");
    SharedNode.done("records", "put", "a.heavy.test.", "60", "A", "192.0.2.1=5", "192.0.2.2=0");
    SharedNode.done("records", "put", "b.heavy.test.", "60", "A", "192.0.2.3=0", "192.0.2.4=0");

    Cli shown = SharedNode.done("zone", "export", "heavy.test.");
    Path file = directory.resolve("heavy.zone");
    Cli written = SharedNode.done("zone", "export", "heavy.test.", "--file", file.toString());

    String note = "2 record sets without weights; 1 address of weight 0 omitted.";
    assertThat(shown.err()).contains(note);
    assertThat(written.err()).contains(note);
    assertThat(shown.out())
        .isEqualToIgnoringNewLines(Files.readString(file))
        .contains(
            "; weights are not kept in zone files: 192.0.2.1 5, 192.0.2.2 0 (left out)\n"
                + "a 60 IN A 192.0.2.1\n;");
    assertThat(SharedNode.done("zone", "export", "heavy.test.", "--output", "json").out())
        .contains("\"weights\":[5,0]");
    SharedNode.done("zone", "import", file.toString());
    assertThat(SharedNode.done("records", "get", "a.heavy.test.", "b.heavy.test.").out())
        .contains("192.0.2.1 ", "192.0.2.3 ", "192.0.2.4 ")
        .doesNotContain("192.0.2.2", "=");
  }

  @Test
  void exportPrintsNoNoteForAZoneWithoutWeights() {
    SharedNode.done("zone", "create", "light.test.", "--name-server", "ns1.test.");
    assertThat(SharedNode.done("zone", "export", "light.test.").err()).isEmpty();
  }

  @Test
  void reportsTheLineOfAnErrorAndImportsNothing() throws IOException {
    Path file = directory.resolve("bad.zone");
    Files.writeString(
        file,
        """
        $ORIGIN spoilt.test.
        $TTL 60
        @ IN SOA ns1 hostmaster 1 60 60 60 60
        @ IN NS ns1
        ns1 IN A 192.0.2.1
        www IN A 192.0.2.256
        """);
    Cli run = SharedNode.run("zone", "import", file.toString());
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err()).contains(file + ":6: ", "192.0.2.256").doesNotContain("Exception");
    assertThat(SharedNode.done("zone", "list").out()).doesNotContain("spoilt.test.");
    assertThat(SharedNode.done("plan", "list").out()).doesNotContain("bad.zone");
  }

  @Test
  void reportsAMissingFile() {
    Cli run = SharedNode.run("zone", "import", directory.resolve("nowhere.zone").toString());
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).contains("There is no file", "nowhere.zone");
  }

  @Test
  void aZoneIsCreatedListedAndDeleted() throws IOException {
    SharedNode.done("zone", "create", "made.test.", "--name-server", "ns1.test.,ns2.test.");
    Cli listed = SharedNode.done("zone", "list", "--output", "json");
    ListZonesResponse.Builder response = ListZonesResponse.newBuilder();
    JsonFormat.parser().merge(listed.out(), response);
    assertThat(response.getZonesList())
        .filteredOn(zone -> zone.getName().equals("made.test."))
        .singleElement()
        .satisfies(zone -> {
          assertThat(zone.getSoa().getPrimaryNameServer()).isEqualTo("ns1.test.");
          assertThat(zone.getSerial()).isEqualTo(1);
        });
    SharedNode.done("zone", "delete", "made.test.");
    assertThat(SharedNode.done("zone", "list").out()).doesNotContain("made.test.");
  }

  @Test
  void refusesToCreateAZoneTwice() {
    SharedNode.done("zone", "create", "twice.test.", "--name-server", "ns1.test.");
    Cli run = SharedNode.run("zone", "create", "twice.test.", "--name-server", "ns1.test.");
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err()).contains("Refused", "zone-exists", "twice.test.");
  }

  @Test
  void reportsAnUnknownZoneByName() {
    Cli run = SharedNode.run("zone", "export", "nowhere.test.");
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err()).contains("nowhere.test.");
    assertThat(run.out()).isEmpty();
  }

  @Test
  void refusesAnInvalidZoneName() {
    Cli run = SharedNode.run("zone", "create", "a..test.", "--name-server", "ns1.test.");
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).contains("empty label");
  }

  @Test
  void jsonExportHasOneLinePerEndpoint() throws IOException {
    SharedNode.done("zone", "create", "lines.test.", "--name-server", "ns1.test.");
    SharedNode.done("records", "put", "www.lines.test.", "60", "A", "192.0.2.1");
    List<String> lines =
        SharedNode.done("zone", "export", "lines.test.", "--output", "json").lines();
    assertThat(lines).hasSize(2);
    ExportChunk.Builder chunk = ExportChunk.newBuilder();
    JsonFormat.parser().merge(lines.getLast(), chunk);
    assertThat(chunk.getEndpoints(0).getName()).isEqualTo("www.lines.test.");
  }
}
