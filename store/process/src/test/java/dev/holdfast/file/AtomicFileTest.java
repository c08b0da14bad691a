package dev.holdfast.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.file.AtomicFile.Content;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a replaced file takes over from the old one, and what a failure leaves behind.
class AtomicFileTest {

  private static final Content NEW = AtomicFile.utf8(out -> out.write("new"));

  @TempDir Path directory;

  private Path old(String name, String mode) throws IOException {
    return Files.setPosixFilePermissions(
        Files.writeString(directory.resolve(name), "old"), PosixFilePermissions.fromString(mode));
  }

  private static String mode(Path file) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
  }

  @Test
  void aNewFileHasTheModeThatTheUmaskGives() throws IOException {
    Path file = directory.resolve("n".repeat(255));

    AtomicFile.replace(file, NEW);

    assertThat(file).hasContent("new");
    assertThat(mode(file)).isEqualTo(mode(Files.createFile(directory.resolve("control"))));
  }

  @Test
  void anExistingFileKeepsItsModeAndOwner() throws IOException {
    for (String mode : List.of("rw-r--r--", "rw-rw-rw-", "r--r-----", "rw-------")) {
      Path file = old(mode, mode);
      if (Files.getAttribute(file, "unix:uid").equals(0)) {
        Files.setAttribute(file, "unix:uid", 53);
        Files.setAttribute(file, "unix:gid", 54);
      }
      Map<String, Object> before = Files.readAttributes(file, "unix:uid,gid,mode");

      AtomicFile.replace(file, NEW);

      assertThat(file).hasContent("new");
      assertThat(Files.readAttributes(file, "unix:uid,gid,mode")).isEqualTo(before);
    }
  }

  @Test
  void linksLeadToTheNewContentEvenIfTheirTargetWasMissing() throws IOException {
    Path target = old("target", "rw-r-----");
    Path inner = Files.createDirectory(directory.resolve("inner"));
    Files.createSymbolicLink(inner.resolve("second"), Path.of("../target"));
    Path link = Files.createSymbolicLink(directory.resolve("first"), Path.of("inner/second"));
    Path dangling = Files.createSymbolicLink(directory.resolve("dangling"), Path.of("missing"));

    AtomicFile.replace(link, NEW);
    AtomicFile.replace(dangling, NEW);

    assertThat(List.of(link, dangling)).allMatch(Files::isSymbolicLink);
    assertThat(target).hasContent("new");
    assertThat(mode(target)).isEqualTo("rw-r-----");
    assertThat(directory.resolve("missing")).hasContent("new");
  }

  @Test
  void refusesAPathThatCannotBeAFile() throws IOException {
    Path loop = Files.createSymbolicLink(directory.resolve("loop"), Path.of("loop"));

    assertThatThrownBy(() -> AtomicFile.replace(loop, NEW)).isInstanceOf(FileSystemException.class);
    assertThatThrownBy(() -> AtomicFile.replace(directory, NEW))
        .hasMessage(directory + ": it is not a regular file");
    assertThatThrownBy(() -> AtomicFile.replace(directory.resolve("missing/file"), NEW))
        .isInstanceOf(NoSuchFileException.class)
        .hasMessage(directory.resolve("missing").toString());
    assertThat(directory.toFile().list()).containsExactly("loop");
  }

  @Test
  void aSecretIsPrivateWhateverWasThere() throws IOException {
    Path readable = old("readable", "rw-r--r--");
    Path link = Files.createSymbolicLink(directory.resolve("link"), readable);

    AtomicFile.replaceSecret(link, NEW);
    assertThat(readable).hasContent("old");
    AtomicFile.replaceSecret(readable, NEW);

    assertThat(List.of(mode(link), mode(readable))).containsOnly("rw-------");
    assertThat(readable).hasContent("new");
  }

  @Test
  void anUnfinishedReplacementIsPrivateAndAFailureLeavesOnlyTheOldFile() throws IOException {
    Path file = old("file", "rw-------");
    List<String> modes = new ArrayList<>();
    Content failing =
        out -> {
          NEW.writeTo(out);
          try (Stream<Path> files = Files.list(directory)) {
            for (Path each : files.toList()) {
              modes.add(mode(each));
            }
          }
          throw new IOException("full");
        };

    assertThatThrownBy(() -> AtomicFile.replace(file, failing)).hasMessage("full");
    assertThatThrownBy(() -> AtomicFile.replaceSecret(file, failing)).hasMessage("full");

    assertThat(modes).hasSize(4).containsOnly("rw-------");
    assertThat(file).hasContent("old");
    assertThat(directory.toFile().list()).containsExactly("file");
  }
}
