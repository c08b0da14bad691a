package dev.holdfast.agents.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.agents.folder.FolderContents;
import dev.holdfast.agents.planfile.PlanFolder;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.record.DomainName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VersionFileTest {

  private static final FilesVersion SAVED = new FilesVersion(-7, 20);

  @TempDir private Path plans;
  @TempDir private Path own;
  private Path file;

  @BeforeEach
  void saveTwoZonesAfterAnEdit() throws IOException {
    file = own.resolve("state");
    write("a.test.", "192.0.2.9");
    FilesDigest first = digest();
    write("a.test.", "192.0.2.1");
    write("b.test.", "192.0.2.2");
    new VersionFile(file).save(SAVED, first.next(PlanFolder.read(plans)));
  }

  @Test
  void unchangedFilesKeepTheirVersion() throws IOException {
    assertThat(afterRestart(20)).contains(SAVED);
  }

  @Test
  void anUnreadZoneIsNoChangeButADeletedZoneIs() throws IOException {
    Files.delete(plans.resolve("b.test.yaml"));

    assertThat(afterRestart(20, "b.test.")).contains(SAVED);
    assertThat(afterRestart(20)).isEmpty();
  }

  @Test
  void anEditCountsWhileAnotherZoneIsUnread() throws IOException {
    Files.delete(plans.resolve("b.test.yaml"));
    write("a.test.", "192.0.2.3");

    assertThat(afterRestart(20, "b.test.")).isEmpty();
  }

  @Test
  void aNameThatMovesToTheFileOfAnOuterZoneIsNoChange() throws IOException {
    FilesVersion saved = new FilesVersion(digest().whole(), 20);
    new VersionFile(file).save(saved, digest());

    Files.delete(plans.resolve("b.test.yaml"));
    Files.writeString(plans.resolve("test.yaml"), "www.b: {type: A, value: 192.0.2.2}");

    assertThat(afterRestart(20)).contains(saved);
  }

  @Test
  void aNewZoneIsAChange() throws IOException {
    write("c.test.", "192.0.2.3");

    assertThat(afterRestart(20)).isEmpty();
  }

  @Test
  void aMissingFolderDoesNotReplaceTheVersion() throws IOException {
    new VersionFile(file).save(FilesVersion.UNKNOWN, FilesDigest.NONE);

    assertThat(afterRestart(20)).contains(SAVED);
  }

  @Test
  void aVersionFromBeyondTheStoresRevisionIsIgnored() throws IOException {
    assertThat(afterRestart(19)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "www: []\n",
        "holdfast planner state 1\n1\nx\n",
        "holdfast planner state 1\n1\n2\n3\n",
        "holdfast planner state 1\n1\n2\n3 a..b\n"
      })
  void otherContentsAreReportedAndKept(String contents) throws IOException {
    Files.writeString(file, contents);

    VersionFile state = new VersionFile(file);
    state.save(SAVED, digest());

    assertThat(state.trouble().orElseThrow()).contains("cannot read its state file " + file);
    assertThat(file).hasContent(contents);
  }

  private void write(String zone, String address) throws IOException {
    Files.writeString(plans.resolve(zone + "yaml"), "www: {type: A, value: %s}".formatted(address));
  }

  private FilesDigest digest() throws IOException {
    return FilesDigest.NONE.next(PlanFolder.read(plans));
  }

  private Optional<FilesVersion> afterRestart(long revision, String... unread) throws IOException {
    FilesDigest digest = digest();
    SortedTable<DomainName, FolderContents.Zone> zones = SortedTable.empty();
    for (DomainName zone : digest.byZone().keySet()) {
      zones = zones.plus(zone, new FolderContents.Zone(true, Optional.empty()));
    }
    for (String zone : unread) {
      zones = zones.plus(DomainName.of(zone), new FolderContents.Zone(false, Optional.empty()));
    }
    return new VersionFile(file)
        .versionOf(new FolderContents(digest.files(), zones, Optional.empty()), digest, revision);
  }
}
