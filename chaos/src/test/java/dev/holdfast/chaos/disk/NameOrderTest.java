package dev.holdfast.chaos.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A vote counts when its rename returns, also if strace prints that call in two lines.
class NameOrderTest {

  private static final String RENAME = "7 rename(\"/d/raft-meta.part\", \"/d/raft-meta\"";
  private static final String BEGUN = RENAME + " <unfinished ...>";
  private static final String RETURNED = "7 <... rename resumed>)             = 0";
  private static final String DIRECTORY_SYNC = "8 fsync(5</d>) = 0";
  private static final String LOG_SYNC = "8 fdatasync(6</d/log_inprogress_0>) = 0";

  private static NameOrder.Seen check(String... calls) {
    return NameOrder.check(List.of(calls), Path.of("/d"));
  }

  @Test
  void findsALogSyncBeforeTheSyncOfTheDirectory() {
    NameOrder.Seen tooEarly = new NameOrder.Seen(1, 0, List.of(LOG_SYNC));

    assertThat(check(RENAME + ") = 0", LOG_SYNC)).isEqualTo(tooEarly);
    assertThat(check(BEGUN, DIRECTORY_SYNC, RETURNED, LOG_SYNC)).isEqualTo(tooEarly);
    assertThat(check(BEGUN, RETURNED, DIRECTORY_SYNC, LOG_SYNC))
        .isEqualTo(new NameOrder.Seen(1, 0, List.of()));
  }

  @Test
  void aFailedRenameIsNoVote() {
    assertThat(
            check(BEGUN, "8 <... rename resumed>) = 0", "7 <... rename resumed>) = -1 EIO").votes())
        .isZero();
  }
}
