package dev.holdfast.cli;

import static dev.holdfast.cli.SharedNode.done;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.AuditEntry;
import dev.holdfast.v1.ReadJournalRequest;
import dev.holdfast.v1.Zone;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: `plan submit` and `plan diff` count the SOA of a zone file, and say where it is not taken.
class ZoneFileSoaIT {

  @TempDir Path directory;

  @Test
  void aCreatedZoneTakesTheSoaOfItsFileAndARepeatedJobDoesNotBringItBack() throws IOException {
    String zone = "plain.file-soa.test.";
    String file = write(zone, 2_026_120_100, 3600);
    done("plan", "submit", file, "--create-zones", "ns1.example.net.");
    assertThat(live(zone)).isEqualTo("2026120100 3600");

    write(zone, 2_026_120_200, 45);
    assertThat(done("plan", "diff", file).out())
        .contains(
            "  - 300 SOA ns1.example.net. noc.example.net. 2026120100 7200 3600 1209600 3600",
            "  + 300 SOA ns1.example.net. noc.example.net. 2026120200 7200 3600 1209600 45",
            "They would change the SOA of 1 zone.");
    assertThat(done("plan", "submit", file).err()).contains("does not have the SOA of its file");
    assertThat(done("plan", "submit", file, "--enact").err()).contains("has a new SOA");
    assertThat(live(zone)).isEqualTo("2026120200 45");

    write(zone, 2_026_120_100, 3600);
    assertThat(done("plan", "submit", file, "--enact").err())
        .contains("is behind the zone's", "holdfast zone set-soa " + zone + " --minimum 3600");
    assertThat(live(zone)).isEqualTo("2026120200 45");
  }

  @Test
  void theFirstSoaOfASourceReplacesTheDefaultWhateverItsSerial() throws IOException {
    String zone = "default.file-soa.test.";
    done("zone", "create", zone, "--name-server", "ns1.example.net.");
    done("zone", "set-soa", zone, "--serial", "500");
    String file = write(zone, 1, 45);

    done("plan", "submit", file, "--enact");
    assertThat(live(zone)).as("without a source").isEqualTo("501 60");
    assertThat(done("plan", "diff", file).out()).contains("is behind the zone's");

    assertThat(done("plan", "diff", file, "--source", "default-soa").out())
        .contains("  + 300 SOA ns1.example.net. noc.example.net. 502 7200 3600 1209600 45");
    assertThat(done("plan", "submit", file, "--source", "default-soa", "--enact").err())
        .contains("has a new SOA");
    assertThat(live(zone)).isEqualTo("502 45");
    done("source", "forget", "default-soa");
  }

  @Test
  void failOnWarningsKeepsTheSoaIfTheChangeHasAWarning() throws IOException {
    String outer = "warned.file-soa.test.";
    String undelegated = "inner." + outer;
    done("zone", "import", write(outer, 1, 60));
    done("zone", "set-soa", outer, "--minimum", "7", "--fail-on-warnings");
    done("zone", "import", write(undelegated, 1, 60));

    done("zone", "set-soa", undelegated, "--minimum", "7");
    Cli refused =
        SharedNode.run("zone", "set-soa", undelegated, "--minimum", "8", "--fail-on-warnings");

    assertThat(refused.err()).contains("missing-delegation", "fail-on-warnings");
    assertThat(live(undelegated)).isEqualTo("2 7");
  }

  @Test
  void aSourceWaitsForAFreezeAndLeavesAManualChange() throws IOException {
    String zone = "source.file-soa.test.";
    String file = write(zone, 100, 3600);
    String[] submit = {"plan", "submit", file, "--source", "file-soa", "--enact"};
    done(Cli.with(submit, "--create-zones", "ns1.example.net."));

    done("freeze", "--zone", zone, "--reason", "maintenance");
    write(zone, 200, 45);
    assertThat(done(submit).err()).contains("when its freeze ends");
    assertThat(done("drift", zone).out()).contains("SOA differs from its file");
    done("unfreeze", "--zone", zone);
    assertThat(live(zone)).isEqualTo("200 45");
    assertThat(done("drift", zone).out()).doesNotContain("SOA");

    done("zone", "set-soa", zone, "--minimum", "7");
    write(zone, 300, 45);
    String command = "holdfast zone set-soa " + zone + " --minimum 45";
    assertThat(done("plan", "diff", file, "--source", "file-soa").out())
        .contains("300 7200 3600 1209600 7", command);
    assertThat(done(submit).err()).contains("has a new SOA", command);
    assertThat(live(zone)).isEqualTo("300 7");

    done("source", "forget", "file-soa");
  }

  @Test
  void theAuditLogShowsAnSoaThatGoesLiveWithAPlanAnOfferOrAnUnfreeze() throws IOException {
    String zone = "audit.file-soa.test.";
    String file = write(zone, 100, 3600);
    String[] submit = {"plan", "submit", file, "--source", "audited-soa", "--enact"};
    done(Cli.with(submit, "--create-zones", "ns1.example.net."));
    done("records", "put", "manual." + zone, "60", "TXT", "text");
    assertThat(done("audit", "--under", zone).out()).doesNotContain(" SOA ");

    write(zone, 200, 45);
    Files.writeString(Path.of(file), "api A 192.0.2.2\n", StandardOpenOption.APPEND);
    done(submit);
    Files.writeString(Path.of(file), Files.readString(Path.of(file)).replace(" 45\n", " 46\n"));
    done(submit);
    done("freeze", "--zone", zone, "--reason", "maintenance");
    Files.writeString(Path.of(file), Files.readString(Path.of(file)).replace(" 46\n", " 47\n"));
    done(submit);
    done("unfreeze", "--zone", zone);

    String change = " ada  %s.*\n    %s\n      - 300 SOA .* %d\n      \\+ 300 SOA .* %d\n";
    assertThat(done("audit", zone).out())
        .containsPattern(change.formatted("EnactPlan", zone, 3600, 45))
        .containsPattern(change.formatted("OfferVersions", zone, 45, 46))
        .containsPattern(change.formatted("Unfreeze", zone, 46, 47));
    assertThat(done("audit", "api." + zone).out()).contains("192.0.2.2").doesNotContain(" SOA ");
    assertThat(done("records", "history", zone).out()).doesNotContain("SOA");
    assertThat(soaChangesForMember(zone, true)).isEqualTo(3);
    assertThat(soaChangesForMember(zone, false)).as("for a member of release 0.5.0").isZero();
    done("source", "forget", "audited-soa");
  }

  private static int soaChangesForMember(String zone, boolean knowsThem) {
    var request =
        ReadJournalRequest.newBuilder()
            .addNames(zone)
            .setOwnFilesOnly(true)
            .setKnowsSoaChanges(knowsThem);
    try (HoldfastClient client = SharedNode.cluster().client("reader")) {
      return client.audit().journal(request.build()).getEntriesList().stream()
          .mapToInt(AuditEntry::getSoaChangesCount)
          .sum();
    }
  }

  @Test
  void theDiffWarnsOfANewNegativeTtlOutsideTheRangeAndStillPasses() throws IOException {
    String zone = "range.file-soa.test.";
    String file = write(zone, 100, 5);
    done("plan", "submit", file, "--create-zones", "ns1.example.net.", "--enact");
    done("guards", "set", zone, "--ttl-range", "30s..1d");

    write(zone, 200, 5);
    assertThat(done("plan", "diff", file).out()).doesNotContain("negative TTL");
    write(zone, 200, 2_592_000);
    assertThat(done("plan", "diff", file).out())
        .as("the TTL of the SOA limits the negative TTL")
        .doesNotContain("negative TTL");
    write(zone, 200, 29);
    assertThat(done("plan", "diff", file).out())
        .contains("negative TTL of zone %s would be 29 seconds".formatted(zone), "30 to 86400");
    done("guards", "set", zone, "--ttl-range", "5s..1m");
    write(zone, 200, 61);
    assertThat(done("plan", "diff", file).out()).contains("would be 61 seconds");
    Cli.run("plan", "check", file, "--strict").succeeded();
  }

  private String write(String zone, int serial, int minimum) throws IOException {
    String text =
        """
        $TTL 300
        @ SOA ns1.example.net. noc.example.net. %d 7200 3600 1209600 %d
        @ NS ns1.example.net.
        www A 192.0.2.1
        """;
    return Files.writeString(directory.resolve(zone + "zone"), text.formatted(serial, minimum))
        .toString();
  }

  private static String live(String zone) {
    try (HoldfastClient client = SharedNode.cluster().client("reader")) {
      Zone found = client.zones().find(zone).orElseThrow();
      return found.getSerial() + " " + found.getSoa().getMinimumSeconds();
    }
  }
}
