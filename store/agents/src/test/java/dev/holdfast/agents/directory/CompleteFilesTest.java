package dev.holdfast.agents.directory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.agents.planfile.layout.PlanSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Plan files are read when they are complete.
class CompleteFilesTest extends DirectoryFixture {

  private static final Duration SETTLE = Duration.ofSeconds(10);
  private static final String FIRST = "www:\n  type: A\n  values:\n    - 192.0.2.1\n";
  private static final String REST = "    - 192.0.2.2\n";
  private static final String FILE = "eu.example.yaml";
  private static final String WWW = "www.eu.example.";

  @BeforeEach
  void startWithOneFile() throws Exception {
    start(directory, SETTLE, FileEvents.ofSystem());
    poll();
    rename(FILE, entry("www", 9));
    pollUntil(WWW, 9);
  }

  @Test
  void waitsForAFileThatIsWrittenInPlaceSlowly() throws Exception {
    write(FILE, FIRST);
    expectNoChangeWithin(SETTLE.minusSeconds(1));
    Files.writeString(directory.resolve(FILE), REST, StandardOpenOption.APPEND);
    expectNoChangeWithin(SETTLE.minusSeconds(1));
    now = now.plusSeconds(1);
    assertThat(addresses(poll(), WWW)).containsExactly(1, 2);
    assertThat(logged("Waiting until " + directory.resolve(FILE))).hasSize(1);
  }

  @Test
  void aReloadReadsFilesThatHaveNotSettledButLaterWritesWaitAgain() throws Exception {
    write(FILE, FIRST);
    write("us.example.zone", APEX + "$INCLUDE hosts.inc\n");
    write("hosts.inc", "www 60 A 192.0.2.7\n");
    expectNoChangeWithin(SETTLE.minusSeconds(1));

    watched.reload();
    pollUntil(WWW, 1);
    pollUntil("www.us.example.", 7);

    write(FILE, FIRST + REST);
    assertThat(addresses(poll(), WWW)).containsExactly(1);
  }

  @Test
  void aReloadDoesNotTakeAnEmptiedOrDeletedFile() throws Exception {
    write(FILE, "");
    watched.reload();
    expectNoChangeWithin(Duration.ZERO);

    Files.delete(directory.resolve(FILE));
    watched.reload();
    expectNoChangeWithin(Duration.ZERO);
  }

  @Test
  void aReloadReadsAFileWhoseAttributesShowNoChange() throws Exception {
    Path file = directory.resolve(FILE);
    FileStamp cached = FileStamp.of(file);
    stamps = path -> path.equals(file) ? cached : FileStamp.of(path);
    pollUntil(_ -> !cached.isRecentAt(Instant.now()));
    poll();
    rename(FILE, entry("www", 8));
    expectNoChangeWithin(SETTLE);

    watched.reload();

    pollUntil(WWW, 8);
  }

  @Test
  void waitsForANewFileThatIsWrittenInPlaceWhileOtherZonesGoOn() throws Exception {
    write("us.example.yaml", FIRST);
    expectNoChangeWithin(SETTLE.minusSeconds(1));
    assertThat(zone(poll(), "us.example."))
        .isEqualTo(new DirectoryContents.Zone(false, Optional.empty()));
    rename(FILE, entry("www", 8));
    assertThat(names(pollUntil(WWW, 8))).containsExactly(WWW);
  }

  @Test
  void readsARenamedFileAtOnce() throws Exception {
    for (int i = 1; i <= 8; i++) {
      rename(FILE, entry("www", i));
      pollUntil(WWW, i);
    }
  }

  @Test
  void waitsForAFileThatHasDisappeared() throws Exception {
    Files.delete(directory.resolve(FILE));
    expectNoChangeWithin(SETTLE.minusSeconds(1));
    now = now.plusSeconds(1);
    assertThat(poll()).isEqualTo(DirectoryContents.NONE);
  }

  @Test
  void waitsForIncludedFilesButForNoOthers() throws Exception {
    write("hosts", "www 60 IN A 192.0.2.1\n");
    rename("us.example.zone", APEX + "$INCLUDE hosts\n");
    pollUntil(_ -> !logged("hosts is complete").isEmpty());
    expectNoChangeWithin(SETTLE.minusSeconds(1));
    now = now.plusSeconds(1);
    pollUntil("www.us.example.", 1);
    write("." + FILE + ".swp", "an editor's notes");
    write("notes", "call the registrar");
    rename("us.example.zone", APEX + "$INCLUDE hosts\napi 60 IN A 192.0.2.2\n");
    pollUntil("api.us.example.", 2);
  }

  @Test
  void afterAStartWaitsOnlyForFilesWrittenRecently() throws Exception {
    write(FILE, FIRST);
    now = FileStamp.of(directory.resolve(FILE)).changed().plus(SETTLE).minusSeconds(1);
    start(directory, SETTLE, FileEvents.ofSystem());
    assertThat(names(poll())).isEmpty();
    assertThat(logged("contain no names")).hasSize(1);
    now = now.plusSeconds(1);
    start(directory, SETTLE, FileEvents.ofSystem());
    assertThat(addresses(poll(), WWW)).containsExactly(1);
  }

  @Test
  void doesNotUseAFileThatWasWrittenToDuringTheRead() throws Exception {
    FileStamp old = FileStamp.of(directory.resolve(FILE));
    write(FILE, FIRST + REST);
    poll();
    now = now.plus(SETTLE);
    AtomicBoolean isFirst = new AtomicBoolean(true);
    stamps =
        file -> {
          FileStamp stamp = FileStamp.of(file);
          if (stamp.isSameFile(old) && isFirst.getAndSet(false)) {
            truncate(file);
          }
          return stamp;
        };
    assertThat(addresses(poll(), WWW)).containsExactly(9);
    assertThat(isFirst).isFalse();
  }

  @Test
  void aFileThatNeverSettlesBecomesAProblem() throws Exception {
    for (int i = 1; i <= 8; i++) {
      write(FILE, FIRST + "#".repeat(i));
      assertThat(zone(poll(), "eu.example.").problem()).isEmpty();
      now = now.plusSeconds(9);
    }
    assertThat(zone(poll(), "eu.example.").problem().orElseThrow()).contains("kept changing");
    now = now.plusSeconds(1);
    assertThat(zone(poll(), "eu.example.").problem()).isEmpty();
  }

  @Test
  @Timeout(120)
  void awaitChangeReturnsForAnEventAndForAFileThatHasSettled() throws Exception {
    watched.close();
    watched = new WatchedDirectory(PlanSource.of(directory), Duration.ofMillis(300));
    pollUntil(WWW, 9);
    write(FILE, entry("www", 1));
    do {
      watched.awaitChange(Duration.ofDays(1));
    } while (!addresses(watched.poll(), WWW).equals(List.of(1)));
  }

  private static void truncate(Path file) {
    try {
      Files.writeString(file, FIRST);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void expectNoChangeWithin(Duration time) throws InterruptedException {
    poll();
    now = now.plus(time);
    DirectoryContents read = poll();
    assertThat(names(read)).containsExactly(WWW);
    assertThat(addresses(read, WWW)).containsExactly(9);
    assertThat(read.zones().values()).allMatch(zone -> zone.problem().isEmpty());
  }
}
