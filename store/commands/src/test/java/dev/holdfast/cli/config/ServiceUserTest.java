package dev.holdfast.cli.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `.ci/try-package` checks files as another user, which needs root.
class ServiceUserTest {

  @TempDir Path directory;

  @Test
  void ownsTheDirectoryThatWillHoldTheDataDirectory() throws IOException {
    assertThat(ServiceUser.of(directory.resolve("not/made/yet")))
        .isEqualTo(new ServiceUser(Files.getOwner(directory).getName(), directory));
  }

  @Test
  void needsNoCheckOfItsOwnIfItIsTheCaller() {
    assertThat(new ServiceUser(System.getProperty("user.name"), directory).seesLess()).isFalse();
  }
}
