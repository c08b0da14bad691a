package dev.holdfast.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: a deletion removes its whole tree, and nothing outside it.
class FileTreesTest {

  @TempDir Path directory;
  @TempDir Path outside;
  private Path tree;

  @BeforeEach
  void createTree() throws IOException {
    tree = directory.resolve("tree");
    Files.createFile(Files.createDirectories(tree.resolve("a/b")).resolve("file"));
    Files.createFile(outside.resolve("file"));
    Files.createSymbolicLink(tree.resolve("link"), outside);
    Files.createSymbolicLink(tree.resolve("broken"), outside.resolve("missing"));
  }

  @Test
  void deletesLinksButNotTheirTargets() throws IOException {
    FileTrees.delete(tree);

    assertThat(directory).isEmptyDirectory();
    assertThat(outside.resolve("file")).exists();
  }

  @Test
  void rootMayBeALinkOrMissing() throws IOException {
    FileTrees.delete(tree.resolve("link"));
    FileTrees.delete(tree.resolve("broken"));
    FileTrees.delete(tree.resolve("missing"));

    assertThat(tree.toFile().list()).containsExactly("a");
    assertThat(outside.resolve("file")).exists();
  }

  @Test
  void keepsOneFileWithItsDirectories() throws IOException {
    FileTrees.deleteExcept(tree, Files.createFile(tree.resolve("a/lock")));

    assertThat(tree.toFile().list()).containsExactly("a");
    assertThat(tree.resolve("a").toFile().list()).containsExactly("lock");
  }
}
