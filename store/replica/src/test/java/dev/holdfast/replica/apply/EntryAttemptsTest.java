package dev.holdfast.replica.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.replica.FailedEntry;
import dev.holdfast.replica.Story;
import dev.holdfast.replica.storage.AttemptFile;
import dev.holdfast.replica.storage.LogPosition;
import dev.holdfast.testing.TestTimeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: a node gives up on an entry that ends its process twice, and on no other entry.
class EntryAttemptsTest {

  private static final LogPosition ENTRY = new LogPosition(3, 41);

  @TempDir Path directory;
  private AttemptFile file;

  /// Starts a node that has applied the log up to `applied`, without a regular stop before.
  private EntryAttempts start(long applied) throws IOException {
    closeFile();
    file = AttemptFile.open(directory.resolve("applying"));
    return new EntryAttempts(file, applied, ENTRY.index());
  }

  @AfterEach
  void closeFile() throws IOException {
    if (file != null) {
      file.close();
    }
  }

  private EntryAttempts startAndBegin() throws IOException {
    EntryAttempts attempts = start(40);
    attempts.begin(ENTRY);
    attempts.next(Story.request(Story.createZone(Story.ZONE)));
    return attempts;
  }

  @Test
  void givesUpAfterTwoCrashesAndTriesOnceMoreAfterARegularStop() throws IOException {
    startAndBegin();
    startAndBegin();

    assertThatThrownBy(this::startAndBegin).isInstanceOf(FailedEntryException.class);
    EntryAttempts stopped = start(40);
    assertThatThrownBy(() -> stopped.begin(ENTRY)).isInstanceOf(FailedEntryException.class);
    assertThat(stopped.failure().map(FailedEntry::command)).contains("CreateZone");

    stopped.close();
    assertThat(startAndBegin().failure()).isEmpty();
    assertThatThrownBy(this::startAndBegin).isInstanceOf(FailedEntryException.class);
  }

  /// A power cut can take back the mark of an entry that has succeeded.
  @Test
  void anEntryThatHasSucceededIsAlwaysTriedAgain() throws IOException {
    for (int start = 0; start < 4; start++) {
      startAndBegin().succeeded();
    }

    assertThat(start(40).unfinished()).contains(ENTRY);
    assertThat(start(41).unfinished()).isEmpty();
  }

  @Test
  void doesNotVoteDuringASlowEntryOrBeforeItHasRetriedOne() throws IOException {
    EntryAttempts slow = startAndBegin();
    await().atMost(TestTimeouts.WAIT).until(() -> !slow.mayVote());
    slow.succeeded();
    assertThat(slow.mayVote()).isTrue();

    EntryAttempts again = start(40);
    assertThat(again.mayVote()).isFalse();
    again.retried();
    assertThat(again.mayVote()).isTrue();
  }

  @Test
  void doesNotContinueWithAnOlderStateThanItHasAnsweredFrom() throws IOException {
    EntryAttempts attempts = start(41);
    attempts.begin(ENTRY);

    assertThat(attempts.failed(new StackOverflowError()))
        .isNotInstanceOf(FailedEntryException.class);
    assertThat(attempts.failure()).isEmpty();
  }

  @Test
  void ignoresATornFile() throws IOException {
    startAndBegin();
    byte[] octets = Files.readAllBytes(directory.resolve("applying"));
    octets[0] ^= 1;
    Files.write(directory.resolve("applying"), octets);

    assertThat(start(40).unfinished()).isEmpty();
  }
}
