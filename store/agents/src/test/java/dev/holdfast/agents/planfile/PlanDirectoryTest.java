package dev.holdfast.agents.planfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agents.planfile.contents.Delegation;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planfile.problem.InvalidPlanException;
import dev.holdfast.record.DomainName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Directories of plan files, each file one zone.
class PlanDirectoryTest {

  private static final String ZONE_FILE =
      """
      $TTL 300
      @ IN SOA ns1 hostmaster 1 7200 900 1209600 300
      @ IN NS ns1
      ns1 IN A 192.0.2.53
      """;

  @TempDir Path directory;

  @Test
  void readsAllFilesAsOnePlan() throws IOException {
    write("eu.example.yaml", "www: {type: A, value: 192.0.2.1}");
    write("us.example.yml", "www: {type: A, value: 192.0.2.2}");
    write("asia.example.zone", ZONE_FILE);
    PlannedContents contents = PlanDirectory.read(directory);
    assertThat(contents.endpoints().keySet())
        .extracting(DomainName::toString)
        .containsExactly(
            "asia.example.", "ns1.asia.example.", "www.eu.example.", "www.us.example.");
    assertThat(contents.files()).hasSize(3);
  }

  @Test
  void leavesOutTheSoaOfAZoneFile() throws IOException {
    write("asia.example.zone", ZONE_FILE);
    assertThat(PlanDirectory.read(directory).endpoints().get(DomainName.of("asia.example.")))
        .hasSize(1);
  }

  @Test
  void aZoneFileNeedsNoSoa() throws IOException {
    write("asia.example.zone", "$TTL 60\n@ NS ns1\nns1 A 192.0.2.1\nwww.eu.example. A 192.0.2.2\n");
    PlannedContents contents = PlanDirectory.read(directory);
    assertThat(contents.endpoints().keySet())
        .extracting(DomainName::toString)
        .containsExactly("asia.example.", "ns1.asia.example.");

    write("asia.example.zone", "; nothing\n");
    assertThatThrownBy(() -> PlanDirectory.read(directory))
        .isInstanceOf(InvalidPlanException.class)
        .hasMessageContaining("the file holds no records");
  }

  @Test
  void refusesAnEndpointInTwoFiles() throws IOException {
    write("example.yaml", "www.eu: {type: A, value: 192.0.2.1}");
    write("eu.example.yaml", "www: {type: A, value: 192.0.2.2}");
    assertThatThrownBy(() -> PlanDirectory.read(directory))
        .isInstanceOf(InvalidPlanException.class)
        .hasMessageContaining("www.eu.example. is also in")
        .hasMessageContaining("eu.example.yaml");
  }

  @Test
  void delegationIsTheOuterZonesSideOfAnotherFilesZone() throws IOException {
    write(
        "example.yaml",
        """
        eu: {type: NS, value: ns.eu.example.}
        ns.eu: {type: A, value: 192.0.2.1}
        glue.eu: {type: A, value: 192.0.2.1}
        """);
    write(
        "eu.example.yaml",
        """
        '': {type: NS, value: ns.eu.example.}
        ns: {type: A, value: 192.0.2.2}
        """);
    assertThat(PlanDirectory.read(directory).endpoints().keySet())
        .extracting(DomainName::toString)
        .containsExactly(
            "eu.example.",
            "eu.example.@example.",
            "glue.eu.example.@example.",
            "ns.eu.example.",
            "ns.eu.example.@example.");
  }

  @Test
  void delegationToAZoneOfTheStoreLeavesItsOtherRecordsAlone() throws IOException {
    write(
        "example.yaml",
        """
        eu: {type: NS, value: ns.eu.example.}
        ns.eu: {type: A, value: 192.0.2.1}
        us: {type: NS, value: ns.example.org.}
        """);
    PlannedContents contents = PlanDirectory.read(directory);

    assertThat(Delegation.toOtherZones(contents))
        .extracting(DomainName::toString)
        .containsExactlyInAnyOrder("eu.example.", "us.example.");
    assertThat(
            Delegation.besideZones(contents, Set.of(DomainName.of("eu.example.")))
                .endpoints()
                .keySet())
        .extracting(DomainName::toString)
        .containsExactly("eu.example.@example.", "ns.eu.example.@example.", "us.example.");
  }

  @Test
  void aDelegationLeavesTheApexOfAZoneWhoseFileHasNoEntryThere() throws IOException {
    write("example.yaml", "eu: {type: NS, value: ns.example.org.}\nold.eu: {type: TXT, value: a}");
    write("eu.example.yaml", "www: {type: A, value: 192.0.2.1}");

    PlannedContents contents = PlanDirectory.read(directory);

    assertThat(contents.endpoints().keySet())
        .extracting(DomainName::toString)
        .containsExactly("eu.example.@example.", "old.eu.example.@example.", "www.eu.example.");
    assertThat(contents.remarks())
        .singleElement()
        .asString()
        .contains("old.eu.example.", "never answered");
  }

  @Test
  void otherRecordsBesideADelegationStayInTheOuterZone() throws IOException {
    write(
        "example.yaml",
        """
        eu:
          - {type: NS, value: ns.example.org.}
          - {type: TXT, value: verified}
          - {type: DS, value: x, octodns: {ignored: true}}
        """);
    PlannedContents files = PlanDirectory.read(directory);

    PlannedContents contents = Delegation.besideZones(files, Delegation.toOtherZones(files));

    DomainName side = DomainName.ofEndpoint("eu.example.@example.");
    assertThat(contents.endpoints()).containsOnlyKeys(side);
    assertThat(contents.kept()).containsOnlyKeys(side);
    assertThat(contents.remarks()).last().asString().contains("TXT", "never answered");
  }

  @Test
  void theNameOfAFileHasAnEscapeForASlash() throws IOException {
    write("0%2F26.2.0.192.in-addr.arpa.yaml", "7: {type: PTR, value: www.example.}");

    assertThat(PlanDirectory.read(directory).endpoints())
        .containsOnlyKeys(DomainName.of("7.0/26.2.0.192.in-addr.arpa."));
  }

  @Test
  void refusesAZoneFileNamedAfterAnotherZone() throws IOException {
    write("asia.example.zone", "$ORIGIN other.example.\n" + ZONE_FILE);
    assertThatThrownBy(() -> PlanDirectory.read(directory))
        .isInstanceOf(InvalidPlanException.class)
        .hasMessageContaining("its SOA is that of zone other.example.")
        .hasMessageContaining("named after zone asia.example.");
  }

  @Test
  void refusesTheWholeDirectoryForOneInvalidFile() throws IOException {
    write("eu.example.yaml", "www: {type: A, value: 192.0.2.1}");
    write("us.example.zone", ZONE_FILE + "bad IN A 192.0.2\n");
    assertThatThrownBy(() -> PlanDirectory.read(directory))
        .isInstanceOf(InvalidPlanException.class)
        .hasMessageContaining("us.example.zone:5: ");
  }

  @Test
  void listsOtherFilesAsIgnored() throws IOException {
    write("eu.example.yaml", "www: {type: A, value: 192.0.2.1}");
    write("README.md", "Plans of the platform team.");
    write(".eu.example.yaml.swp", "junk");
    write("eu.example.yaml~", "junk");
    assertThat(PlanDirectory.read(directory).ignored()).hasSize(3);
  }

  @Test
  void anEmptyDirectoryIsAnEmptyPlan() throws IOException {
    assertThat(PlanDirectory.read(directory).isEmpty()).isTrue();
  }

  @Test
  void refusesAMissingDirectory() {
    assertThatThrownBy(() -> PlanDirectory.read(directory.resolve("nowhere")))
        .isInstanceOf(NoSuchFileException.class);
  }

  private void write(String name, String text) throws IOException {
    Files.writeString(directory.resolve(name), text);
  }
}
