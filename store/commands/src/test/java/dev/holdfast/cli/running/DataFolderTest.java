package dev.holdfast.cli.running;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: a command without `--data` finds the data folder that it runs in, and no stranger's.
class DataFolderTest {

  @TempDir Path top;

  @Test
  void findsTheDataFolderAroundTheCurrentFolder() throws IOException {
    DataFolder data = madeByUp("holdfast-data");
    assertThat(standardFor("holdfast-data")).isEqualTo(data);
    assertThat(standardFor("holdfast-data/dns/zones")).isEqualTo(data);
  }

  @Test
  void prefersTheDataFolderInTheCurrentFolder() throws IOException {
    madeByUp("holdfast-data");
    DataFolder inner = madeByUp("holdfast-data/dns/holdfast-data");
    assertThat(standardFor("holdfast-data/dns")).isEqualTo(inner);
  }

  @Test
  void ignoresTheDataFolderBesideAParent() throws IOException {
    madeByUp("holdfast-data");
    assertThat(standardFor("dns").path()).isEqualTo(top.resolve("dns/holdfast-data"));
  }

  @Test
  void ignoresAParentThatUpHasNotMade() {
    assertThat(standardFor("holdfast-data/dns").path())
        .isEqualTo(top.resolve("holdfast-data/dns/holdfast-data"));
  }

  private DataFolder standardFor(String current) {
    return DataFolder.standardFor(top.resolve(current));
  }

  private DataFolder madeByUp(String path) throws IOException {
    DataFolder folder = DataFolder.of(Files.createDirectories(top.resolve(path)));
    Files.createFile(folder.marker());
    return folder;
  }
}
