package dev.holdfast.replica.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.protocol.state.State;
import dev.holdfast.replica.Applied;
import dev.holdfast.replica.storage.AppliedMark;
import dev.holdfast.replica.storage.LogPosition;
import dev.holdfast.testing.TestTimeouts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// DNS answers come from a state whose index is synced to disk. It follows the applied state
/// closely, and never exceeds the mark on disk.
@Timeout(60)
class DurableIndexTest {

  private static final Applied START = new Applied(3, State.EMPTY);

  @TempDir Path directory;

  private Path file;
  private AppliedMark mark;

  @BeforeEach
  void open() throws IOException {
    file = directory.resolve("applied");
    mark = AppliedMark.open(file);
  }

  private static void noHalt(String reason, Optional<Throwable> cause) {
    throw new AssertionError(reason, cause.orElse(null));
  }

  /// As the applier does.
  private void apply(DurableIndex durable, long index) {
    try {
      mark.write(new LogPosition(1, index));
      durable.follow(new Applied(index, State.EMPTY));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Empty if the copy was made in the middle of a write.
  private Optional<Long> onDisk() throws IOException {
    Path copy = Files.copy(file, directory.resolve("copy"), StandardCopyOption.REPLACE_EXISTING);
    try (AppliedMark read = AppliedMark.open(copy)) {
      return read.before().map(LogPosition::index);
    }
  }

  private static void await(DurableIndex durable, long index) throws InterruptedException {
    while (durable.applied().index() < index) {
      Thread.sleep(1);
    }
  }

  @Test
  void theDurableIndexNeverExceedsTheMarkOnDisk() throws Exception {
    try (DurableIndex durable =
        new DurableIndex("a", mark, START, _ -> {}, DurableIndexTest::noHalt)) {
      durable.begin();
      Thread applying =
          Thread.ofPlatform()
              .start(() -> {
                for (long index = 4; index <= 2000; index++) {
                  apply(durable, index);
                  Thread.yield();
                }
              });
      List<Long> seen = new ArrayList<>();
      while (durable.applied().index() < 2000) {
        long now = durable.applied().index();
        onDisk().ifPresent(marked -> assertThat(marked).isGreaterThanOrEqualTo(now));
        seen.add(now);
      }
      applying.join();
      assertThat(seen).isSorted();
    }
  }

  @Test
  void replayedEntriesAreDurableAtOnce() throws Exception {
    try (DurableIndex durable =
        new DurableIndex("a", mark, START, _ -> {}, DurableIndexTest::noHalt)) {
      apply(durable, 9);
      assertThat(durable.applied()).isEqualTo(START);
      durable.begin();
      assertThat(durable.applied().index()).isEqualTo(9);
      assertThat(onDisk()).contains(9L);
    }
  }

  @Test
  void closingStoresTheLastAppliedIndex() throws Exception {
    for (long index = 4; index < 40; index++) {
      try (DurableIndex durable =
          new DurableIndex("a", mark, START, _ -> {}, DurableIndexTest::noHalt)) {
        durable.begin();
        apply(durable, index);
      }
      assertThat(onDisk()).contains(index);
    }
  }

  @Test
  void aFailedSyncStopsTheNode() throws Exception {
    CountDownLatch halted = new CountDownLatch(1);
    try (DurableIndex durable =
        new DurableIndex("a", mark, START, _ -> {}, (_, _) -> halted.countDown())) {
      durable.begin();
      mark.close();
      durable.follow(new Applied(4, State.EMPTY));
      assertThat(halted.await(TestTimeouts.WAIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
      assertThat(durable.applied()).isEqualTo(START);
    }
  }

  @Test
  void thePauseAfterASyncEndsWhenNoFurtherEntryIsComing() throws Exception {
    try (DurableIndex durable =
        new DurableIndex("a", mark, START, _ -> {}, DurableIndexTest::noHalt, Duration.ofDays(1))) {
      durable.begin();
      apply(durable, 4);
      await(durable, 4);
      for (long index = 6; index < 20; index += 2) {
        apply(durable, index - 1);
        durable.syncNow(index - 2);
        Thread.sleep(2);
        apply(durable, index);
        assertThat(durable.applied().index()).isEqualTo(index - 2);

        durable.syncNow(index);

        await(durable, index);
        assertThat(onDisk()).contains(index);
      }
    }
  }

  @Test
  void aSingleEntryBecomesDurable() throws Exception {
    try (DurableIndex durable =
        new DurableIndex("a", mark, START, _ -> {}, DurableIndexTest::noHalt)) {
      durable.begin();
      for (long index = 4; index < 10; index++) {
        apply(durable, index);
        await(durable, index);
      }
    }
  }
}
