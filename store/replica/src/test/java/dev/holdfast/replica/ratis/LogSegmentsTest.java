package dev.holdfast.replica.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Finds the part of a log that may be deleted, counted from its end.
class LogSegmentsTest {

  @TempDir Path directory;

  @BeforeEach
  void createLogFiles() throws IOException {
    for (String name : new String[] {"log_0-4", "log_5-6", "log_7-19", "log_inprogress_20"}) {
      Files.write(directory.resolve(name), new byte[10]);
    }
  }

  @Test
  void keepsTheNewestFilesUpToTheRequestedSize() throws IOException {
    LogSegments log = LogSegments.in(directory);

    assertThat(log.lastEntryBefore(0)).isEqualTo(19);
    assertThat(log.lastEntryBefore(1)).isEqualTo(6);
    assertThat(log.lastEntryBefore(10)).isEqualTo(6);
    assertThat(log.lastEntryBefore(11)).isEqualTo(4);
    assertThat(log.lastEntryBefore(21)).isNegative();
  }
}
