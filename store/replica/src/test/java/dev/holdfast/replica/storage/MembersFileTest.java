package dev.holdfast.replica.storage;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A node refuses to start with an invalid members file, and names the file.
class MembersFileTest {

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "voter.n1=h:1,h:2,h:3",
        "voter.n1=h,h:2,h:3,h:4",
        "voter.n1=h:x,h:2,h:3,h:4",
        "voter.n1=h:65536,h:2,h:3,h:4",
        "voter.n1=h:1,h:2,h:3,h:4\npromoting=n2",
        "voter.n1=h:1,h:2,h:3,h:4\nlearner.n2=,h:2,h:3,h:4",
        "learner.n1=h:1,h:2,h:3,h:4",
        "voter.n1=\\u00",
      })
  void refusesInvalidMembersFiles(String members) throws IOException {
    Path file = directory.resolve("members");
    Files.writeString(file, "index=7\nversion=3\n" + members + "\n");

    assertThatThrownBy(() -> new MembersFile(new SmallFile(file)).read())
        .isInstanceOf(StorageException.class)
        .hasMessageContainingAll(file.toString(), "cannot be read");
  }
}
