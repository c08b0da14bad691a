package dev.holdfast.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FilesVersionTest {

  @ParameterizedTest
  @CsvSource({"4, 11, true", "6, 9, false", "6, 10, true", "4, 10, false", "5, 11, false"})
  void otherFilesAreNewerByRevisionAndThenByDigest(long digest, long since, boolean isNewer) {
    assertThat(new FilesVersion(digest, since).isNewerThan(new FilesVersion(5, 10)))
        .isEqualTo(isNewer);
  }

  @Test
  void unknownFilesAreNeverNewer() {
    assertThat(FilesVersion.UNKNOWN.isNewerThan(new FilesVersion(-1, 0))).isFalse();
  }
}
