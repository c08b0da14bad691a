package dev.holdfast.chaos.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogFileTest {

  @TempDir Path directory;

  /// The file has a header and 16 entries of 105 bytes. The last 10 are unsynced, and lie in the
  /// second, third and fourth sector.
  @Test
  void aPowerCutLosesAnyUnsyncedSectorsAndNoSyncedOctet() throws IOException {
    byte[] whole = new byte[4096];
    Arrays.fill(whole, 0, 8 + 16 * 105, (byte) 100);
    int synced = 8 + 6 * 105;
    LogFile log = new LogFile(directory.resolve("log_inprogress_0"));
    SplittableRandom random = new SplittableRandom(1);
    Set<String> outcomes = new HashSet<>();

    for (int i = 0; i < 100; i++) {
      Files.write(log.path(), whole);
      log.loseSectors(10 * 105, random);
      byte[] left = Files.readAllBytes(log.path());
      assertThat(Arrays.mismatch(left, whole)).isGreaterThanOrEqualTo(synced);
      outcomes.add("%d %d %d".formatted(left[synced], left[1024], left[1536]));
    }

    assertThat(outcomes).hasSize(7).contains("0 100 100", "100 0 100");
  }
}
