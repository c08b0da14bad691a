package dev.holdfast.cli.running;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: a command without `--data` finds the data directory that it runs in, and no stranger's.
class DataDirectoryTest {

  @TempDir Path top;

  @Test
  void findsTheDataDirectoryAroundTheCurrentDirectory() throws IOException {
    DataDirectory data = madeByUp("holdfast-data");
    assertThat(standardFor("holdfast-data")).isEqualTo(data);
    assertThat(standardFor("holdfast-data/dns/zones")).isEqualTo(data);
  }

  @Test
  void prefersTheDataDirectoryInTheCurrentDirectory() throws IOException {
    madeByUp("holdfast-data");
    DataDirectory inner = madeByUp("holdfast-data/dns/holdfast-data");
    assertThat(standardFor("holdfast-data/dns")).isEqualTo(inner);
  }

  @Test
  void ignoresTheDataDirectoryBesideAParent() throws IOException {
    madeByUp("holdfast-data");
    assertThat(standardFor("dns").path()).isEqualTo(top.resolve("dns/holdfast-data"));
  }

  @Test
  void ignoresAParentThatUpHasNotMade() {
    assertThat(standardFor("holdfast-data/dns").path())
        .isEqualTo(top.resolve("holdfast-data/dns/holdfast-data"));
  }

  private DataDirectory standardFor(String current) {
    return DataDirectory.standardFor(top.resolve(current));
  }

  private DataDirectory madeByUp(String path) throws IOException {
    DataDirectory directory = DataDirectory.of(Files.createDirectories(top.resolve(path)));
    Files.createFile(directory.marker());
    return directory;
  }
}
